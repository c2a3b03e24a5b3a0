package io.kay.internal.link.endpoint;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Stamp;

/**
 * The stamps of the forwarded messages that one stream has delivered since its sender's last snapshot, at a bit each. The
 * highest number would not do, as partitions forward in any order. One thread at a time.
 */
public final class SeenStamps {

    private static final int RANGE_BITS = 4096;

    /**
     * Stamps with neighbouring numbers.
     *
     * @param first the number for which bit 0 stands
     */
    public record Range(long first, long run) {

        private static Range of(Stamp stamp) {
            return new Range(stamp.number() - bit(stamp), stamp.run());
        }
    }

    private final TreeMap<Range, BitSet> seen =
            new TreeMap<>(Comparator.comparingLong(Range::first).thenComparingLong(Range::run));

    /** Those that no commit contains yet. */
    private final List<Stamp> added = new ArrayList<>();
    private Consumer<Stamp> onAdd = _ -> {};

    SeenStamps() {}

    /** Stamps of which the new ones are listed for {@link #takeAdded}. */
    static SeenStamps listingNew() {
        SeenStamps stamps = new SeenStamps();
        stamps.onAdd = stamps.added::add;
        return stamps;
    }

    private static int bit(Stamp stamp) {
        return Math.floorMod(stamp.number(), RANGE_BITS);
    }

    /** Whether a message has a stamp that was delivered. */
    boolean contains(@Nullable Stamp stamp) {
        if (stamp == null) {
            return false;
        }
        BitSet bits = seen.get(Range.of(stamp));
        return bits != null && bits.get(bit(stamp));
    }

    /** The message with a stamp was delivered. */
    public void add(Stamp stamp) {
        while (!seen.isEmpty() && seen.firstKey().first + RANGE_BITS <= stamp.floor()) {
            seen.pollFirstEntry();
        }
        seen.computeIfAbsent(Range.of(stamp), _ -> new BitSet()).set(bit(stamp));
        onAdd.accept(stamp);
    }

    /** The stamps that were added since the last call, if they are listed. */
    public List<Stamp> takeAdded() {
        if (added.isEmpty()) {
            return List.of();
        }
        List<Stamp> taken = List.copyOf(added);
        added.clear();
        return taken;
    }

    /** A copy for a snapshot. */
    public Map<Range, byte[]> image() {
        Map<Range, byte[]> image = new LinkedHashMap<>();
        seen.forEach((range, bits) -> image.put(range, bits.toByteArray()));
        return image;
    }

    /** Restores one entry of an {@link #image}. */
    public void restore(Range range, byte[] bits) {
        seen.put(range, BitSet.valueOf(bits));
    }
}
