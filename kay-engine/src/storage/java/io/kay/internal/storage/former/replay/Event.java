package io.kay.internal.storage.former.replay;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.ResumeAction;

/** What a journal records besides messages. */
sealed interface Event {

    /**
     * A partition got a tick. Without a snapshot, the next start may have another number of partitions.
     *
     * @param busy whether it only brought the time to handlers that had not come to rest
     * @param graceMillis as in the tick
     */
    record Ticked(int type, int partition, int partitions, boolean paused, boolean busy, long graceMillis)
            implements Event {}

    /**
     * Offloaded work brought its result, or a handler's question timed out.
     *
     * @param ordinal how many replies the call had asked for before this one
     */
    record Replied(Call call, int ordinal, boolean timedOut) implements Event {}

    /** A panic was resolved. */
    record Resolved(Failure failure, ResumeAction action) implements Event {}

    /**
     * A handler call that threw.
     *
     * @param first whether no other call like it came before. If one may have, the checksums tell them apart
     * @param message checksum of the message; for the function of a reply, of the call that asked; zero if unknown
     * @param state checksum of the state before the call
     * @param schemas hashes of the message class and the fields that the checksums cover
     * @param left the fields that it had changed
     * @param position null if it is unknown, or of no use
     */
    record Failure(Call call, boolean first, int message, int state, List<Integer> schemas, List<FieldValue> left,
            @Nullable Position position) {

        /** A failure for which no state of the instance was recorded. */
        static Failure without(Call call, int message) {
            return new Failure(call, true, message, 0, List.of(), List.of(), null);
        }
    }

    /**
     * Where a call was among those of its partition that had its cause.
     *
     * @param calls how many there were up to and with this one
     * @param partitions how many its actor type had
     */
    record Position(int calls, int partitions) {}
}
