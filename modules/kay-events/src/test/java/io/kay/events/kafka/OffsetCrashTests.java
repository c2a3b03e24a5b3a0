package io.kay.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.intake.Ledger;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystemStoppedException;
import io.kay.KeyAddress;
import io.kay.engine.Engine;
import io.kay.events.inbound.StoredMessage;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.stored.EventJson;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** An offset under seeded crashes. After each, the consumer begins again where kay says. */
@Slow
class OffsetCrashTests {

    private static final Offset.Name NAME = new Offset.Name("shop", new UUID(1, 2), 0);
    private static final int RECORDS = 30;

    private final AtomicReference<ActorTestKit> current = new AtomicReference<>();
    private final StoredMessages messages = new StoredMessages(new EventJson(), () -> (Engine) current.get().system());

    private ActorTestKitBuilder kit() {
        messages.know(List.of(ActorTypeDefinitions.of(Ledger.class)));
        return ActorTestKit.of(Offset.class, Ledger.class).dependency(StoredMessages.class, messages);
    }

    /** Its offset is twice its number, so there are gaps. */
    private Offset.Entry record(int number) {
        return new Offset.Entry(2L * number, messages.write(new Ledger.Open("a"), new Ledger.Add(number)));
    }

    private static long next(ActorTestKit kay) {
        return kay.collect(new KeyAddress<>(Offset.class, NAME), new Offset.Look(),
                Collectors.summingLong(Offset.Status::next));
    }

    private static List<Integer> numbers(ActorTestKit kay) {
        return kay.ask(new Ledger.Open("a"), new Ledger.Read()).numbers();
    }

    private void consume(int seeds, Function<Offset.Take, List<Offset.Take>> offered) {
        kit().commits().seeds(seeds, kay -> {
            current.set(kay);
            kay.faults().crash(0.05);
            for (int first = 0; first < RECORDS;) {
                try {
                    first = (int) (next(kay) + 1) / 2;
                    List<Offset.Entry> entries =
                            IntStream.range(first, Math.min(RECORDS, first + 3)).mapToObj(this::record).toList();
                    if (!entries.isEmpty()) {
                        offered.apply(new Offset.Take(entries, entries.getLast().offset() + 1, false))
                                .forEach(piece -> assertThat(kay.ask(new Offset.Open(NAME), piece)).isEmpty());
                    }
                } catch (ActorSystemStoppedException _) {
                    // A crash has come between.
                }
            }
            kay.faults().crash(0);
            kay.run();
            assertThat(numbers(kay)).as("each record once").isEqualTo(IntStream.range(0, RECORDS).boxed().toList());
        });
    }

    @Test
    void eachRecordTakesEffectOnceThroughCrashesEvenIfTwoConsumersOfferIt() {
        consume(5, piece -> List.of(piece, piece));
    }

    @Test
    void anOffsetInASeparateMessageIsFound() {
        assertThatThrownBy(() -> consume(20, piece -> List.of(new Offset.Take(piece.entries(), 0, false),
                new Offset.Take(List.of(), piece.end(), false)))).hasMessageContaining("each record once");
    }

    @Test
    void aMessageOfANewerVersionStopsThePieceAndLosesNothing() {
        try (ActorTestKit kay = kit().inOrder()) {
            current.set(kay);
            var newer = new Offset.Entry(2, new StoredMessage("Ledger \"a\"", "", "", "com.example.Newer", "{}"));

            assertThat(kay.ask(new Offset.Open(NAME), new Offset.Take(List.of(record(0), newer, record(2)), 5, false)))
                    .contains("com.example.Newer");
            assertThat(next(kay)).isEqualTo(2);
            assertThat(
                    kay.ask(new Offset.Open(NAME), new Offset.Take(List.of(record(0), record(1), record(2)), 5, false)))
                    .isEmpty();

            kay.run();
            assertThat(numbers(kay)).containsExactly(0, 1, 2);
        }
    }
}
