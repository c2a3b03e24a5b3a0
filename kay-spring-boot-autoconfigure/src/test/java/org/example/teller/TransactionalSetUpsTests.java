package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import reactor.core.publisher.Mono;

import io.kay.ActorSystem;
import io.kay.annotation.RequestId;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** What cannot work is refused, and an application without kay's annotation stays as it is. */
@Slow
@Promise(page = "docs/transactions.md",
        value = "Transactions of kay never displace Spring Boot's manager, and what cannot work is refused")
class TransactionalSetUpsTests {

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(KayTransactionAutoConfiguration.class));

    static class Reactive {

        @Transactional("kay")
        Mono<Long> pay() { return Mono.empty(); }
    }

    @Transactional(transactionManager = "kay", isolation = Isolation.SERIALIZABLE)
    static class Isolated {

        void pay() {}
    }

    static class Static {

        @Transactional("kay")
        static void pay() {}
    }

    static class Reading {

        @Transactional(transactionManager = "kay", readOnly = true)
        void pay(@RequestId String request) {}
    }

    static class Vague {

        @Transactional("kay")
        Object pay(@RequestId String request) { return request; }
    }

    static class OfAnotherManager {

        @Transactional("sql")
        void pay(@RequestId String request) {}
    }

    @Test
    void aMethodThatCannotWorkRefusesTheStart() {
        Map.of(Reactive.class, "Mono.fromCallable", Isolated.class, "READ_COMMITTED", Static.class, "no proxy",
                Reading.class, "remove readOnly", Vague.class, "cannot be kept", OfAnotherManager.class,
                "would have no effect")
                .forEach((bean, text) -> runner.withBean(bean)
                        .run(context -> assertThat(context).getFailure()
                                .hasMessageContainingAll(bean.getName() + ".pay", text)));
    }

    @EnableTransactionManagement
    static class Managed {

        @Transactional
        UUID pay(@RequestId String request) { return UUID.randomUUID(); }
    }

    @Test
    void theSoleManagerIsTheDefaultAlsoUnderSpringsOwnAdvisor() {
        runner.withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.ask.timeout=2m")
                .withUserConfiguration(Managed.class)
                .run(context -> {
                    UUID first = context.getBean(Managed.class).pay("a");
                    assertThat(context.getBean(Managed.class).pay("a")).isEqualTo(first);
                });
    }

    @Test
    void besideAnotherManagerAPlainAnnotationKeepsNoRequests() {
        runner.withBean(PlatformTransactionManager.class,
                () -> new JdbcTransactionManager(new SimpleDriverDataSource()))
                .withUserConfiguration(Managed.class)
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContainingAll("Managed.pay would have no effect", "@Transactional(\"kay\")"));
    }

    /** Stands for the manager of a store that kay does not know. */
    @SuppressWarnings("serial")
    static class OtherStore extends AbstractPlatformTransactionManager {

        int commits;

        @Override
        protected Object doGetTransaction() { return this; }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) { commits++; }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @EnableTransactionManagement
    static class Documents {

        @Transactional
        void save() {}

        @Transactional(readOnly = true)
        void load() {}

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void log() {}
    }

    @Test
    void anyOtherManagerMayOnlyReadWithinKaysTransactionOrWriteByItself() {
        runner.withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withBean(OtherStore.class)
                .withUserConfiguration(Documents.class)
                .run(context -> {
                    Transactions kay = context.getBean(Transactions.class);
                    Documents documents = context.getBean(Documents.class);

                    assertThatThrownBy(() -> kay.run(documents::save)).hasMessageContaining("OtherStore may write");
                    kay.run(documents::load);
                    kay.run(documents::log);
                    assertThat(context.getBean(OtherStore.class).commits).isEqualTo(2);
                });
    }

    @ContextConfiguration(classes = KayTransactionAutoConfiguration.class)
    static class Qualified {

        @Transactional("kay")
        void pay() {}
    }

    @Test
    void aTransactionalTestIsRefused() {
        assertThatThrownBy(() -> new TestContextManager(Qualified.class).beforeTestMethod(new Qualified(),
                Qualified.class.getDeclaredMethod("pay"))).hasMessageContaining("On a test, remove @Transactional");
    }

    static class Counter {

        @TransactionalEventListener
        void on(AtomicInteger event) { event.incrementAndGet(); }
    }

    @Test
    void anEventOutsideATransactionIsDroppedOnlyWhereKaysAnnotationIsUsed() {
        AtomicInteger heard = new AtomicInteger();

        runner.withBean(Counter.class).withBean(Qualified.class).run(context -> context.publishEvent(heard));
        assertThat(heard).hasValue(0);
        runner.withBean(Counter.class).run(context -> context.publishEvent(heard));
        assertThat(heard).hasValue(1);
    }

    static class Doubtful {

        @Transactional("kay")
        void upload(InputStream lines) {}
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theStartWarnsOfWhatMayNotWork(CapturedOutput log) {
        runner.withBean(Doubtful.class)
                .run(_ -> assertThat(log).contains("Doubtful.upload runs again after a conflict, but its InputStream"));
    }

    @ConfigurationProperties("payment")
    static class Settings {

        private String mode = "sandbox";

        public void setMode(String mode) { this.mode = mode; }
    }

    @EnableConfigurationProperties(Settings.class)
    static class Gateways {

        @Bean
        static FactoryBean<Object> gateway(Settings settings, Qualified service) {
            return new FactoryBean<>() {
                @Override
                public Object getObject() { return List.of(settings.mode, AopUtils.isAopProxy(service)); }

                @Override
                public Class<?> getObjectType() { return List.class; }
            };
        }
    }

    @Test
    void aFactoryBeanGetsItsSettingsAndProxies() {
        var application = runner.withUserConfiguration(Gateways.class, Qualified.class)
                .withPropertyValues("payment.mode=live");

        application.run(context -> assertThat(context.getBean("gateway")).isEqualTo(List.of("live", true)));
        // Spring's own configuration of transactions makes the factory before its advisor.
        application.withUserConfiguration(Managed.class)
                .run(context -> assertThat(context.getBean("gateway")).asString().contains("live"));
    }

    record Orders(Transactions transactions) {

        UUID place() { return transactions.request("order", "a").get(UUID.class, UUID::randomUUID); }
    }

    @Test
    void requestsAreKeptIfABeanOrThePropertyAsksForThat() {
        var kay = new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.ask.timeout=2m");

        kay.run(context -> assertThat(context.getBean(ActorSystem.class).types()).isEmpty());
        for (var asking : List.of(kay.withBean(Orders.class),
                kay.withPropertyValues("kay.transactions.request-ids=true"))) {
            asking.run(context -> {
                Orders orders = new Orders(context.getBean(Transactions.class));
                UUID first = orders.place();
                assertThat(orders.place()).isEqualTo(first);
            });
        }
    }
}
