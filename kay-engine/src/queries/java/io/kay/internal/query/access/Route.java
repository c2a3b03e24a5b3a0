package io.kay.internal.query.access;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.turn.LockView;
import io.kay.internal.turn.run.Partition;

/** The domains and partitions that can have matches of a condition. Immutable. */
public sealed interface Route {

    boolean reaches(int domain);

    /** For a domain that it reaches. The number of its partitions is a power of two. */
    default boolean reaches(int domain, int partition, int partitions) {
        return true;
    }

    /** The instances that it names in one partition; null if it does not name instances. */
    default @Nullable Lookup namedIn(int domain, int partition, int partitions) {
        return null;
    }

    /** Whether a transaction may be changing an instance that it reaches in a partition. Its owner only. */
    default boolean meetsWriter(Partition partition) {
        return true;
    }

    private static boolean isWritten(@Nullable LockView lock) {
        return lock != null && lock.exclusive();
    }

    /** How many instances it names. */
    default int named() {
        return 0;
    }

    /** A key, with the hash that chooses its partition and the one that chooses its domain. */
    record Target(MemorySegment key, long hash, long shardHash) {}

    record Everywhere() implements Route {

        @Override
        public boolean reaches(int domain) {
            return true;
        }
    }

    record ToShards(KeyHomes homes, List<Long> hashes) implements Route {

        @Override
        public boolean reaches(int domain) {
            return hashes.stream().anyMatch(hash -> homes.mayHave(domain, hash));
        }
    }

    record ToKeys(KeyHomes homes, List<Target> keys) implements Route {

        @Override
        public boolean reaches(int domain) {
            return reaches(domain, 0, 1);
        }

        @Override
        public boolean reaches(int domain, int partition, int partitions) {
            return in(domain, partition, partitions).findAny().isPresent();
        }

        @Override
        public Lookup namedIn(int domain, int partition, int partitions) {
            return new Lookup.ByKey(in(domain, partition, partitions).toList());
        }

        @Override
        public int named() {
            return keys.size();
        }

        @Override
        public boolean meetsWriter(Partition partition) {
            return keys.stream()
                    .anyMatch(key -> isWritten(
                            partition.turn().lockOf(Id.none().bits(), key.key.toArray(RowAccess.BYTE))));
        }

        private Stream<Target> in(int domain, int partition, int partitions) {
            return keys.stream()
                    .filter(key -> (key.hash & (partitions - 1)) == partition && homes.mayHave(domain, key.shardHash));
        }
    }

    record ToIds(List<Long> ids) implements Route {

        @Override
        public boolean reaches(int domain) {
            return reaches(domain, 0, 1);
        }

        @Override
        public boolean reaches(int domain, int partition, int partitions) {
            return in(domain, partition, partitions).findAny().isPresent();
        }

        @Override
        public Lookup namedIn(int domain, int partition, int partitions) {
            return new IdLookup(in(domain, partition, partitions).toList());
        }

        @Override
        public int named() {
            return ids.size();
        }

        @Override
        public boolean meetsWriter(Partition partition) {
            return ids.stream().anyMatch(id -> isWritten(partition.turn().lockOf(id, null)));
        }

        private Stream<Long> in(int domain, int partition, int partitions) {
            return ids.stream().filter(id -> Id.domain(id) == domain && (Id.slot(id) & (partitions - 1)) == partition);
        }
    }
}
