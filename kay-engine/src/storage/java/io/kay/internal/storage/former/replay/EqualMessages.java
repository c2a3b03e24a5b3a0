package io.kay.internal.storage.former.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.storage.former.replay.Event.Failure;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * Counts the journal's messages that equal the message of a recorded failure and share its moment. Their calls can have
 * the same checksums, as when two deposits have a withdrawal between them. Any thread.
 */
final class EqualMessages {

    /** Stands for the recipient of a broadcast. */
    private static final long ALL = 0;

    private final Map<Moment, List<Failure>> failures = new HashMap<>();
    /** By id, hash of the key, or {@link #ALL}. */
    private final Map<Failure, Map<Long, Integer>> journaled = new HashMap<>();
    /** By id. */
    private final Map<Failure, Map<Long, Integer>> met = new HashMap<>();

    synchronized void watch(Failure failure) {
        failures.computeIfAbsent(failure.call().cause(), _ -> new ArrayList<>()).add(failure);
    }

    synchronized boolean isEmpty() {
        return failures.isEmpty();
    }

    synchronized boolean watches(Moment moment) {
        return failures.containsKey(moment);
    }

    /** Notes a message of the journal, before it is sent. */
    synchronized void foresee(Moment moment, String subject, Block block, int offset) {
        int checksum = Checksums.of(block, offset);
        long to = Envelope.recipient(block, offset);
        long recipient = Checksums.hasKey(block, offset)
                ? KeySuffix.hash(block.bytes(), (long) offset + Envelope.length(block, offset))
                : Id.slot(to) == Id.ALL_SLOTS ? ALL : to;
        for (Failure failure : failures.getOrDefault(moment, List.of())) {
            if (failure.call().subject().equals(subject) && failure.message() == checksum) {
                journaled.computeIfAbsent(failure, _ -> new HashMap<>()).merge(recipient, 1, Integer::sum);
            }
        }
    }

    /** Notes a call with the message of a failure. Returns whether the journal has another one for its instance. */
    synchronized boolean meet(Failure failure, long id, Call call) {
        Map<Long, Integer> all = journaled.get(failure);
        if (all == null) {
            return false;
        }
        int byKey = call.instance() == id ? 0 : all.getOrDefault(call.instance(), 0);
        int sent = all.getOrDefault(id, 0) + byKey + all.getOrDefault(ALL, 0);
        return sent > 1 && met.computeIfAbsent(failure, _ -> new HashMap<>()).merge(id, 1, Integer::sum) < sent;
    }
}
