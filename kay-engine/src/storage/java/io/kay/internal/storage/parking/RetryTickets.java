package io.kay.internal.storage.parking;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.failure.OnFailure;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.WaitingRetries;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;

/** Keeps the {@link WaitingRetries} of all partitions in step with the parked messages. */
final class RetryTickets {

    private final Registry registry;
    private @Nullable Partitions partitions;

    RetryTickets(Registry registry) {
        this.registry = registry;
    }

    /** Before the first turn. */
    void connect(Partitions all) {
        partitions = all;
    }

    /** Whether later calls end the automatic retries of a type's messages. kay's own types expect any order. */
    static boolean areNeeded(RegisteredType<?> type) {
        OnFailure declared = type.type().getAnnotation(OnFailure.class);
        return !type.definition().isBuiltIn() && (declared == null || !declared.retryOvertaken());
    }

    /** That of the message at an offset, or of the pair that begins there. */
    long fingerprint(Block block, int offset) {
        return Letter.read(Parking.letter(block, offset), registry.messages())
                .fingerprint(Envelope.attempts(block, offset));
    }

    /**
     * A message is parked. In a turn of its recipient's partition, or before the first one.
     *
     * @param attempts how often it has failed, with this time
     */
    void issue(TurnState turn, Letter letter, int attempts, long keeper) {
        Letter.Part last = letter.last();
        int row = turn.store().find(last.to());
        boolean byKey = KeySuffix.isNamedBy(last.to()) && turn.store().keys() != null;
        if (!areNeeded(turn.type()) || (!byKey && row == InstanceStore.NONE)) {
            return;
        }
        WaitingRetries waiting = turn.retries(id -> tell(turn, id));
        byte[] payload = last.message().payload();
        waiting.add(byKey ? KeySuffix.hash(MemorySegment.ofArray(payload), payload.length) : waiting.recipient(row),
                letter.fingerprint(attempts - 1), letter.fingerprint(attempts), keeper);
    }

    /** The same for a message that an earlier process has parked. */
    void restore(Letter letter, int attempts, long keeper) {
        Partition partition = Objects.requireNonNull(partitions).of(letter.last().to());
        if (partition != null) {
            issue(partition.turn(), letter, attempts, keeper);
        }
    }

    /** Without memory for the notice, this process still refuses the retry, which has no ticket. */
    private static void tell(TurnState turn, long keeper) {
        Overtaken notice = new Overtaken();
        UserCode.run("The notice to a parked message", notice, () -> {
            Outbox outbox = turn.runner().outbox();
            outbox.send(keeper, outbox.find(notice), notice);
        });
    }

    /** Takes the tickets of dropped messages back. The map has the recipient of each keeper. Any thread. */
    void revoke(Map<Long, Long> dropped) {
        Map<Partition, List<Long>> keepers = new LinkedHashMap<>();
        dropped.forEach((keeper, to) -> {
            Partition partition = Objects.requireNonNull(partitions).of(to);
            if (partition != null) {
                keepers.computeIfAbsent(partition, _ -> new ArrayList<>()).add(keeper);
            }
        });
        keepers.forEach((partition, ids) -> partition.mailbox().execute(() -> {
            WaitingRetries waiting = partition.turn().retries();
            if (waiting != null) {
                waiting.forget(ids);
            }
        }, _ -> {}, true));
    }
}
