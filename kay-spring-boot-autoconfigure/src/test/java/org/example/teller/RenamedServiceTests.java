package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.annotation.Formerly;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.test.ActorTestKit;
import io.kay.turn.transaction.Receipt;

/** Each version of a service is the only one in its application, and all applications use one system. */
@FromTier(Tier.CI)
@ExtendWith(OutputCaptureExtension.class)
class RenamedServiceTests {

    private final ActorTestKit kay = ActorTestKit.of(Account.class)
            .failurePolicy(FailurePolicy.UNDO)
            .settings(ActorSystemBuilder::transactionRequestIds)
            .inOrder();
    private final Account ann = kay.actors(Account.class).of(UUID.randomUUID());
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayTransactionAutoConfiguration.class))
            .withInitializer(context -> {
                context.getBeanFactory().registerSingleton("system", kay.system());
                context.getBeanFactory().registerSingleton("ann", ann);
            });

    record Amount(long cents) {}

    @Formerly("Amount")
    record Sum(@Formerly("cents") long value) {}

    static class Version {

        @Autowired Account ann;
    }

    static class Payments extends Version {

        @Transactional("kay")
        long pay(@RequestId String request, Amount amount) { return ann.book(amount.cents); }
    }

    @Formerly("Payments")
    static class OtherClass extends Version {

        @Transactional("kay")
        long pay(@RequestId String id, @Formerly("amount") Amount price) { return ann.book(price.cents); }
    }

    @Formerly({"com.example.Earliest", "org.example.teller.RenamedServiceTests.Payments"})
    static class OtherClassAndMethod extends Version {

        @Formerly("pay")
        @Transactional("kay")
        long settle(@RequestId String request, Amount amount) { return ann.book(amount.cents); }
    }

    static class Moved extends Version {

        @Formerly("Payments.pay")
        @Transactional("kay")
        long settle(@RequestId String request, Sum sum) { return ann.book(sum.value); }
    }

    @Formerly("org.example.teller.RenamedServiceTests")
    static class Around {

        static class Payments extends Version {

            @Transactional("kay")
            long pay(@RequestId String request, Amount amount) { return ann.book(amount.cents); }
        }
    }

    static class Misspelt extends Version {

        @Formerly("Payments#pay")
        @Transactional("kay")
        long settle(@RequestId String request, Amount amount) { return ann.book(amount.cents); }
    }

    /** Calls the one method of a version. */
    private static long pay(Object proxy, String request, long cents) {
        Method method = Stream.of(ClassUtils.getUserClass(proxy).getDeclaredMethods())
                .filter(each -> each.isAnnotationPresent(Transactional.class))
                .findFirst()
                .orElseThrow();
        ReflectionUtils.makeAccessible(method);
        return (long) ReflectionUtils.invokeMethod(method, proxy, request,
                method.getParameterTypes()[1] == Sum.class ? new Sum(cents) : new Amount(cents));
    }

    private void with(Class<?> version, Consumer<Object> use) {
        runner.withBean("service", version).run(context -> use.accept(context.getBean("service")));
    }

    @AfterEach
    void close() { kay.close(); }

    @ParameterizedTest
    @ValueSource(classes = {OtherClass.class, OtherClassAndMethod.class, Moved.class, Around.Payments.class})
    void bothVersionsKnowTheRequestsOfEachOther(Class<?> renamed, CapturedOutput log) {
        with(Payments.class, before -> with(renamed, after -> {
            for (Object version : List.of(before, after)) {
                assertThatThrownBy(() -> pay(version, "refused before", -1)).isInstanceOf(RefusedException.class);
                assertThat(pay(version, "paid before", 5)).isEqualTo(5);
                assertThatThrownBy(() -> pay(version, "paid before", 6)).isInstanceOf(RequestConflictException.class);
            }
            assertThat(kay.count(Receipt.class)).isEqualTo(2);
            for (Object version : List.of(after, before)) {
                assertThatThrownBy(() -> pay(version, "refused after", -6)).isInstanceOf(RefusedException.class);
                assertThat(pay(version, "paid after", 10)).isEqualTo(15);
            }
        }));

        assertThat(ann.balance()).isEqualTo(15);
        kay.advance(Duration.ofHours(25));
        assertThat(kay.count(Receipt.class)).isZero();
        assertThat(log).doesNotContain("has no effect");
    }

    @Test
    void aRequestOutlastsTheAnnotation() {
        with(OtherClass.class, service -> pay(service, "a", 5));

        assertThat(kay.transactions()
                .request(OtherClass.class.getName() + ".pay", "a")
                .content(new Amount(5))
                .get(Long.class, () -> ann.book(5))).isEqualTo(5);
    }

    @Test
    void aNameThatIsInUseOrIsNoNameIsWarnedOf(CapturedOutput log) {
        runner.withBean(Payments.class).withBean(OtherClass.class).withBean(Misspelt.class).run(context -> {
            assertThat(pay(context.getBean(Payments.class), "a", 5)).isEqualTo(5);
            assertThat(pay(context.getBean(OtherClass.class), "a", 5)).isEqualTo(10);
        });

        assertThat(log).contains("Payments.pay still exists", "\"Payments#pay\" is no name");
    }
}
