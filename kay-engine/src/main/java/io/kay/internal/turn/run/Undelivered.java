package io.kay.internal.turn.run;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.failure.DropsDeadLetters;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.Parking.Miss;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.request.CarriedHandles;
import io.kay.message.Block;
import io.kay.message.Step;

/**
 * Ends the messages of one partition that find no instance, and the sent births that find their key taken. The change of
 * their sender stays, so they are parked. One that cannot be parked is logged. Owner only.
 */
final class Undelivered {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetter.class);
    private static final LogLimit.Rule DROPPED = new LogLimit.Rule(1, Duration.ofSeconds(10), LOG::warn);

    private final TurnState turn;
    private final String type;
    private final NamedRecipients named;
    private final MessageTypes messages;
    private final DeadLetters deadLetters;
    private final Parking parking;
    private final CarriedHandles handles;
    private final LogLimit logLimit;
    /** Whether the type has asked to have its dead letters dropped. The built-in types expect theirs. */
    private final boolean drops;

    Undelivered(TurnState turn, CarriedHandles handles, PartitionServices services) {
        this.turn = turn;
        this.type = turn.type().name();
        this.named = new NamedRecipients(turn.store());
        this.messages = services.routing().registry().messages();
        this.deadLetters = services.deadLetters();
        this.parking = services.parking();
        this.handles = handles;
        this.logLimit = services.routing().logLimit();
        this.drops =
                turn.type().definition().isBuiltIn() || turn.type().type().isAnnotationPresent(DropsDeadLetters.class);
    }

    /** The message at an offset has found no instance, and nothing else has taken it. */
    void message(Block block, int offset) {
        end(named.isByKey(block, offset) ? Miss.MISSING_KEY : Miss.DEAD_ID, block, offset);
    }

    /** Nobody waits for the birth at an offset. */
    void birth(Miss miss, Block block, int offset) {
        end(miss, block, offset);
    }

    /** Its asker is told, so a question is only counted. One by key fails the step on the asker's side. */
    void question(Block block, int offset) {
        count(block, offset);
        if (!named.isByKey(block, offset)) {
            tellStep(Miss.DEAD_ID, block, offset);
        }
    }

    private void end(Miss miss, Block block, int offset) {
        boolean isRetry = Envelope.attempts(block, offset) > 0; // only an operator's drop ends it
        boolean expected = !isRetry && isExpected(miss, block, offset);
        if (!expected && (isRetry || turn.undoes()) && parking.parkUndelivered(turn, miss, block, offset)) {
            if (isRetry) {
                turn.counters().handled++;
            } else {
                count(block, offset);
            }
            return;
        }
        count(block, offset);
        tellStep(miss, block, offset);
        handles.dead(block, offset);
        if (!expected) {
            log(miss, typeAt(block, offset));
        }
    }

    /** A timer ends with its instance, as an alarm does. Nothing has acknowledged the message of a browser. */
    private boolean isExpected(Miss miss, Block block, int offset) {
        return drops || Envelope.kind(block, offset) == Envelope.TIMED || Envelope.isFromTimer(block, offset)
                || Envelope.isFromGuest(block, offset) || (miss == Miss.DEAD_ID && turn.steps().current() != null);
    }

    private void count(Block block, int offset) {
        turn.counters().dead++;
        deadLetters.dead(type, Envelope.recipient(block, offset), named.key(block, offset), typeAt(block, offset),
                block,
                offset);
    }

    private void tellStep(Miss miss, Block block, int offset) {
        Step step = turn.steps().current();
        if (step == null || drops) {
            return;
        }
        Class<?> sent = typeAt(block, offset).codec().type();
        if (miss == Miss.DEAD_ID) {
            step.noteDeadRecipient(type, sent);
        } else {
            step.noteNoRecipient(type, Id.none().bits(), sent, miss.describe(type));
        }
    }

    private void log(Miss miss, MessageType sent) {
        logLimit.write(DROPPED, "{} more messages to " + type + " were dropped as dead letters",
                () -> LOG.warn("{} is dropped, as {}. With commits, kay parks such messages while it has room for them."
                        + " If they may be lost, annotate {} with @DropsDeadLetters", sent.codec().name(),
                        miss.describe(type), type));
    }

    private MessageType typeAt(Block block, int offset) {
        return messages.of(Envelope.tag(block, offset));
    }
}
