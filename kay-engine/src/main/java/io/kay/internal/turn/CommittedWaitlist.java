package io.kay.internal.turn;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/**
 * What commits contain of the messages that wait for births. Each block of the waitlist is a queue, with an odd number
 * if its messages are essential. A birth takes messages out of the middle, so it has the rest of their block written
 * again. Owner only, or at a cut.
 */
final class CommittedWaitlist {

    private final Map<Room, Committed> committed = new HashMap<>();
    private final Set<Room> changed = new LinkedHashSet<>();
    private long numbers;
    private boolean tracking;

    /** A block, and the offsets of messages that no longer wait. Its bytes never change: a snapshot may retain it. */
    static final class Room {

        final Block block;
        final InboxReader lane;
        @Nullable BitSet gone;
        int waiting;

        Room(Block block, InboxReader lane) {
            this.block = block;
            this.lane = lane;
        }
    }

    /** A room at the last cut: the end of its block, how many messages had left, and the bytes of the others. */
    private record Committed(long queue, int end, int gone, long bytes) {}

    void changed(Room room) {
        if (tracking) {
            changed.add(room);
        }
    }

    /** Begins anew, as a snapshot has the messages. */
    void reset(List<Room> all) {
        tracking = true;
        committed.clear();
        changed.clear();
        all.forEach(room -> commit(room, null));
    }

    void commit(Edits edits) {
        changed.forEach(room -> commit(room, edits));
        changed.clear();
    }

    private void commit(Room room, @Nullable Edits edits) {
        Committed before = committed.remove(room);
        long queue = before == null ? 2 * numbers++ + InboxReader.queue(room.lane.essential) : before.queue;
        int gone = room.gone == null ? 0 : room.gone.cardinality();
        if (before != null && edits != null && (room.waiting == 0 || before.gone != gone)) {
            edits.clear(queue);
            before = null;
        }
        if (room.waiting > 0) {
            long bytes = before == null ? append(room, 0, queue, edits)
                    : before.bytes + append(room, before.end, queue, edits);
            committed.put(room, new Committed(queue, room.block.end(), gone, bytes));
        }
    }

    private static long append(Room room, int from, long queue, @Nullable Edits edits) {
        long bytes = 0;
        for (int at = from; at < room.block.end();) {
            int gone = room.gone == null ? -1 : room.gone.nextSetBit(at);
            int run = (gone < 0 ? room.block.end() : gone) - at;
            if (edits != null && run > 0) {
                edits.append(queue, run).write(room.block.bytes(), at, run);
            }
            bytes += run;
            at += run + (gone < 0 ? 0 : Envelope.length(room.block, gone));
        }
        return bytes;
    }

    /** The committed bytes of each queue of a lane, in the order of the rooms. */
    Map<Long, Long> extents(List<Room> all, boolean ofEssential) {
        Map<Long, Long> extents = new LinkedHashMap<>();
        for (Room room : all) {
            Committed known = committed.get(room);
            if (known != null && room.lane.essential == ofEssential) {
                extents.put(known.queue, known.bytes);
            }
        }
        return extents;
    }
}
