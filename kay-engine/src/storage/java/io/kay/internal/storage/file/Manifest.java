package io.kay.internal.storage.file;

import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.StoreImage;
import io.kay.internal.row.StateLayout;

/**
 * Describes a snapshot. Lists are in the order in which they were written.
 *
 * @param name of the snapshot
 * @param system name of the system
 * @param domain number of the system in ids
 * @param time when the snapshot was taken
 * @param order byte order of numbers
 * @param instances number of live instances
 * @param messages number of unread messages
 * @param types the actor types
 * @param traits the traits, which also have numbers in ids
 * @param retired types and traits that no longer exist; their numbers must never be reused
 * @param messageTypes the message classes that may occur in the snapshot
 * @param stores the instances of each partition
 * @param sections other contents of the common file
 * @param bytes total size of all files except the manifest
 * @param thin what it leaves to the commit log; null if it has all state itself
 */
public record Manifest(String name, String system, int domain, Instant time, ByteOrder order, long instances,
        long messages, List<Type> types, List<Numbered> traits, List<Numbered> retired, List<MessageEntry> messageTypes,
        List<Store> stores, List<Section> sections, long bytes, @Nullable Thin thin) {

    /**
     * Describes a <em>thin</em> snapshot, which is quick to write however large the state is. It keeps the instances as
     * an earlier snapshot has saved them, and its log begins with the commits that have changed them since. All else,
     * such as messages and timers, is as of its own cut.
     *
     * @param commonBytes size of the earlier snapshot's common file; offsets from there on lie in a second file
     * @param commits the number of commits at the beginning of the log that were made before the cut
     * @param stores the {@linkplain Store#key keys} of the kept stores. Only their sections count in those commits
     */
    public record Thin(long commonBytes, long commits, Set<Integer> stores) {}

    /** The offset behind all sections and all chunks that have no file of their own. */
    long endOfCommon() {
        LongStream ofParts = stores.stream()
                .flatMap(store -> store.image.parts().stream())
                .filter(part -> !part.isFull())
                .mapToLong(part -> Objects.requireNonNull(part.saved(), part.name()).offset() + part.used());
        return LongStream.concat(ofParts, sections.stream().mapToLong(one -> one.offset + one.length)).max().orElse(0);
    }

    /** The size of the common file. */
    public long commonBytes() {
        return thin == null ? endOfCommon() : thin.commonBytes;
    }

    /** The section that a domain of a cluster has from format 2 on. */
    public static final String FORWARDING = "forwarding";

    /** The section that every snapshot has from format 3 on. */
    public static final String CLOCK = "clock";

    /** Whether it has format 1, which has neither of these sections. */
    public boolean hasFirstFormat() {
        return !has(CLOCK) && !has(FORWARDING);
    }

    private boolean has(String section) {
        return sections.stream().anyMatch(found -> found.name().equals(section));
    }

    /**
     * An actor type: its number in ids, its name, its number of partitions, and its first slot that was never used.
     *
     * @param number its number in ids and messages
     * @param name its name
     * @param partitions number of partitions
     * @param freshSlot the first slot that was never used
     * @param layout the layout of its rows
     */
    public record Type(int number, String name, int partitions, int freshSlot, StateLayout layout) {}

    /**
     * Something that has a number in ids.
     *
     * @param number its number in ids and messages
     * @param name its name
     */
    public record Numbered(int number, String name) {}

    /**
     * A message class: its tag in this snapshot, its name, and its components.
     *
     * @param tag its number in blocks
     * @param className name of its class
     * @param schema its components and their types
     */
    public record MessageEntry(short tag, String className, String schema) {}

    /**
     * The instances of a partition.
     *
     * @param type number of the actor type
     * @param partition number of the partition
     * @param image where its rows are
     */
    public record Store(int type, int partition, StoreImage image) {

        /** Names its sections in commits. */
        public int key() {
            return io.kay.internal.commit.Section.key(type, partition);
        }
    }

    /**
     * A section of the common file.
     *
     * @param name its name
     * @param offset offset in the file, in bytes
     * @param length length in bytes
     * @param crc checksum of these bytes
     */
    public record Section(String name, long offset, long length, int crc) {}

    /** Copies the lists. */
    public Manifest {
        types = List.copyOf(types);
        traits = List.copyOf(traits);
        retired = List.copyOf(retired);
        messageTypes = List.copyOf(messageTypes);
        stores = List.copyOf(stores);
        sections = List.copyOf(sections);
    }
}
