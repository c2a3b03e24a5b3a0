package com.example.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.listeners.Till.Sold;
import com.example.tasks.Apps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

import io.kay.engine.Engine;
import io.kay.events.KayListener;
import io.kay.events.KaySchedule;
import io.kay.events.KayTask;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Beans whose classes are known only once they are made. */
@Slow
@Promise(page = "docs/events.md",
        value = "A listener, task or schedule is called or refused, also if its bean's class is known only late")
class ConcealedMethodsTests {

    private static final List<String> HEARD = new CopyOnWriteArrayList<>();

    @TempDir private Path directory;

    interface Service {}

    static class Mail implements Service {
        @KayListener("mail")
        void on(Sold sold) {
            HEARD.add("mail");
        }
    }

    static class Print {
        @KayListener("print")
        void on(Sold sold) {
            HEARD.add("print");
        }
    }

    static class Count {
        @KayListener("count")
        void on(Sold sold) {
            HEARD.add("count");
        }
    }

    static class Charge implements Service {
        @KayTask(name = "charge")
        void on(Sold sold) {}
    }

    static class Report implements Service {
        @KaySchedule(name = "report", cron = "@daily")
        void on() {}
    }

    record Factory<T>(Class<T> getObjectType, T getObject) implements FactoryBean<T> {}

    static class Beans {

        @Bean
        Service lazy() {
            return new Mail();
        }

        @Bean
        @Scope("prototype")
        Service prototype() {
            return new Charge();
        }

        @Bean
        FactoryBean<Service> product() {
            return new Factory<>(Service.class, new Report());
        }

        @Bean
        Object proxied() {
            return new ProxyFactory(new Report()).getProxy();
        }

        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
        Service scoped() {
            return new Mail();
        }

        @Bean
        @Scope("prototype")
        Mail shownPrototype() {
            return new Mail();
        }

        @Bean
        FactoryBean<Print> shownProduct() {
            return new Factory<>(Print.class, new Print());
        }

        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Count shownScoped() {
            return new Count();
        }
    }

    static class Eager {
        @Bean
        @Lazy(false)
        Object user(Engine system, Service product) {
            return List.of(system, product);
        }
    }

    private ApplicationContextRunner application() {
        return Apps.on(directory, "com.example.listeners")
                .withConfiguration(AutoConfigurations.of(KayListenerAutoConfiguration.class))
                .withPropertyValues("kay.ask.timeout=60s")
                .withUserConfiguration(Beans.class)
                .withInitializer(context -> context
                        .addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()));
    }

    @Test
    void eachMethodIsCalledOrItsBeanCannotBeMade() {
        application().run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 1);
            await().untilAsserted(() -> assertThat(HEARD).containsExactlyInAnyOrder("mail", "print", "count"));

            for (String bean : List.of("lazy", "lazy", "prototype", "product", "proxied", "scoped")) {
                assertThatThrownBy(() -> HEARD.add(context.getBean(bean).toString()), bean).rootCause()
                        .hasMessageContaining(".on would never be called, as the declared type of the bean " + bean);
            }
        });
    }

    @Test
    void aProductThatTheStartMakesRefusesIt() {
        application().withUserConfiguration(Eager.class)
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContaining("@KaySchedule on Report.on would never be called"));
    }
}
