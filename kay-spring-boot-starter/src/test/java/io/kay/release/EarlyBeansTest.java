package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * To resolve a parameter by its type, Spring makes the application's factory beans. If that happens before the
 * post-processors are in place, those beans get neither their settings nor their proxies.
 */
class EarlyBeansTest {

    private static final List<Class<?>> EARLY =
            List.of(BeanPostProcessor.class, BeanFactoryPostProcessor.class, Advisor.class, EventListenerFactory.class);

    private static Stream<Method> methodsOf(Class<?> configuration) {
        try {
            return Stream.concat(Stream.of(ReflectionUtils.getDeclaredMethods(configuration)),
                    Stream.of(configuration.getDeclaredClasses()).flatMap(EarlyBeansTest::methodsOf));
        } catch (IllegalStateException | NoClassDefFoundError _) { // it needs a library that is absent here
            return Stream.empty();
        }
    }

    @Test
    void aBeanThatIsMadeEarlyTakesOnlyProviders() {
        List<Method> early = ImportCandidates.load(AutoConfiguration.class, null)
                .getCandidates()
                .stream()
                .filter(name -> name.startsWith("io.kay."))
                .flatMap(name -> methodsOf(ClassUtils.resolveClassName(name, null)))
                .filter(method -> method.isAnnotationPresent(Bean.class)
                        && EARLY.stream().anyMatch(type -> type.isAssignableFrom(method.getReturnType())))
                .toList();

        assertThat(early).extracting(Method::getName).contains("kayMadeBeans", "kayTransactionAdvisor");
        assertThat(early)
                .allMatch(method -> Stream.of(method.getParameterTypes()).allMatch(ObjectProvider.class::equals));
    }
}
