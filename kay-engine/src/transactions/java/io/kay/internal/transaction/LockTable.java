package io.kay.internal.transaction;

import java.util.AbstractCollection;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.KeyFormat;

/**
 * Locks by their names. Each call makes two locks and looks them up several times, so unlike a {@code HashMap} this table
 * boxes no name, and chains the locks themselves. Owner only.
 */
final class LockTable extends AbstractCollection<Lock> {

    private @Nullable Lock[] buckets = new Lock[16];
    private int size;

    /** The names are mixed, as the low bits of ids hardly differ. */
    private int bucket(long name) {
        return (int) KeyFormat.mixed(name) & buckets.length - 1;
    }

    @Nullable
    Lock find(long name) {
        Lock lock = size == 0 ? null : buckets[bucket(name)];
        while (lock != null && lock.name != name) {
            lock = lock.nextInBucket;
        }
        return lock;
    }

    /** The lock with a name, which is made if there is none. */
    Lock open(long name) {
        Lock lock = find(name);
        if (lock == null) {
            if (size == buckets.length / 2) {
                grow();
            }
            lock = new Lock(name);
            link(lock);
            size++;
        }
        return lock;
    }

    private void link(Lock lock) {
        int bucket = bucket(lock.name);
        lock.nextInBucket = buckets[bucket];
        buckets[bucket] = lock;
    }

    private void grow() {
        @Nullable
        Lock[] before = buckets;
        buckets = new Lock[2 * before.length];
        for (Lock first : before) {
            for (Lock lock = first, next; lock != null; lock = next) {
                next = lock.nextInBucket;
                link(lock);
            }
        }
    }

    /** Removes a lock if it is still here. A later one with the same name stays. */
    void drop(Lock dropped) {
        int bucket = bucket(dropped.name);
        for (Lock lock = buckets[bucket], previous = null; lock != null; previous = lock, lock = lock.nextInBucket) {
            if (lock == dropped) {
                if (previous == null) {
                    buckets[bucket] = lock.nextInBucket;
                } else {
                    previous.nextInBucket = lock.nextInBucket;
                }
                lock.nextInBucket = null;
                size--;
                return;
            }
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void clear() {
        Arrays.fill(buckets, null);
        size = 0;
    }

    @Override
    public Iterator<Lock> iterator() {
        return new Iterator<>() {
            private int left = size;
            private int bucket;
            private @Nullable Lock next;

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public Lock next() {
                if (left == 0) {
                    throw new NoSuchElementException();
                }
                while (next == null) {
                    next = buckets[bucket++];
                }
                Lock lock = next;
                next = lock.nextInBucket;
                left--;
                return lock;
            }
        };
    }
}
