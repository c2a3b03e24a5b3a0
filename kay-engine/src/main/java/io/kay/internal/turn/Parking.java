package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.BirthPair;
import io.kay.internal.row.RowView;
import io.kay.message.Block;

/** Keeps the one-way messages that could not be handled, until they are retried or dropped. Any worker, in a turn. */
public interface Parking {

    /** That of a system which parks nothing. */
    Parking NONE = (_, _, _, _, _, _) -> false;

    /** Why a message has not reached a handler. */
    enum Miss {
        DEAD_ID, MISSING_KEY, TAKEN_KEY;

        /** Completes a sentence. */
        public String describe(String type) {
            return switch (this) {
                case DEAD_ID -> "the " + type + " with its id is dead";
                case MISSING_KEY -> "no " + type + " has its key";
                case TAKEN_KEY -> "another " + type + " has its key";
            };
        }
    }

    /**
     * Parks a message, and logs that. Call it in the turn that has read the message, after the failed call is undone and
     * before the next safepoint: it sends through the turn's outbox, so each cut finds the message in one place. Never
     * throws.
     *
     * @param letter the message with its envelope, whose flags count the earlier attempts: see {@link #letter}. For one
     *     instance of a broadcast it is {@code message.letter(Envelope.MESSAGE, id)}. A birth gets a new id when it is
     *     retried, so nobody may know its present one
     * @param automatic whether it is retried after a backoff, and at each start. A message of a step never is, as its
     *     retry would fall into a later step
     * @param before the state before the call, null if there is no instance. Take both views before the rollback
     * @param after the state as the call left it
     * @return false if too many messages of the type are parked, or memory is short. The caller must then panic
     */
    boolean park(TurnState turn, byte[] letter, Throwable cause, boolean automatic, @Nullable RowView before,
            @Nullable RowView after);

    /** Whether the message at an offset, which has found no instance, is one of the parking's own. It is then obsolete. */
    default boolean isOwn(Block block, int offset) {
        return false;
    }

    /** Recognizes the retry at an offset among the {@link WaitingRetries}. */
    default long fingerprint(Block block, int offset) {
        return 0;
    }

    /**
     * The {@linkplain io.kay.internal.message.Envelope#isGuarded(long) guarded} retry at an offset has its turn. If a
     * later call may have overtaken it, parks it for an operator, with its follower if it has one.
     *
     * @return whether it is parked
     * @throws IllegalStateException if it should be parked but cannot, so that a panic keeps it
     */
    default boolean parkIfOvertaken(TurnState turn, Block block, int offset) {
        WaitingRetries waiting = turn.retries();
        if (equals(NONE) || (waiting != null && waiting.hasTicket(fingerprint(block, offset)))
                || (turn.isEnlisted() && turn.hooks().hasCalled())) { // it was admitted, and has held the lock since
            return false;
        }
        IllegalStateException overtaken = new IllegalStateException("A later call may have changed the "
                + turn.type().name() + " since this message failed, and a retry could overwrite that change");
        if (!park(turn, letter(block, offset), overtaken, false, null, null)) {
            turn.run().savepoint(); // so that it counts as a failed call, which pauses only its type
            throw overtaken;
        }
        turn.counters().handled++;
        return true;
    }

    /**
     * Parks the message at an offset, which has not reached a handler.
     *
     * @return false if this system parks nothing. For a message to a dead id also without commits, or without room
     * @throws io.kay.NoSuchInstanceException if it cannot be parked, so that a panic keeps it
     */
    default boolean parkUndelivered(TurnState turn, Miss miss, Block block, int offset) {
        return false;
    }

    /** A copy of the message at an offset, and of its follower if it is a birth that has one. */
    static byte[] letter(Block block, int offset) {
        byte[] letter = new byte[BirthPair.span(block, offset)];
        block.copyTo(offset, letter, 0, letter.length);
        return letter;
    }
}
