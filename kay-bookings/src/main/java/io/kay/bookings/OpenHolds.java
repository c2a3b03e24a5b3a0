package io.kay.bookings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.kay.Actor;
import io.kay.Id;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.bookings.protocol.Coordinator;
import io.kay.bookings.protocol.Participant;
import io.kay.bookings.protocol.Participant.Entry;

/**
 * The open holds in the state of one instance, for one handler call. The holds of a part lie next to each other.
 *
 * <p>Removing an entry from a long list would move, copy for a rollback and commit all later ones. So it is overwritten in
 * place, and closed entries are removed together once they are the majority.
 */
final class OpenHolds {

    private static final Entry CLOSED = new Entry(Id.none(), 0, 0, 0, Instant.EPOCH, (short) 0);
    private static final char LAST_OF_ONE_BYTE = 0xFF;
    private static final String WIDE_SPACE = "\u2003";

    private final Participant instance;
    private final RecordList<Entry> entries;
    private final TextList texts;

    OpenHolds(Participant instance) {
        this.instance = instance;
        this.entries = instance.kayHolds();
        this.texts = instance.kayHoldTexts();
    }

    Id<Participant> id() {
        return new Id<>(((Actor<?>) instance).id().bits());
    }

    void add(Id<Coordinator> booking, int part, Hold hold, Instant overdue) {
        entries.add(new Entry(booking, part, hold.item(), hold.amount(), overdue, (short) hold.request().length()));
        texts.add(hold.request() + " " + hold.owner());
        instance.kayOpenHolds(instance.kayOpenHolds() + 1);
    }

    /** The index of the first hold of a part, or -1. It searches from the end, as most holds are open only briefly. */
    int first(Id<Coordinator> booking, int part) {
        int index = entries.size() - 1;
        while (index >= 0 && !isOf(index, booking, part)) {
            index--;
        }
        while (index > 0 && isOf(index - 1, booking, part)) {
            index--;
        }
        return index;
    }

    boolean isOf(int index, Id<Coordinator> booking, int part) {
        if (index >= entries.size()) {
            return false;
        }
        Entry entry = entries.get(index);
        return entry.booking().bits() == booking.bits() && entry.part() == part;
    }

    /** Closes a hold and returns it. Indexes stay valid until {@link #compact}. */
    Hold close(int index) {
        String text = texts.get(index);
        Hold hold = hold(entries.get(index), text);
        entries.set(index, CLOSED);
        texts.set(index, blank(text));
        instance.kayOpenHolds(instance.kayOpenHolds() - 1);
        return hold;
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

    void compact() {
        int open = instance.kayOpenHolds();
        if (entries.size() <= 2 * open) {
            return;
        }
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
