package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** One request id twice in a transaction fails it, and a retry does not. */
@Slow
class UsedRequestIdsTest {

    @ActorType
    public static class Shelf {

        private World world;
        @Key private String item;
        private int taken;

        public void take(@RequestId String request, int count) {
            if (count < 0) {
                throw new RefusedException("Negative");
            }
            taken += count;
        }

        public void order(List<String> items) {
            items.forEach(each -> world.of(Shelf.class, each).take("secret", 1));
        }

        public void takeWithoutId(boolean sends) {
            if (sends) {
                world.send(Shelf.class, "fig", other -> other.take("", 1));
            } else {
                world.of(Shelf.class, "fig").take("", 1);
            }
        }

        public int taken() {
            return taken;
        }
    }

    private final ActorTestKit kay =
            ActorTestKit.of(Shelf.class, TestBed.Tally.class).failurePolicy(FailurePolicy.UNDO).inOrder();
    private final Actors<Shelf> shelves = kay.actors(Shelf.class);

    @BeforeEach
    void repeat() {
        kay.repeatTransactions();
    }

    @AfterEach
    void close() {
        kay.close();
    }

    private void assertRefusesTwoEqualItems(Consumer<List<String>> order) {
        order.accept(List.of("pear", "plum"));
        order.accept(List.of("pear", "plum"));
        kay.allowFailures();
        long tallies = kay.count(TestBed.Tally.class);

        assertThat(catchThrowable(() -> order.accept(List.of("fig", "plum", "fig"))))
                .hasStackTraceContaining("the same request id twice")
                .message()
                .doesNotContain("secret");
        kay.run();
        assertThat(shelves.of("fig").taken()).isZero();
        assertThat(kay.count(TestBed.Tally.class)).isEqualTo(tallies);
    }

    private Consumer<List<String>> inLambda(Consumer<String> each) {
        return items -> kay.transactions().run(() -> items.forEach(each));
    }

    @Test
    void inTheCallsOfALambda() {
        assertRefusesTwoEqualItems(inLambda(item -> shelves.of(item).take("secret", 1)));
    }

    @Test
    void inTheSendsOfALambda() {
        assertRefusesTwoEqualItems(inLambda(item -> shelves.send(item, shelf -> shelf.take("secret", 1))));
    }

    @Test
    void inTheCreationsOfALambda() {
        assertRefusesTwoEqualItems(
                inLambda(item -> kay.actors(TestBed.Tally.class).create(Long.class, item, TestBed.Tally::bump)));
    }

    @Test
    void inTheCallsOfAHandler() {
        assertRefusesTwoEqualItems(shelves.of("basket")::order);
    }

    @Test
    void anEmptyIdIsRefusedWhereverItIsGiven() {
        kay.allowFailures();

        for (Runnable use : List.<Runnable>of(() -> shelves.of("fig").take("", 1),
                () -> shelves.send("fig", shelf -> shelf.take("", 1)),
                () -> kay.transactions().run(() -> shelves.of("fig").take("", 1)),
                () -> shelves.of("basket").takeWithoutId(true), () -> shelves.of("basket").takeWithoutId(false))) {
            assertThat(catchThrowable(use::run)).hasStackTraceContaining("request is empty");
        }

        assertThat(shelves.of("fig").taken()).isZero();
    }

    @Test
    void aRefusedCallHasNotUsedItsId() {
        kay.transactions().run(() -> {
            try {
                shelves.of("pear").take("a", -1);
            } catch (RefusedException _) {
                shelves.of("pear").take("a", 1);
            }
        });

        assertThat(shelves.of("pear").taken()).isEqualTo(1);
    }
}
