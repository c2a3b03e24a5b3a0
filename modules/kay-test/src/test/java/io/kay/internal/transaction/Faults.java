package io.kay.internal.transaction;

import java.lang.reflect.Field;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.migration.TypeMigration;
import io.kay.internal.turn.HandlerRun;
import io.kay.internal.turn.LockView;
import io.kay.internal.turn.TransactionLocks;
import io.kay.internal.turn.TransactionWork;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.TurnParts;
import io.kay.message.Block;

/** What {@link PlantedTransactionFaultsTest} has the product call instead of its own methods. */
public final class Faults {

    private Faults() {}

    static Comparator<Object> unordered(ToLongFunction<Object> age) {
        return (_, _) -> 0;
    }

    static boolean onlyWriters(Locks locks, Lock lock, Attempt attempt, boolean exclusive, long now) {
        return exclusive && locks.take(lock, attempt, true, now);
    }

    public static boolean unlessPrepared(TransactionLocks transactions, Block block, int offset,
            boolean essential) {
        if (!transactions.mustWait(block, offset, essential)) {
            return false;
        }
        LockView lock = transactions.lockOf(Envelope.recipient(block, offset),
                KeySuffix.follows(block, offset) ? KeySuffix.key(block.bytes(), offset + Envelope.length(block, offset))
                        : null);
        return lock == null || !lock.prepared();
    }

    static Lock noLock(Locks locks, int row) {
        return null;
    }

    static void atOnce(Site site, long to, Note note) {
        site.send(to, note);
    }

    static void timeOut(Participant participant, Branch branch) {
        participant.abort(branch.attempt);
    }

    static boolean never(List<?> sites, Object site) {
        return false;
    }

    static boolean never(RunningRoot root) {
        return false;
    }

    public static boolean never(TransactionWork transactions, long id) {
        return false;
    }

    static boolean onlyOnSuccess(Coordinator coordinator, Coordinator.Transaction transaction, boolean succeeds) {
        return succeeds && coordinator.askForVotes(transaction, true);
    }

    static AttemptProgress unchanged(AttemptProgress progress, int call) {
        return progress;
    }

    public static StateBefore.Image unchanged(TypeMigration conversion, InstanceStore store, int row,
            StateBefore.Image state) {
        return state;
    }

    static WriteSet.Change noChange(Branch branch, Lock lock, Invocation call, BitSet undone) {
        return null;
    }

    /** The same method also calls this namesake, which is left as it is. */
    static HandlerRun sending(TurnState turn) {
        return turn.run();
    }

    static Callees.Result sending(Callees callees, Invocation call, Callees.Target target, Frame frame,
            boolean readOnly, boolean ofHandler) {
        Callees.Result result = callees.run(call, target, frame, readOnly, ofHandler);
        if (result.writes() != null) {
            WriteSet sends = new WriteSet();
            sends.letters.addAll(result.writes().letters);
            result.writes().letters.clear();
            TurnParts parts = (TurnParts) field(callees, "parts");
            new Installer((Site) field(callees, "site"), parts.waitlist(), parts.timers()).install(sends, null, null,
                    MissedBy.NONE);
        }
        return result;
    }

    static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    static boolean never(Roots.Queued root) {
        return false;
    }

    static UUID fresh(Frame frame, Supplier<UUID> fresh) {
        return fresh.get();
    }

    static Lock notCalling(Locks locks, long name) {
        Lock lock = locks.open(name);
        lock.calling = false;
        return lock;
    }

    static AttemptProgress once(AttemptProgress progress, long site) {
        return progress.sites().contains(site) ? progress : progress.joinedBy(site);
    }
}
