package io.kay.internal.turn.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Edits;
import io.kay.internal.message.Envelope;

/**
 * The work of a partition that precedes its inbox, at one cut. Each broadcast under way is a queue, of which a later
 * commit replaces only the position. Queue 0 has the ids of the instances whose alarms are retried.
 *
 * <pre>
 * position (4) | essential (1) | number of ids, or -1 for rows (4) | ids | message with its envelope
 * </pre>
 */
public record CommittedPasses(Map<Long, BroadcastPassImage> passes, List<Long> retries) {

    public static final long RETRIES = 0;

    static final CommittedPasses NONE = new CommittedPasses(Map.of(), List.of());

    static CommittedPasses of(List<BroadcastPass> underWay, List<Long> retries) {
        if (underWay.isEmpty() && retries.isEmpty()) {
            return NONE;
        }
        Map<Long, BroadcastPassImage> passes = new TreeMap<>();
        underWay.forEach(pass -> passes.put(pass.number(), pass.position()));
        return new CommittedPasses(passes, retries);
    }

    /** Writes how this differs from an earlier cut. Any thread: a pass never changes an array of ids. */
    @SuppressWarnings("ReferenceEquality") // comparing millions of ids would prolong each cut
    void write(CommittedPasses earlier, Edits edits) {
        if (this == earlier) {
            return;
        }
        if (!retries.equals(earlier.retries)) {
            edits.clear(RETRIES);
            retries.forEach(edits.append(RETRIES, retries.size() * Long.BYTES)::writeLong);
        }
        for (long number : earlier.passes.keySet()) {
            if (!passes.containsKey(number)) {
                edits.clear(number);
            }
        }
        passes.forEach((number, pass) -> {
            BroadcastPassImage before = earlier.passes.get(number);
            if (before == null || before.ids() != pass.ids()) {
                replace(number, pass, edits);
            } else if (before.row() != pass.row()) {
                edits.drop(number, Integer.BYTES);
                edits.prepend(number, Integer.BYTES).writeInt(pass.row());
            }
        });
    }

    private static void replace(long number, BroadcastPassImage pass, Edits edits) {
        long[] ids = Objects.requireNonNullElse(pass.ids(), new long[0]);
        edits.clear(number);
        CommitOutput out =
                edits.append(number, Math.toIntExact(2 * Integer.BYTES + 1 + (long) ids.length * Long.BYTES));
        out.writeInt(pass.row());
        out.write(pass.essential() ? 1 : 0);
        out.writeInt(pass.ids() == null ? -1 : ids.length);
        for (long id : ids) {
            out.writeLong(id);
        }
        edits.append(number, pass.message().letter(Envelope.MESSAGE, 0));
    }
}
