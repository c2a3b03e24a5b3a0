package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.GuestType;

/** Nothing has acknowledged the message of a page, so the policy undo does not keep it. */
class GuestsWithUndoTest {

    @Test
    void theMessageOfAPageIsSkippedAndItsQuestionFails() {
        try (Engine system = new ActorSystemBuilder().actorType(Board.class)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(1))
                .guests(List.of(GuestType.of(Watcher.class)))
                .start()) {
            Id<Board> board = system.spawn(new Board.Open());
            Page page = new Page(system);

            page.send(board, new Board.Post(-1));
            page.ask(board, new Board.Average(), 1);
            page.ask(board, new Board.Total(), 2);

            await().untilAsserted(
                    () -> assertThat(page.received).containsExactly("1: outcome " + Envelope.PANICKED, "2: 0"));
            assertThat(system.parked().count().join()).isZero();
            assertThat(system.panics()).isEmpty();
            assertThat(system.inspector().failures("Board")).isEqualTo(2);
        }
    }
}
