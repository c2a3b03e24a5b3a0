package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.ActorSystem;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.annotation.Formerly;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.transaction.Receipt;
import io.kay.internal.turn.request.RequestHash;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.test.ActorTestKit;

/** Each version of a service is the only one in its application, and all applications use one system. */
@Slow
@Promise(page = "docs/reference/transactions.md#rename-a-method-with-a-request-id",
        value = "A renamed method keeps its request ids, or the start is refused")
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

    static class Successor extends Payments {}

    static class Unmarked extends Version {

        @Transactional("kay")
        long charge(@RequestId String request, Amount amount) { return ann.book(amount.cents); }
    }

    /** Stands for a build without a class. The proxies of the others must be defined beside these. */
    private static final class Hiding extends FilteredClassLoader {

        Hiding(Class<?> gone) { super(gone); }

        @Override
        public ClassLoader getOriginalClassLoader() { return getParent(); }
    }

    private ApplicationContextRunner without(Class<?> gone, Class<?> version) {
        return runner.withClassLoader(new Hiding(gone)).withBean("service", version);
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
    void bothVersionsKnowTheRequestsOfEachOther(Class<?> renamed) {
        with(Payments.class, before -> with(renamed, after -> {
            for (Object version : List.of(before, after)) {
                assertThatThrownBy(() -> pay(version, "refused before", -1)).isInstanceOf(RefusedException.class);
                assertThat(pay(version, "paid before", 5)).isEqualTo(5);
                assertThatThrownBy(() -> pay(version, "paid before", 6)).isInstanceOf(RequestConflictException.class);
            }
            assertThat(kay.count(Receipt.class)).as("two requests and the list of names").isEqualTo(3);
            for (Object version : List.of(after, before)) {
                assertThatThrownBy(() -> pay(version, "refused after", -6)).isInstanceOf(RefusedException.class);
                assertThat(pay(version, "paid after", 10)).isEqualTo(15);
            }
        }));

        assertThat(ann.balance()).isEqualTo(15);
        kay.advance(Duration.ofHours(25));
        assertThat(kay.count(Receipt.class)).isOne();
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
    void aFormerNameThatIsInUseOrIsNoNameRefusesTheStart() {
        runner.withBean(Payments.class)
                .withBean(OtherClass.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("Payments.pay still exists"));
        runner.withBean(Misspelt.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("\"Payments#pay\" is no name"));
    }

    private static void assertRefused(ApplicationContextRunner application) {
        String name = Payments.class.getName() + ".pay";
        application.run(context -> assertThat(context).getFailure()
                .rootCause()
                .hasMessageContainingAll("@Formerly(\"" + name + "\")", "kay.snapshot.discard-fields=" + name));
    }

    @Test
    void aRenameRefusesTheStartUntilTheLastRequestHasExpired() {
        with(Payments.class, service -> {
            pay(service, "a", 5);
            kay.advance(Duration.ofHours(10));
            pay(service, "b", 5);
        });
        kay.advance(Duration.ofHours(23));

        assertRefused(without(Payments.class, Unmarked.class));
        assertRefused(runner.withBean(Successor.class));
        without(Payments.class, Moved.class)
                .run(context -> assertThat(pay(context.getBean("service"), "b", 5)).isEqualTo(10));
        kay.advance(Duration.ofHours(3));
        without(Payments.class, Unmarked.class).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void theSettingGivesTheRequestsUpForGood() {
        with(Payments.class, service -> pay(service, "a", 5));

        without(Payments.class, Unmarked.class).withPropertyValues("kay.snapshot.discard-fields=Payments.pay")
                .run(context -> assertThat(pay(context.getBean("service"), "a", 5)).isEqualTo(10));
        without(Payments.class, Unmarked.class).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aLambdaABeanOfAnotherProfileAndTheWayBackRefuseNothing() {
        kay.transactions().request("order", "a").run(() -> ann.book(1));
        with(Moved.class, service -> pay(service, "a", 5));

        without(Moved.class, Payments.class)
                .run(context -> assertThat(pay(context.getBean("service"), "a", 5)).isEqualTo(6));
        with(Unmarked.class, service -> assertThat(pay(service, "a", 5)).isEqualTo(11));
    }

    @Test
    void aStartThatCannotReachTheNamesLeavesTheCheckToTheFirstRequest() {
        with(Payments.class, service -> pay(service, "a", 5));
        AtomicBoolean reachable = new AtomicBoolean();

        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayTransactionAutoConfiguration.class))
                .withClassLoader(new Hiding(Payments.class))
                .withInitializer(context -> context.getBeanFactory().registerSingleton("ann", ann))
                .withBean(ActorSystem.class, () -> {
                    Assert.state(reachable.get(), "The system is away");
                    return kay.system();
                }, bean -> bean.setScope(BeanDefinition.SCOPE_PROTOTYPE))
                .withBean("service", Unmarked.class)
                .run(context -> {
                    Object service = context.getBean("service");
                    reachable.set(true);
                    assertThatThrownBy(() -> pay(service, "a", 5)).hasMessageContaining("Payments.pay");
                });

        assertThat(ann.balance()).isEqualTo(5);
    }

    @Test
    void theListOfNamesKeepsItsStoredFormat() {
        long[] stored = new long[5];
        ByteBuffer.allocate(40)
                .putLong(1)
                .putLong(19)
                .put("99999999999 a.B.pay".getBytes(StandardCharsets.UTF_8))
                .rewind()
                .asLongBuffer()
                .get(stored);
        kay.transactions()
                .run(() -> kay.transactions()
                        .call(new Receipt.Open(RequestHash.digest("0:")), new Receipt.Keep(1L << 50, stored)));

        runner.withBean(Payments.class)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("requests of a.B.pay until 5138-11-16T09:46:39Z"));
    }
}
