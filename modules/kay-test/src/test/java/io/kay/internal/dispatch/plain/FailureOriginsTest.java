package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.NoSuchInstanceException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.internal.reply.FailureSummary;
import io.kay.test.ActorTestKit;

/** A failure says where it has come from, wherever the instances live. */
@Promise(page = "docs/failures.md", value = "A failure has the lines of its callers")
class FailureOriginsTest {

    private static final List<String> WAY = List.of("divide", "settle", "order", "controller");

    @ActorType
    static class Shop {
        private World world;
        @Key private int number;

        public void order(int parts) { world.of(Basket.class, number + 100).settle(parts); }

        public void orderMany() { world.of(Basket.class, number + 100).settleMany(); }
    }

    @ActorType
    static class Basket {
        private World world;
        @Key private int number;

        public void settle(int parts) { world.of(Purse.class, number + 100).divide(parts); }

        public void settleMany() {
            for (int i = 0; i < 256; i++) {
                world.of(Purse.class, number).divide(1);
            }
        }
    }

    @ActorType
    static class Purse {
        @Key private int number;
        private long cents;

        public void divide(int parts) { cents /= parts; }
    }

    private static void on(int machines, Consumer<ActorTestKit> scenario) {
        ActorTestKit.of(Shop.class, Basket.class, Purse.class)
                .failurePolicy(FailurePolicy.UNDO)
                .machines(machines)
                .seeds(1, kay -> scenario.accept(kay.allowFailures()));
    }

    private static void controller(ActorTestKit kay, int shop) {
        kay.actors(Shop.class).of(shop).order(0);
    }

    /** The methods of this test in an exception and its causes, from the innermost. */
    private static List<String> way(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .toList()
                .reversed()
                .stream()
                .flatMap(each -> Arrays.stream(each.getStackTrace())
                        .takeWhile(frame -> !frame.getClassName()
                                .matches("io\\.kay\\.internal\\.(turn\\.(?!world\\.)|transaction\\.).*")))
                .filter(frame -> "FailureOriginsTest.java".equals(frame.getFileName()) && frame.getLineNumber() > 0)
                .map(StackTraceElement::getMethodName)
                .filter(WAY::contains)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aTraceHasTheCallerAndEachHandler(int machines) {
        on(machines, kay -> IntStream.range(0, 8).forEach(shop -> {
            assertThat(way(catchThrowable(() -> controller(kay, shop)))).isEqualTo(WAY);
            assertThat(way(catchThrowable(() -> kay.transactions().run(() -> controller(kay, shop))))).isEqualTo(WAY);
        }));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aMissingInstanceNamesItsTypeAndItsCaller(int machines) {
        on(machines, kay -> IntStream.range(0, 8).forEach(key -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            Runnable call = () -> purses.existing(key).divide(1);

            assertThat(List.of(catchThrowableOfType(NoSuchInstanceException.class, call::run),
                    catchThrowableOfType(NoSuchInstanceException.class, () -> kay.transactions().run(call))))
                    .allMatch(missing -> "Purse".equals(missing.actorType()) && missing.getMessage().contains("Purse"))
                    .allMatch(missing -> Arrays.stream(missing.getStackTrace())
                            .takeWhile(frame -> !frame.getClassName().startsWith("io.kay.simulation."))
                            .anyMatch(frame -> "FailureOriginsTest.java".equals(frame.getFileName())));
        }));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aFailureByTooManyCallsCanBeToldFromOthers(int machines) {
        on(machines, kay -> {
            for (int shop = 0; shop < machines; shop++) {
                Shop called = kay.actors(Shop.class).of(shop);
                assertThat(catchThrowableOfType(HandlerFailedException.class, called::orderMany))
                        .matches(FailureSummary::hasTooManyCalls);
                assertThat(catchThrowableOfType(HandlerFailedException.class, () -> called.order(0)))
                        .doesNotMatch(FailureSummary::hasTooManyCalls);
            }
            assertThat(catchThrowable(() -> kay.transactions()
                    .run(() -> IntStream.rangeClosed(0, 256).forEach(_ -> kay.actors(Purse.class).of(1).divide(1)))))
                    .isInstanceOf(IllegalStateException.class)
                    .matches(FailureSummary::hasTooManyCalls);
        });
    }
}
