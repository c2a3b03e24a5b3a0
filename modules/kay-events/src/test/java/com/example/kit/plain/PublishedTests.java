package com.example.kit.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.example.kit.plain.Till.Open;
import com.example.kit.plain.Till.Sell;
import com.example.kit.plain.Till.Sold;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

class PublishedTests {

    private static final Open FRONT = new Open("front");

    private static ActorTestKitBuilder tills() {
        return ActorTestKit.of(Till.class).failurePolicy(FailurePolicy.UNDO);
    }

    private static int sales(ActorTestKit kay, Id<Till> till) {
        return (Integer) kay.state(till).getOrDefault("sales", -1);
    }

    @Test
    void eventsAreListedInTheirOrderAndByClass() {
        tills().machines(2).seeds(5, kay -> {
            Id<Till> till = kay.machine(1).findOrSpawn(FRONT);
            kay.ask(till, new Sell(120));
            kay.send(till, new Till.Cancel());
            kay.send(till, new Audited.Check());

            assertThat(kay.published()).containsExactly(new Sold(1, 120), new Till.Voided(1), new Audited.Checked());
            assertThat(kay.published(Sold.class)).containsExactly(new Sold(1, 120));
            assertThat(kay.published(Till.Sale.class)).hasSize(2);
            kay.expectNoMoreMessages();
        });
    }

    @Test
    void aCallThatIsRefusedOrFailsPublishesNothing() {
        try (ActorTestKit kay = tills().inOrder().allowFailures()) {
            assertThatThrownBy(() -> kay.ask(FRONT, new Sell(-1))).isInstanceOf(RefusedException.class);
            kay.ask(FRONT, new Sell(5));
            assertThatThrownBy(() -> kay.ask(FRONT, new Sell(Long.MAX_VALUE)))
                    .isInstanceOf(HandlerFailedException.class);

            assertThat(kay.published()).containsExactly(new Sold(1, 5));
        }
    }

    @Test
    void anEventThatIsNotDeclaredFailsTheTest() {
        try (ActorTestKit kay = tills().inOrder()) {
            kay.send(FRONT, new Till.Stray());

            assertThatThrownBy(kay::published).isInstanceOf(AssertionError.class)
                    .hasMessageContaining("Till publishes Undeclared without declaring it; annotate the type with"
                            + " @Publishes(Undeclared.class)");
        }
    }

    @Test
    void aPublisherWithoutThePolicyUndoDoesNotStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(ActorTestKit.of(Till.class).failurePolicy(FailurePolicy.PANIC)::inOrder)
                .withMessageContaining("Till publishes events, but has the failure policy panic");
    }

    @Test
    @Slow
    void afterCrashesExactlyTheEventsOfTheRestoredChangesAreListed() {
        AtomicInteger lost = new AtomicInteger();
        AtomicInteger keptWithoutAnswer = new AtomicInteger();
        tills().commits().seeds(10, kay -> {
            Id<Till> till = kay.findOrSpawn(FRONT);
            for (int i = 0; i < 8; i++) {
                int before = kay.published().size();
                var answer = kay.system().ask(till, new Sell(5));
                kay.run(i);
                kay.crash();
                int sales = sales(kay, till);
                if (answer.isCompletedExceptionally()) {
                    assertThat(answer.exceptionNow()).isInstanceOf(ActorSystemStoppedException.class);
                    (sales == before ? lost : keptWithoutAnswer).incrementAndGet();
                }
            }
            kay.faults().crash(0.1);
            for (int i = 0; i < 4; i++) {
                var _ = kay.system().ask(till, new Sell(5));
                kay.run();
            }

            assertThat(kay.published(Sold.class)).extracting(Sold::number)
                    .isEqualTo(IntStream.rangeClosed(1, sales(kay, till)).boxed().toList());
        });
        assertThat(lost).hasPositiveValue();
        assertThat(keptWithoutAnswer).hasPositiveValue();
    }
}
