package io.kay.events.intake;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.inbound.Addressed;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.runtime.Operated.Failure;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UsesReserve;

/**
 * Sends what transactions have left in the table. One call sends the messages of some rows and notes these rows, so a
 * commit has both or neither. The next pull begins only when that commit is durable, and deletes the noted rows before it
 * reads. So no row is deleted too early, and none is read again.
 *
 * <p>It remembers no highest id, as transactions commit in another order than they insert.
 */
@ActorType(name = "KayIntake", partitions = 1)
@UsesReserve
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
public abstract class Intake implements Actor<Intake> {

    /** The id of the failure to use the table at all. */
    static final String TABLE = "table";

    private static final Duration AFTER_INTERRUPTION = Duration.ofMillis(100);
    /** While rows wait, the pods wake it sooner. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    record Open(@Key String name) implements KeyedSpawning<Intake> {}

    /** The table may have new rows. Each read needs one, as only a message from outside is held back by a full domain. */
    record Wake() implements Message<Intake> {}

    /**
     * The result of a pull.
     *
     * @param more whether further rows are known to wait
     * @param failure empty if the rows that were sent are deleted
     */
    record Pulled(List<Row> rows, boolean more, String failure) implements Message<Intake> {

        static Pulled failed(String failure) {
            return new Pulled(List.of(), false, failure);
        }
    }

    /** The result was lost, with a process or in a move. The rows that were sent may still be in the table. */
    record Interrupted() implements Message<Intake> {}

    @Essential
    record Look() implements Question<Intake, Status> {}

    record Status(Optional<Failure> failure) {}

    private final Source source;
    private final StoredMessages messages;
    private final Duration linger;

    /** After a batch that was not full, it lets rows gather for {@code linger}. */
    Intake(Source source, StoredMessages messages, Duration linger) {
        this.source = source;
        this.messages = messages;
        this.linger = linger;
    }

    @Key
    abstract String name();

    /** The rows whose messages are sent, and that may still be in the table. */
    abstract LongList sentIds();

    abstract LongList sentTokens();

    /** Whether a pull is under way, or follows after lingering. There is never more than one. */
    abstract boolean busy();

    abstract void busy(boolean value);

    /** Whether rows may have come since the last pull began. */
    abstract boolean woken();

    abstract void woken(boolean value);

    /** Why the last pull has failed; empty if it has not. */
    abstract String failure();

    abstract void failure(String value);

    abstract Instant failingSince();

    abstract void failingSince(Instant value);

    abstract int attempts();

    abstract void attempts(int value);

    abstract Alarm pause();

    @Spawn
    void open(Open open) {}

    @Receive
    void wake(Wake wake, World world) {
        woken(true);
        if (!busy()) {
            pull(world);
        }
    }

    /** It always moves or cancels the alarm. The period only makes kay pull it back after a clock that was ahead. */
    @OnAlarm(value = "pause", every = "30s")
    void pull(World world) {
        pause().cancel();
        busy(true);
        boolean read = woken();
        woken(false);
        Source from = source;
        String name = name();
        List<Long> ids = sentIds().toList();
        List<Long> tokens = sentTokens().toList();
        world.offload(() -> from.pull(name, ids, tokens, read))
                .thenSend(id(), pulled -> pulled)
                .orElseSend(id(), new Interrupted());
    }

    @Receive
    void pulled(Pulled pulled, World world) {
        assert busy() : Invariants.broken("the intake has one pull at a time, so no row is sent twice");
        if (!pulled.failure().isEmpty()) {
            fail(pulled.failure(), world);
            return;
        }
        failure("");
        attempts(0);
        sentIds().clear();
        sentTokens().clear();
        send(pulled.rows(), world);
        if (sentIds().isEmpty() && !woken()) {
            busy(false);
        } else if (pulled.more() || linger.isZero()) {
            pull(world);
        } else {
            pause().after(linger);
        }
    }

    private void send(List<Row> rows, World world) {
        Set<String> heldUp = new HashSet<>();
        for (Row row : rows) {
            if (heldUp.contains(row.message().recipient())) {
                continue;
            }
            Addressed message;
            try {
                message = row.read(messages);
            } catch (RuntimeException _) { // another version has pulled it; the next read marks it
                heldUp.add(row.message().recipient());
                continue;
            }
            message.send(world);
            sentIds().add(row.id());
            sentTokens().add(row.token());
        }
    }

    private void fail(String reason, World world) {
        if (failure().isEmpty()) {
            failingSince(world.now());
        }
        failure(reason);
        attempts(attempts() + 1);
        retryAfter(AFTER_FAILURE);
    }

    @Receive
    void interrupted(Interrupted interrupted) {
        retryAfter(AFTER_INTERRUPTION);
    }

    private void retryAfter(Duration delay) {
        busy(false);
        woken(true);
        pause().after(delay);
    }

    @Receive
    Status look(Look look) {
        return new Status(failure().isEmpty() ? Optional.empty()
                : Optional.of(new Failure(TABLE, "kay_outgoing", attempts(), failingSince(), failure(), true, false)));
    }
}
