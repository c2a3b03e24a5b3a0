package io.kay.internal.transaction;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.turn.NamedRecipients;
import io.kay.message.Block;

/**
 * The locks of one partition. The oldest waiter goes first, and tells younger holders to give way. So nobody waits in a
 * circle, and each transaction becomes the oldest in the end.
 *
 * <p>A lock is named by the hash of a key, so that it outlasts deaths and births; without a key, by an id. Owner only.
 */
public final class Locks {

    private final Site site;
    private final @Nullable KeyedRows keys;
    private final NamedRecipients named;
    private final LockTable byName = new LockTable();
    private final Map<Long, Long> namesOfUnborn = new HashMap<>();

    public Locks(Site site) {
        this.site = site;
        this.keys = site.store.keys();
        this.named = new NamedRecipients(site.store);
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public Collection<Lock> all() {
        return byName;
    }

    public long nameOfRow(int row) {
        return keys == null ? site.store.id(row) : keys.keyHash(row);
    }

    public long nameOfId(long id) {
        int row = keys == null ? InstanceStore.NONE : site.store.find(id);
        if (row != InstanceStore.NONE) {
            return nameOfRow(row);
        }
        return namesOfUnborn.isEmpty() ? id : namesOfUnborn.getOrDefault(id, id);
    }

    public long nameOfRecipient(Block block, int offset) {
        boolean byKey =
                keys != null && (Envelope.isSpawn(Envelope.kind(block, offset)) || named.isByKey(block, offset));
        return byKey ? KeySuffix.hash(block.bytes(), offset + Envelope.length(block, offset))
                : nameOfId(Envelope.recipient(block, offset));
    }

    @Nullable
    public Lock find(long name) {
        return byName.find(name);
    }

    @Nullable
    public Lock ofRow(int row) {
        return byName.isEmpty() ? null : find(nameOfRow(row));
    }

    /** Looks at the rows or at the locks, whichever are fewer. So a broadcast spends a constant time on each row. */
    public int unlocked(int first, int count) {
        int looked = Math.min(count, byName.size());
        for (int i = 0; i < looked; i++) {
            if (ofRow(first + i) != null) {
                return i;
            }
        }
        int end = first + count;
        if (looked < count) {
            for (Lock lock : byName) {
                for (int row : keys == null ? List.of(site.store.find(lock.name))
                        : keys.candidates((int) (lock.name >>> Integer.SIZE))) {
                    end = row > first ? Math.min(end, row) : end;
                }
            }
        }
        return end - first;
    }

    /** The caller must take it, wait for it, or {@link #wake} it. */
    public Lock open(long name) {
        return byName.open(name);
    }

    /** Lets the id of a tentative birth lead to the lock of its key, while that is held. */
    public void alias(Lock lock, long id) {
        if (keys != null && namesOfUnborn.put(id, lock.name) == null) {
            lock.aliases = RareLists.with(lock.aliases, id);
        }
    }

    /** Returns whether the attempt has not held the lock before. */
    boolean take(Lock lock, Attempt attempt, boolean exclusive, long now) {
        assert !(exclusive || lock.exclusive) || !lock.isHeldByOthers(attempt)
                : Invariants.broken("only readers share a lock");
        assert find(lock.name) == lock : Invariants.broken("a lock that is taken can be found");
        if (lock.holders.isEmpty()) {
            lock.since = now;
            lock.exclusive = lock.guardsQueries && !attempt.readOnly();
            lock.guardsQueries = false;
        }
        lock.exclusive |= exclusive;
        lock.writers += exclusive ? 1 : 0;
        return !lock.holders.contains(attempt) && lock.holders.add(attempt);
    }

    void release(Lock lock, Attempt attempt) {
        assert lock.holders.contains(attempt) : Invariants.broken("only a holder releases a lock");
        lock.holders.remove(attempt);
        if (!lock.wounded.isEmpty()) {
            lock.wounded.remove(attempt);
        }
        if (!lock.awaited.isEmpty()) {
            lock.awaited.remove(attempt);
        }
        if (lock.holders.isEmpty()) {
            site.domain.counts.holds.add(1, (double) (site.now() - lock.since));
            lock.exclusive = false;
            lock.calling = false;
            if (!lock.aliases.isEmpty()) {
                lock.aliases.forEach(namesOfUnborn::remove);
                lock.aliases.clear();
            }
        }
        wake(lock);
    }

    /** The holders or waiters of a lock have changed. */
    void wake(Lock lock) {
        if (!lock.followers.isEmpty()) {
            lock.followers.removeIf(Lock.Follower::leavesLock);
        }
        meterWaits(lock);
        if (lock.holders.isEmpty() && lock.waiters() == 0) {
            byName.drop(lock);
        } else if (!lock.scheduled && lock.next() != null) {
            lock.scheduled = true;
            site.ready.add(() -> grant(lock));
        }
    }

    private void meterWaits(Lock lock) {
        Lock.Waiter first = lock.firstJob();
        int waiting = lock.waiters() - (first == null || first.wantsLock() ? 0 : 1);
        if (waiting != lock.waiting) {
            long now = site.services.time().nanoTime();
            site.domain.counts.waits.add(Math.max(0, lock.waiting - waiting),
                    (double) lock.waiting * (now - lock.waitingSince));
            lock.waiting = waiting;
            lock.waitingSince = now;
        }
    }

    private void grant(Lock lock) {
        lock.scheduled = false;
        Lock.Waiter next = lock.next();
        if (next == null || next.tryRun()) {
            wake(lock);
        } else {
            for (Attempt holder : lock.holders) {
                if (!next.belongsTo(holder) && (lock.hasCalls() || holder.age() >= next.age())) {
                    tell(lock, holder, next.age());
                }
            }
        }
    }

    /**
     * Tells a holder that a transaction of some age waits. A younger holder gives way. One of the same age is an earlier
     * attempt that has not heard of its end.
     */
    void tell(Lock lock, Attempt holder, long age) {
        if (holder.age() < age) {
            if (!lock.awaited.contains(holder)) {
                lock.awaited = RareLists.with(lock.awaited, holder);
                site.send(holder.root(), new Note.Restart(holder, site.address, Setback.AWAITED));
            }
        } else if (!lock.wounded.contains(holder)) {
            lock.wounded = RareLists.with(lock.wounded, holder);
            site.send(holder.root(), new Note.Restart(holder, site.address, Setback.WOUNDED));
        }
    }
}
