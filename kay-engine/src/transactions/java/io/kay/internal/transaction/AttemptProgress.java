package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import io.kay.internal.reply.FailureSummary;
import io.kay.internal.turn.Bytes;

/**
 * What an attempt has done so far. Only one of its calls runs at a time, so each call and answer passes this on. Immutable.
 *
 * @param calls how many it has begun, which is also the number of the last one
 * @param undone the numbers of the calls whose changes do not count, as they or one of their callers have thrown
 * @param sites the partitions that have a branch of it
 * @param hasWritten whether a callee has changed or sent something, even if that was undone since
 */
public record AttemptProgress(int calls, BitSet undone, List<Long> sites, boolean hasWritten) {

    public static final int MAX_CALLS = 256;
    public static final String TOO_MANY = FailureSummary.CALL_LIMIT + MAX_CALLS
            + " calls, those for unique values included; split it, or send messages";
    public static final AttemptProgress NONE = new AttemptProgress(0, new BitSet(), List.of(), false);
    /** Between domains, {@code hasWritten} travels as a bit of {@code undone} that no call has. */
    private static final int WRITTEN = MAX_CALLS + 1;

    public boolean isFull() {
        return calls >= MAX_CALLS;
    }

    AttemptProgress withCall() {
        return new AttemptProgress(calls + 1, undone, sites, hasWritten);
    }

    AttemptProgress withWrite() {
        return hasWritten ? this : new AttemptProgress(calls, undone, sites, true);
    }

    /** Undoes a call and all that have begun since. */
    AttemptProgress undoneFrom(int call) {
        BitSet more = (BitSet) undone.clone();
        more.set(call, calls + 1);
        return new AttemptProgress(calls, more, sites, hasWritten);
    }

    AttemptProgress joinedBy(long site) {
        if (sites.isEmpty()) {
            return new AttemptProgress(calls, undone, List.of(site), hasWritten);
        }
        List<Long> more = new ArrayList<>(sites.size() + 1);
        more.addAll(sites);
        more.add(site);
        return new AttemptProgress(calls, undone, more, hasWritten);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(calls);
        BitSet bits = (BitSet) undone.clone();
        bits.set(WRITTEN, hasWritten);
        Bytes.write(out, bits.toByteArray());
        out.writeInt(sites.size());
        for (long site : sites) {
            out.writeLong(site);
        }
    }

    static AttemptProgress read(DataInputStream in) throws IOException {
        int calls = in.readInt();
        BitSet undone = BitSet.valueOf(Bytes.read(in));
        AttemptProgress progress = new AttemptProgress(calls, undone, new ArrayList<>(), undone.get(WRITTEN));
        undone.clear(WRITTEN);
        for (int left = in.readInt(); left > 0; left--) {
            progress.sites.add(in.readLong());
        }
        return progress;
    }
}
