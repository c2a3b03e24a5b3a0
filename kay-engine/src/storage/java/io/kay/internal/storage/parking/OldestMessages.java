package io.kay.internal.storage.parking;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

import io.kay.InspectionException;
import io.kay.parking.ParkedMessage;

/** The oldest of the messages that the domains report for one list, in a limited part of the heap. Any thread. */
final class OldestMessages {

    private static final int MAX_MIB = 64;

    private final int limit;

    // Guarded by this
    private final TreeSet<ListedMessage> oldest =
            new TreeSet<>(Comparator.comparingLong(ListedMessage::number).thenComparing(ListedMessage::id));
    private long bytes;

    OldestMessages(int limit) {
        this.limit = limit;
    }

    /** @throws InspectionException if those that it has to keep are too large */
    synchronized void addAll(List<ListedMessage> found) {
        for (ListedMessage message : found) {
            if (oldest.add(message)) {
                bytes += message.bytes();
            }
            if (oldest.size() > limit) {
                bytes -= oldest.removeLast().bytes();
            }
        }
        if (bytes > (long) MAX_MIB << 20) {
            throw new InspectionException("A list of up to " + limit + " parked messages would take more than "
                    + MAX_MIB + " MiB of heap. Use a smaller limit, or a filter");
        }
    }

    synchronized List<ParkedMessage> toList() {
        return List.copyOf(oldest);
    }
}
