package io.kay.space;

import static io.kay.space.Fills.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.transaction.Transactions;

/** Spaces in the handlers of a running system. */
class HandlersTest {

    private static final int ANTS = 100;

    record Dot(int number) {}

    @ActorType
    static class Ant {
        private final Grid<Dot> grid;
        /** The build refuses a put in a handler that calls, unless the field has this mark. */
        @SuppressWarnings("kay") private final Grid<Dot> waived;
        private World world;
        @Key private int number;
        private int seen;

        Ant(Grid<Dot> grid) {
            this.grid = grid;
            this.waived = grid;
        }

        @Spawn
        public void born() {}

        public void show() {
            grid.put(number, 0, new Dot(number));
        }

        public void look() {
            for (var other : grid.near(number, 0, 1)) {
                seen += other.value().number();
            }
        }

        public int seen() {
            return seen;
        }

        public int lookAndCall() {
            return grid.count(number, 0, 1) + world.of(Ant.class, 0).seen();
        }

        public void showAndCall() {
            if (number == 7) {
                waived.put(number, 0, new Dot(number));
                seen = world.of(Ant.class, 0).seen();
            }
        }

        public void showWhenCalled() {
            waived.put(number, 0, new Dot(number));
        }

        public void callAnother() {
            world.of(Ant.class, 0).showWhenCalled();
        }

        public void showAndThrow() {
            show();
            throw new IllegalStateException("tired");
        }

        public void showOrThrow() {
            if (number % 2 == 1) {
                throw new IllegalStateException("odd");
            }
            show();
        }
    }

    private final Grid<Dot> grid = Grid.of(Dot.class, ANTS, 1);
    private ActorSystem system;
    private Actors<Ant> ants;

    @BeforeEach
    void start() {
        system = new ActorSystemBuilder().actorType(Ant.class)
                .dependency(Grid.class, grid)
                .workers(2)
                .askTimeout(Duration.ofMinutes(5))
                .start();
        ants = system.actors(Ant.class);
        IntStream.range(0, ANTS).forEach(number -> ants.of(number).born());
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void aStepSeesWhatTheStepBeforeHasPut() {
        fill(grid, () -> ants.step(Ant::show).join());
        ants.step(Ant::look).join();

        assertThat(ants.of(50).seen()).isEqualTo(49 + 50 + 51);
        assertThat(ants.of(50).lookAndCall()).isEqualTo(3 + 1);
    }

    @Test
    void handlersThatUseASpaceKeepTheirLoop() {
        ActorTypeDefinition<?> type = ActorTypeDefinitions.of(Ant.class);
        List<Integer> handlers = IntStream.range(0, type.handled().size())
                .filter(handler -> type.handled().get(handler).type().getSimpleName().matches("Show|Look"))
                .boxed()
                .toList();

        assertThat(handlers).hasSize(2).allSatisfy(handler -> {
            assertThat(HandlerScan.whyCalling(type, handler)).isEmpty();
            assertThat(HandlerScan.whyAllFields(type, handler).filter(why -> !why.contains("agent"))).isEmpty();
        });
    }

    @Test
    void aPutOfAHandlerThatRunsAgainFailsThePhase() {
        assertUndone(() -> ants.step(Ant::showAndCall).join());
    }

    @Test
    void aPutOfACalleeFailsThePhase() {
        assertUndone(() -> ants.of(7).callAnother());
    }

    @Test
    void aPutOfAHandlerThatThrowsFailsThePhaseEvenIfItsCallerGoesOn() {
        assertUndone(() -> {
            assertThatThrownBy(() -> ants.of(7).showAndThrow()).hasStackTraceContaining("tired");
            ants.of(7).seen();
        });
    }

    private void assertUndone(Runnable phase) {
        assertThatIllegalStateException().isThrownBy(() -> fill(grid, phase)).withMessageContaining("was then undone");
        assertThat(grid.size()).isZero();

        fill(grid, () -> ants.step(Ant::show).join());

        assertThat(grid.size()).isEqualTo(ANTS);
    }

    @Test
    void aHandlerThatIsUndoneBeforeItsPutSpoilsNothing() {
        fill(grid, () -> assertThatThrownBy(() -> ants.step(Ant::showOrThrow).join()).hasStackTraceContaining("odd"));

        assertThat(grid.size()).isEqualTo(ANTS / 2);
    }

    @Test
    void theLambdaOfATransactionCannotPut() {
        fill(grid, () -> assertThatIllegalStateException()
                .isThrownBy(() -> Transactions.of(system).run(() -> grid.put(0, 0, new Dot(0))))
                .withMessageContaining("A transaction cannot put"));

        assertThat(grid.size()).isZero();
    }
}
