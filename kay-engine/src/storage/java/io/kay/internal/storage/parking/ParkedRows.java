package io.kay.internal.storage.parking;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.Registry;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/**
 * The state of the instances of {@link Parked}. What may hold users' values is in hidden fields, so that only
 * {@link io.kay.parking.ParkedMessages} shows it. Owner only.
 */
final class ParkedRows {

    static final int NEXT_RETRY = 16;

    /** When the message failed first, in microseconds since 1970. No two have the same, so it also names the message. */
    private static final int NUMBER = 8;
    private static final int DIGEST = 24;
    private static final int TYPE = 32;
    private static final int MESSAGE = 40;
    private static final int LETTER = 48;
    private static final int EVIDENCE = 56;
    private static final int STACK_TRACE = 64;
    private static final int ATTEMPTS = 72;
    private static final int AUTOMATIC = 76;

    static final StateLayout LAYOUT = new StateLayout(List.of(StateField.of("number", FieldKind.LONG, NUMBER),
            StateField.of("nextRetry", FieldKind.ALARM, NEXT_RETRY), StateField.of("#digest", FieldKind.LONG, DIGEST),
            StateField.of("type", FieldKind.STRING, TYPE), StateField.of("message", FieldKind.STRING, MESSAGE),
            StateField.of("#letter", FieldKind.BYTES, LETTER), StateField.of("#evidence", FieldKind.BYTES, EVIDENCE),
            StateField.of("#stackTrace", FieldKind.BYTES, STACK_TRACE),
            StateField.of("attempts", FieldKind.INT, ATTEMPTS),
            StateField.of("automatic", FieldKind.BOOLEAN, AUTOMATIC)), 80);

    private final InstanceStore store;
    private final Tails tails;
    private final Registry registry;
    private final Occupancy occupancy;
    private final StackTraces traces;
    private final Map<Long, Sharers> byDigest = new HashMap<>();
    /** So that an operator who goes through the messages one by one does not search all of them each time. */
    private final Map<Long, Long> idsByNumber = new HashMap<>();
    private long newest;

    /** The instances with one stack trace. */
    private static final class Sharers {
        int count;
        /** The id of the one that stores it, 0 if none does. */
        long keeper;
    }

    ParkedRows(InstanceStore store, Registry registry, Occupancy occupancy, StackTraces traces) {
        this.store = store;
        this.tails = store.tails();
        this.registry = registry;
        this.occupancy = occupancy;
        this.traces = traces;
    }

    int count() {
        return store.count();
    }

    long id(int row) {
        return store.id(row);
    }

    int find(long id) {
        return store.find(id);
    }

    /** The ids of those messages that exist, oldest first. */
    List<Long> idsOf(long[] numbers) {
        return Arrays.stream(numbers).sorted().distinct().mapToObj(idsByNumber::get).filter(Objects::nonNull).toList();
    }

    /** The highest number that a message has had. */
    long newest() {
        return newest;
    }

    long number(int row) {
        return word(row, NUMBER);
    }

    long nextRetry(int row) {
        return word(row, NEXT_RETRY);
    }

    long digest(int row) {
        return word(row, DIGEST);
    }

    private long word(int row, int offset) {
        return store.chunk(row).get(RowAccess.LONG, store.offset(row) + offset);
    }

    int attempts(int row) {
        return store.chunk(row).get(RowAccess.INT, store.offset(row) + ATTEMPTS);
    }

    boolean isAutomatic(int row) {
        return RowAccess.getBoolean(store.chunk(row), store.offset(row) + AUTOMATIC);
    }

    /** In a handler of the row. */
    void endAutomaticRetries(int row) {
        store.chunk(row).set(RowAccess.BYTE, store.offset(row) + AUTOMATIC, (byte) 0);
        store.chunk(row).set(RowAccess.LONG, store.offset(row) + NEXT_RETRY, RowAlarm.UNSET);
    }

    byte[] letterBytes(int row) {
        return bytes(row, LETTER);
    }

    Letter letter(int row) {
        return Letter.read(letterBytes(row), registry.messages());
    }

    byte[] evidence(int row) {
        return bytes(row, EVIDENCE);
    }

    byte[] stackTrace(long digest) {
        Sharers sharers = byDigest.get(digest);
        return sharers == null || sharers.keeper == 0 ? StackTraces.NONE : bytes(find(sharers.keeper), STACK_TRACE);
    }

    private byte[] bytes(int row, int offset) {
        return tails.getBytes(store.chunk(row), store.offset(row), offset);
    }

    private void bytes(int row, int offset, byte[] value) {
        tails.setBytes(store.chunk(row), store.offset(row), offset, value);
    }

    /** Fills the row of a birth. */
    void fill(int row, long number, Letter letter, ParkedBirth birth) {
        MemorySegment chunk = store.chunk(row);
        long at = store.offset(row);
        chunk.set(RowAccess.LONG, at + NUMBER, number);
        chunk.set(RowAccess.LONG, at + DIGEST, birth.digest());
        chunk.set(RowAccess.INT, at + ATTEMPTS, birth.attempts());
        chunk.set(RowAccess.BYTE, at + AUTOMATIC, (byte) (birth.automatic() ? 1 : 0));
        bytes(row, EVIDENCE, birth.evidence());
        if (stackTrace(birth.digest()).length == 0) {
            bytes(row, STACK_TRACE,
                    birth.stackTrace().length > 0 ? birth.stackTrace() : traces.unlessStored(birth.digest()));
        }
        write(row, letter);
        include(row);
    }

    /** The letter comes last: a row without one belongs to a birth that found no memory, and is not parked yet. */
    private void write(int row, Letter letter) {
        tails.setString(store.chunk(row), store.offset(row), TYPE, letter.recipientType(registry).name());
        tails.setString(store.chunk(row), store.offset(row), MESSAGE, letter.messageClass());
        bytes(row, LETTER, letter.bytes());
    }

    /** Whether a row has its message. */
    boolean isFilled(int row) {
        return tails.count(store.chunk(row), store.offset(row), LAYOUT.at(LETTER)) > 0;
    }

    private void include(int row) {
        newest = Math.max(newest, number(row));
        idsByNumber.put(number(row), id(row));
        Sharers sharers = byDigest.computeIfAbsent(digest(row), _ -> new Sharers());
        sharers.count++;
        if (bytes(row, STACK_TRACE).length > 0) {
            sharers.keeper = id(row);
            traces.stored(digest(row));
        }
    }

    /**
     * Converts and counts the rows of an earlier process.
     *
     * @param conversion gives null for a letter that is discarded
     */
    void restore(Function<byte[], @Nullable Letter> conversion) {
        IntStream.range(0, count()).filter(this::isFilled).forEach(this::include);
        for (int row = count() - 1; row >= 0; row--) {
            if (!isFilled(row)) {
                continue;
            }
            byte[] stored = letterBytes(row);
            Letter letter = conversion.apply(stored);
            if (letter == null) {
                handOnStackTrace(row);
                delete(row);
                continue;
            }
            byte[] converted = letter.bytes();
            if (!Arrays.equals(stored, converted)
                    || !letter.messageClass().equals(tails.getString(store.chunk(row), store.offset(row), MESSAGE))) {
                change(row, letter);
            }
            var _ = occupancy.add(letter.recipientType(registry), converted.length + evidence(row).length);
        }
    }

    private void change(int row, Letter letter) {
        beginChange(row);
        write(row, letter);
        tails.leave();
    }

    private void beginChange(int row) {
        store.settle();
        store.touch(row);
        tails.enter();
    }

    /** Does the part of a removal that may need memory. */
    void handOnStackTrace(int row) {
        Sharers sharers = Objects.requireNonNull(byDigest.get(digest(row)));
        if (sharers.keeper != id(row) || sharers.count == 1) {
            return;
        }
        int heir = count() / 2; // the rows at both ends are the next to be retried
        while (heir == row || digest(heir) != digest(row) || !isFilled(heir)) {
            heir = (heir + 1) % count();
        }
        byte[] trace = bytes(row, STACK_TRACE);
        beginChange(heir);
        bytes(heir, STACK_TRACE, trace);
        beginChange(row);
        bytes(row, STACK_TRACE, StackTraces.NONE);
        tails.leave();
        sharers.keeper = id(heir);
    }

    /** Stops counting a row that has {@linkplain #handOnStackTrace handed its stack trace on}, and is about to die. */
    void exclude(int row, Letter letter) {
        occupancy.remove(letter.recipientType(registry), letterBytes(row).length + evidence(row).length);
        leaveSharers(row);
    }

    private void leaveSharers(int row) {
        idsByNumber.remove(number(row), id(row));
        if (--Objects.requireNonNull(byDigest.get(digest(row))).count == 0) {
            byDigest.remove(digest(row));
            traces.removed(digest(row));
        }
    }

    private void delete(int row) {
        leaveSharers(row);
        remove(row);
    }

    /** Erases a row that is {@linkplain #exclude excluded}. */
    void remove(int row) {
        store.settle();
        store.remove(row);
    }
}
