package io.kay.internal.storage.parking;

import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.row.RowView;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.WaitingRetries;
import io.kay.internal.turn.failure.StepFailures;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;
import io.kay.message.TraceContext;
import io.kay.parking.ParkedMessage;

/** Takes failed messages from the turns of one domain, and spawns an instance of {@link Parked} for each. Any worker. */
final class Intake implements Parking {

    private static final Logger LOG = LoggerFactory.getLogger(ParkedMessage.class);
    private static final LogLimit.Rule PARKED = new LogLimit.Rule(1, Duration.ofSeconds(10), LOG::error);

    private static final int KEPT_REPORTS = 64;

    private final Registry registry;
    private final TimeSource time;
    private final Occupancy occupancy;
    private final StackTraces traces;
    private final RetryTickets tickets;
    private final LogLimit logLimit;
    private final boolean commits;
    private final Queue<ParkingReport> forTests = new ArrayBlockingQueue<>(KEPT_REPORTS);

    private @Nullable Partitions partitions;

    Intake(Routing routing, TimeSource time, Occupancy occupancy, StackTraces traces, RetryTickets tickets,
            boolean commits) {
        this.commits = commits;
        this.tickets = tickets;
        this.registry = routing.registry();
        this.logLimit = routing.logLimit();
        this.time = time;
        this.occupancy = occupancy;
        this.traces = traces;
    }

    /** Before the first turn. */
    void connect(Partitions all) {
        partitions = all;
    }

    @Override
    public boolean park(TurnState turn, byte[] letter, Throwable cause, boolean retried, @Nullable RowView before,
            @Nullable RowView after) {
        boolean automatic = retried && turn.steps().current() == null;
        UserCode.Outcome<Letter> parked = UserCode.call(() -> spawn(turn, letter, cause, automatic, before, after));
        Letter taken = parked.value();
        if (taken != null) {
            UserCode.log(() -> failHandles(turn, taken, cause));
            UserCode.log(() -> report(turn, taken, cause, automatic));
        } else if (parked.failure() != null) {
            Throwable failure = parked.failure();
            UserCode.log(() -> LOG.error("A message to {} could not be parked", turn.type().name(), failure));
        }
        return taken != null;
    }

    private @Nullable Letter spawn(TurnState turn, byte[] bytes, Throwable cause, boolean automatic,
            @Nullable RowView before, @Nullable RowView after) {
        Outbox outbox = turn.runner().outbox();
        int attempts = Envelope.attempts(EncodedMessage.open(bytes), 0) + 1;
        Letter letter = Letter.read(bytes, registry.messages());
        long digest = traces.add(cause);
        ParkedBirth birth = new ParkedBirth(letter.bytes(),
                Evidence.of(turn.time().micros(), cause, outbox.trace(), before, after,
                        HiddenFields.of(turn.type().definition().type())).bytes(),
                digest,
                traces.unlessStored(digest), attempts, automatic);
        int size = birth.letter().length + birth.evidence().length;
        String obstacle = occupancy.take(turn.type(), size, attempts > 1);
        if (obstacle != null) {
            UserCode.log(() -> LOG.error("{} cannot park {}, as {}. So the type is paused. Deploy a fix, resume its"
                    + " panic with RETRY_MESSAGE, and retry the parked messages. Or drop some of them first, by"
                    + " ParkedMessages or at /actuator/kay/parked, which needs"
                    + " management.endpoint.kay.access=unrestricted", turn.type().name(), letter.messageClass(),
                    obstacle));
            return null;
        }
        boolean sent = false;
        long keeper;
        try {
            keeper = outbox.spawn(birth);
            sent = true;
        } finally {
            if (!sent) {
                occupancy.remove(turn.type(), size);
            }
        }
        turn.watermark().raise();
        UserCode.run("The ticket of a parked message", tickets, () -> { // without one it stays parked
            WaitingRetries waiting = turn.retries();
            if (automatic) {
                tickets.issue(turn, letter, attempts, keeper);
            } else if (waiting != null) {
                waiting.forget(letter.fingerprint(attempts - 1));
            }
        });
        return letter;
    }

    @Override
    public boolean parkUndelivered(TurnState turn, Miss miss, Block block, int offset) {
        String type = turn.type().name();
        boolean isRetry = Envelope.attempts(block, offset) > 0;
        byte[] letter = Parking.letter(block, offset);
        // Deaths are ordinary. So messages to the dead pause no type, and leave room for those that would.
        boolean optional = miss == Miss.DEAD_ID && !isRetry;
        if (optional && !(commits && occupancy.isHalfEmpty(turn.type()))) {
            return false;
        }
        NoSuchInstanceException missing = new NoSuchInstanceException(isRetry && miss != Miss.TAKEN_KEY
                ? "The retry of a parked message has found no such " + type + ". It is dead, or nobody has the key"
                : "The message was not delivered, as " + miss.describe(type)
                        + ". If such messages may be lost, annotate "
                        + type + " with @DropsDeadLetters");
        // Only a birth would help a message by key, and that overtakes it.
        boolean automatic = (isRetry || miss == Miss.MISSING_KEY) && !RetryTickets.areNeeded(turn.type());
        if (!park(turn, letter, missing, automatic, null, null)) {
            if (optional) {
                return false;
            }
            turn.run().savepoint(); // so that it counts as a failed call, which pauses only its type
            throw missing;
        }
        StepFailures.parked(turn, Id.none().bits(), registry.messages().of(Envelope.tag(block, offset)), missing);
        return true;
    }

    @Override
    public boolean isOwn(Block block, int offset) {
        return registry.messages().of(Envelope.tag(block, offset)).codec().type() == Overtaken.class;
    }

    @Override
    public long fingerprint(Block block, int offset) {
        return tickets.fingerprint(block, offset);
    }

    @Nullable
    ParkingReport takeReport() {
        return forTests.poll();
    }

    private void failHandles(TurnState turn, Letter letter, Throwable cause) {
        Partition partition = Objects.requireNonNull(partitions)
                .of(turn.type())
                .stream()
                .filter(each -> each.turn().equals(turn))
                .findAny()
                .orElseThrow();
        letter.parts().forEach(part -> partition.requests().handles().parked(part.to(), part.message(), cause));
    }

    private void report(TurnState turn, Letter letter, Throwable cause, boolean automatic) {
        RegisteredType<?> type = turn.type();
        if (time.isVirtual()) {
            EncodedMessage message = letter.last().message();
            var _ = forTests.offer(new ParkingReport(type.name(),
                    EncodedMessage.shown(message.type(), EncodedMessage.open(message.payload()), 0), cause));
        }
        logLimit.write(PARKED, type.name() + " has parked {} more " + letter.messageClass() + " after "
                + cause.getClass().getSimpleName(), () -> {
                    long to = letter.last().to();
                    TraceContext trace = turn.runner().outbox().trace();
                    LOG.error("{}{} did not handle {}{}. The message is parked. {} by ParkedMessages, or at"
                            + " /actuator/kay/parked: post the action retry or drop, which needs"
                            + " management.endpoint.kay.access=unrestricted",
                            type.name(), KeySuffix.isNamedBy(to) ? "" : " " + new Id<>(to),
                            letter.messageClass(),
                            Evidence.traceId(trace == null ? "" : trace.text()).map(id -> " in trace " + id).orElse(""),
                            prospect(type, cause, automatic), Text.loggable(cause));
                });
    }

    private static String prospect(RegisteredType<?> type, Throwable cause, boolean automatic) {
        String unless = RetryTickets.areNeeded(type) ? ", unless a later call changes the instance first" : "";
        if (automatic && NoRoom.is(cause)) {
            return "kay retries it until there is room" + unless + ". You can also drop it";
        }
        return automatic && type.undoes()
                ? "kay retries it three times, and then at each start" + unless + ". You can also retry or drop it"
                : "It waits until you retry or drop it";
    }
}
