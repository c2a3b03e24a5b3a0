package io.kay.bookings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IntList;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.bookings.protocol.Coordinator;
import io.kay.bookings.protocol.Participant;
import io.kay.bookings.protocol.Participant.Entry;
import io.kay.internal.guard.Invariants;

/**
 * The open holds in the state of one instance, for one handler call. The holds of a part lie next to each other.
 *
 * <p>Removing an entry from a long list would move, copy for a rollback and commit all later ones. So it is overwritten in
 * place, and closed entries are removed together once they are the majority. For the same reason they are found
 * by a hash table with linear probing, and not by a sorted map. Closed entries keep their slots until they are removed.
 * Tables are stored, so the hash never changes.
 */
final class OpenHolds {

    private static final Entry CLOSED = new Entry(Id.none(), 0, 0, 0, 0, Instant.EPOCH, (short) 0);
    private static final int FEW = 16;
    private static final int FREE = -1;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
    private static final char LAST_OF_ONE_BYTE = 0xFF;
    private static final String WIDE_SPACE = "\u2003";

    private final Participant instance;
    private final RecordList<Entry> entries;
    private final TextList texts;
    private final IntList table;

    OpenHolds(Participant instance) {
        this.instance = instance;
        this.entries = instance.kayHolds();
        this.texts = instance.kayHoldTexts();
        this.table = instance.kayHoldIndex();
    }

    Id<Participant> id() {
        return new Id<>(((Actor<?>) instance).id().bits());
    }

    void add(Id<Coordinator> booking, int part, int attempt, Hold hold, Instant overdue) {
        entries.add(new Entry(booking, part, attempt, hold.item(), hold.amount(), overdue,
                (short) hold.request().length()));
        texts.add(hold.request() + " " + hold.owner());
        instance.kayOpenHolds(instance.kayOpenHolds() + 1);
        if (table.size() < 2 * entries.size()) {
            rebuildTable();
        } else {
            enter(entries.size() - 1);
        }
    }

    /** The index of the first hold of a part, or -1. */
    int first(Id<Coordinator> booking, int part) {
        if (table.isEmpty()) {
            for (int index = 0; index < entries.size(); index++) {
                if (isOf(index, booking, part)) {
                    return index;
                }
            }
            return -1;
        }
        int slot = home(booking, part);
        while (table.get(slot) != FREE && !isOf(table.get(slot), booking, part)) {
            slot = next(slot);
        }
        return table.get(slot);
    }

    private int home(Id<Coordinator> booking, int part) {
        return (int) (((booking.bits() + part) * GOLDEN_RATIO) >>> Integer.SIZE) & (table.size() - 1);
    }

    private int next(int slot) {
        return (slot + 1) & (table.size() - 1);
    }

    private void enter(int index) {
        Entry entry = entries.get(index);
        if (isOpen(entry) && (index == 0 || !isOf(index - 1, entry.booking(), entry.part()))) {
            int slot = home(entry.booking(), entry.part());
            while (table.get(slot) != FREE) {
                slot = next(slot);
            }
            table.set(slot, index);
        }
    }

    private void rebuildTable() {
        table.clear();
        if (entries.size() > FEW) {
            for (int slots = Integer.highestOneBit(4 * entries.size()); slots > 0; slots--) {
                table.add(FREE);
            }
            for (int index = 0; index < entries.size(); index++) {
                enter(index);
            }
        }
    }

    boolean isOf(int index, Id<Coordinator> booking, int part) {
        if (index >= entries.size()) {
            return false;
        }
        Entry entry = entries.get(index);
        return entry.booking().bits() == booking.bits() && entry.part() == part;
    }

    int attempt(int index) {
        return entries.get(index).attempt();
    }

    /** Closes a hold and returns it. Indexes stay valid until {@link #forget}. */
    Hold close(int index) {
        assert isOpen(entries.get(index)) : Invariants.broken("a hold is confirmed or released once");
        Hold hold = hold(entries.get(index), texts.get(index));
        entries.set(index, CLOSED);
        instance.kayOpenHolds(instance.kayOpenHolds() - 1);
        return hold;
    }

    /** Erases the texts of the holds that were just closed, which lie from one index to before another. */
    void forget(int from, int to) {
        if (entries.size() > 2 * instance.kayOpenHolds()) {
            compact();
        } else {
            for (int index = from; index < to; index++) {
                texts.set(index, blank(texts.get(index)));
            }
        }
    }

    /** Spaces that take as many bytes as a text, so that nothing moves. */
    private static String blank(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_OF_ONE_BYTE) {
                return WIDE_SPACE.repeat(text.length());
            }
        }
        return " ".repeat(text.length());
    }

    private void compact() {
        int open = instance.kayOpenHolds();
        List<Entry> keptEntries = new ArrayList<>(open);
        List<String> keptTexts = new ArrayList<>(open);
        for (int i = 0; keptEntries.size() < open; i++) {
            Entry entry = entries.get(i);
            if (isOpen(entry)) {
                keptEntries.add(entry);
                keptTexts.add(texts.get(i));
            }
        }
        entries.clear();
        texts.clear();
        keptEntries.forEach(entries::add);
        keptTexts.forEach(texts::add);
        rebuildTable();
    }

    static boolean isOpen(Entry entry) {
        return !entry.booking().isNone();
    }

    List<Hold> toList() {
        List<Hold> holds = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (isOpen(entry)) {
                holds.add(hold(entry, texts.get(i)));
            }
        }
        return List.copyOf(holds);
    }

    private Hold hold(Entry entry, String text) {
        return new Hold(id(), entry.item(), entry.amount(), text.substring(entry.requestLength() + 1),
                text.substring(0, entry.requestLength()));
    }
}
