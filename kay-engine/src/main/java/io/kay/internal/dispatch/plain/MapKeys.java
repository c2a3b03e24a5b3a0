package io.kay.internal.dispatch.plain;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.UUID;

import io.kay.internal.row.StoredCollection;

/**
 * The keys of a stored map in their natural order, read as the loop reaches them. Keys that are stored as texts lie in
 * the order of those texts. Where the beginning of a text decides the natural order too, as for times, only each run of
 * keys with one beginning is sorted. All other such keys are one run.
 */
final class MapKeys<K> implements Iterator<K> {

    private static final int EACH_ALONE = -1;
    private static final int ONE_RUN = 0;

    private final MapView<K, ?> map;
    private final List<K> run = new ArrayList<>();
    private int inRun;
    /** The index of the first key that is in no run yet, and how many such keys there are. */
    private int next;
    private int left;
    /** How many chars the texts of a run have in common. */
    private int beginning = EACH_ALONE;

    MapKeys(MapView<K, ?> map) {
        this.map = map;
        StoredCollection stored = Objects.requireNonNull(map.collection());
        left = map.size();
        if (left > 0 && stored.keyAt(0) instanceof String text) {
            K first = map.key(text);
            beginning = switch (first) {
                case String _,Character _,LocalTime _ -> EACH_ALONE;
                case UUID _ -> "01234567-0123-0123".length();
                // A year with a sign is out of order, and its text would be the first.
                case LocalDate _,LocalDateTime _ -> Character.isDigit(text.charAt(0)) ? EACH_ALONE : ONE_RUN;
                case Instant _ -> Character.isDigit(text.charAt(0)) ? "1970-01-01T00:00:00".length() : ONE_RUN;
                default -> first instanceof Comparable ? ONE_RUN : EACH_ALONE;
            };
            next = first instanceof UUID ? firstNegative(stored) : 0;
        }
    }

    /** UUIDs compare as signed numbers, so their loop begins in the middle and wraps around. */
    private int firstNegative(StoredCollection stored) {
        int low = 0;
        for (int high = left; low < high;) {
            int middle = (low + high) >>> 1;
            if (((String) stored.keyAt(middle)).charAt(0) < '8') {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    public boolean hasNext() {
        return inRun < run.size() || left > 0;
    }

    @Override
    public K next() {
        if (inRun < run.size()) {
            return run.get(inRun++);
        }
        if (left == 0) {
            throw new NoSuchElementException(map.field() + " has no more keys; ask hasNext() first");
        }
        int size = map.size();
        StoredCollection stored = (StoredCollection) Objects.requireNonNull(map.row());
        next = next == size ? 0 : next;
        Object first = take(stored);
        if (beginning == EACH_ALONE) {
            return map.key(first);
        }
        run.clear();
        run.add(map.key(first));
        while (left > 0 && next < size
                && ((String) stored.keyAt(next)).regionMatches(0, (String) first, 0, beginning)) {
            run.add(map.key(take(stored)));
        }
        if (run.stream().allMatch(Comparable.class::isInstance)) { // of the ids of zones, only offsets have an order
            run.sort(null);
        }
        inRun = 1;
        return run.getFirst();
    }

    private Object take(StoredCollection stored) {
        left--;
        return stored.keyAt(next++);
    }

    /** The map has lost the key that was returned last. */
    void removed() {
        next--;
    }
}
