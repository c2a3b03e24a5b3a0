package io.kay.internal.query.access;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.FieldIndex;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;

/**
 * How indexes lead to the <em>candidates</em> of a condition: some rows among which all its matches are. A filter still
 * has to test each. Immutable; each method is for the owner of the store.
 */
public abstract class Lookup {

    /** More than any store has, also in a sum: an index is not current. */
    public static final long UNKNOWN = Integer.MAX_VALUE;

    /** A candidate lies anywhere in memory, and costs about as much as so many rows of a scan. */
    private static final int ROWS_PER_CANDIDATE = 64;
    /** So many are worth a lookup in any partition. */
    private static final int FEW = 512;
    /** All are gathered in one turn, which must not take much more than a millisecond. */
    public static final int MOST = 8192;

    /** Lets its indexes catch up with some of the writes. Returns whether a later turn is worth waiting for. */
    abstract boolean catchUp(InstanceStore store);

    /** At least the number of candidates. */
    public abstract long count(InstanceStore store);

    /** Gives each candidate at least once. Only if their {@link #count} is known. */
    public abstract void find(InstanceStore store, IntConsumer rows);

    /** The rows of the candidates and of some more instances, ascending; null if a scan is the better or only way. */
    public final int @Nullable [] rows(InstanceStore store, Collection<Long> more) {
        long count = count(store);
        if (count > worthReading(store)) {
            return null;
        }
        if (count == 0 && more.isEmpty()) { // as in most partitions
            return new int[0];
        }
        IntStream.Builder found = IntStream.builder();
        find(store, found);
        for (long id : more) {
            int row = store.find(id);
            if (row != InstanceStore.NONE) {
                found.add(row);
            }
        }
        return distinct(found.build().toArray());
    }

    /** The most candidates that are faster than a scan. */
    public static int worthReading(InstanceStore store) {
        return Math.clamp(store.count() / ROWS_PER_CANDIDATE, FEW, MOST);
    }

    /** Sorts the array. */
    public static int[] distinct(int[] numbers) {
        Arrays.sort(numbers);
        int kept = 0;
        for (int number : numbers) {
            if (kept == 0 || number != numbers[kept - 1]) {
                numbers[kept++] = number;
            }
        }
        return kept == numbers.length ? numbers : Arrays.copyOf(numbers, kept);
    }

    /** The rows whose field has one of some hashes. */
    static final class ByIndex extends Lookup {

        private final int index;
        private final int[] hashes;

        ByIndex(int index, int[] hashes) {
            this.index = index;
            this.hashes = distinct(hashes);
        }

        @Override
        boolean catchUp(InstanceStore store) {
            return store.indexes().get(index).catchUp();
        }

        @Override
        public long count(InstanceStore store) {
            FieldIndex field = store.indexes().get(index);
            if (!field.isCurrent()) {
                return UNKNOWN;
            }
            long sum = 0;
            for (int hash : hashes) {
                sum += field.hashed().count(hash);
            }
            return sum;
        }

        @Override
        public void find(InstanceStore store, IntConsumer rows) {
            for (int hash : hashes) {
                store.indexes().get(index).hashed().rows(hash, rows);
            }
        }
    }

    /** The rows with one of some keys. */
    static final class ByKey extends Lookup {

        private final List<Route.Target> keys;

        ByKey(List<Route.Target> keys) {
            this.keys = keys;
        }

        @Override
        boolean catchUp(InstanceStore store) {
            return false;
        }

        @Override
        public long count(InstanceStore store) {
            int[] found = {0};
            find(store, _ -> found[0]++);
            return found[0];
        }

        @Override
        public void find(InstanceStore store, IntConsumer rows) {
            KeyedRows keyed = Objects.requireNonNull(store.keys());
            for (Route.Target target : keys) {
                int row = keyed.find(target.key(), 0, (int) target.key().byteSize(), target.hash());
                if (row != InstanceStore.NONE) {
                    rows.accept(row);
                }
            }
        }
    }

    abstract static class OfParts extends Lookup {

        final List<Lookup> parts;

        OfParts(List<Lookup> parts) {
            this.parts = parts;
        }

        @Override
        final boolean catchUp(InstanceStore store) {
            boolean waits = false;
            for (Lookup part : parts) {
                waits |= part.catchUp(store);
            }
            return waits;
        }
    }

    /** For an {@code and}: the candidates of the part that has the fewest in this partition. */
    static final class Fewest extends OfParts {

        Fewest(List<Lookup> parts) {
            super(parts);
        }

        private Lookup best(InstanceStore store) {
            Lookup best = parts.getFirst();
            long fewest = Long.MAX_VALUE;
            for (Lookup part : parts) {
                long count = part.count(store);
                if (count < fewest) {
                    best = part;
                    fewest = count;
                }
            }
            return best;
        }

        @Override
        public long count(InstanceStore store) {
            return parts.stream().mapToLong(part -> part.count(store)).min().orElseThrow();
        }

        @Override
        public void find(InstanceStore store, IntConsumer rows) {
            best(store).find(store, rows);
        }
    }

    /** For an {@code or}: the candidates of all parts. */
    static final class Union extends OfParts {

        Union(List<Lookup> parts) {
            super(parts);
        }

        @Override
        public long count(InstanceStore store) {
            return parts.stream().mapToLong(part -> part.count(store)).sum();
        }

        @Override
        public void find(InstanceStore store, IntConsumer rows) {
            parts.forEach(part -> part.find(store, rows));
        }
    }
}
