package io.kay.internal.transaction;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/** What one attempt has locked and changed on one partition. Owner only. */
public final class Branch {

    public enum State {
        /** It may still be dropped by anybody. */
        ACTIVE,
        /** It is stored, and only its coordinator may end it. */
        PREPARED,
        /** It only has to be installed. */
        COMMITTED,
        ENDED
    }

    /** The effects of one call that has succeeded. */
    record Version(int call, Lock lock, WriteSet writes) {}

    /** A call that has not returned. */
    interface OpenCall {

        int number();

        void resume(Note.Return back);

        void cancel();
    }

    final Attempt attempt;

    final List<Lock> locks = new ArrayList<>(1);
    final List<Version> versions = new ArrayList<>(1);
    /** The innermost is the last. */
    final List<OpenCall> open = new ArrayList<>(1);
    /** The ids that it has taken for births by calls. */
    List<Long> ids = List.of();
    State state = State.ACTIVE;
    /** The sum of the versions that count, once it is no longer active. */
    WriteSet writes = WriteSet.NONE;
    StoredEntries.@Nullable Entry entry;
    /** Known once it is committed. */
    MissedBy missed = MissedBy.NONE;
    long reservedBytes;
    int inquiries;
    /** The step of its root, which waits until the branch has ended. */
    @Nullable Step step;

    /** Null unless one of its calls is watched, or sends in a trace. */
    @Nullable BranchReports reports;
    /** When it is to remind its coordinator. */
    long due;

    Branch(Attempt attempt, long due) {
        this.attempt = attempt;

        this.due = due;
    }

    /** A decision may arrive again, and a restored branch begins with its stored state. */
    void moveTo(State next) {
        assert next.compareTo(state) > 0 || (next == state && next == State.COMMITTED)
                : Invariants.broken("A branch that is " + state + " cannot become " + next);
        assert next == State.ENDED || open.isEmpty() : Invariants.broken("A branch with an open call is " + next);
        boolean committed = state == State.COMMITTED;
        state = next;
        if (next == State.ENDED && reports != null) {
            reports.show(committed);
        }
    }

    BranchReports reportsFor(Site site) {
        if (reports == null) {
            reports = new BranchReports(site.turn.watches());
        }
        return reports;
    }

    /** Has the letters of a write set leave in a trace, if there is one. */
    void sendIn(@Nullable TraceContext trace, WriteSet sent, Site site) {
        if (trace != null && !sent.letters.isEmpty()) {
            reportsFor(site).sendIn(trace, sent);
        }
    }

    /** The last change of the recipient of a call that counts; null if there is none. */
    WriteSet.@Nullable Change lastChange(Lock lock, Invocation call, BitSet undone) {
        for (int i = versions.size() - 1; i >= 0; i--) {
            Version version = versions.get(i);
            WriteSet.Change change = version.lock == lock ? version.writes.changes.peek() : null;
            if (change != null && !undone.get(version.call)
                    && (call.isByKey() ? Arrays.equals(change.key(), call.key()) : change.id() == call.to())) {
                return change;
            }
        }
        return null;
    }

    /** Moves the versions that count into {@link #writes}. Those that stay, and the ids that stay, are never used. */
    void settle(BitSet undone) {
        assert state == State.ACTIVE : Invariants.broken("A branch that is " + state + " adds up its versions again");
        if (reports != null) {
            reports.undo(undone::get);
        }
        for (Version version : versions) {
            if (!undone.get(version.call)) {
                writes = writes == WriteSet.NONE ? version.writes : writes.followedBy(version.writes);
            }
        }
        if (undone.isEmpty()) {
            versions.clear();
        } else {
            versions.removeIf(version -> !undone.get(version.call));
        }
        if (!ids.isEmpty()) {
            writes.changes.forEach(change -> ids.remove((Long) change.id()));
        }
    }

    void write(DataOutputStream out) throws IOException {
        out.writeByte(state == State.PREPARED ? StoredEntries.PREPARED : StoredEntries.COMMITTED);
        attempt.write(out);
        writes.write(out);
    }

    /** The ids of all births that have not been installed. */
    void forEachUnusedId(LongConsumer action) {
        for (int i = 0; i < ids.size(); i++) {
            action.accept(ids.get(i));
        }
        for (Version version : versions) {
            version.writes.forEachPromised(action);
        }
        writes.forEachUnborn(action);
    }
}
