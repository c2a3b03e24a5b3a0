package io.kay.jdbc;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What the {@link Odometer}s have answered to any process of a test. All these processes map one file into their memory. So
 * "answered before" needs neither a clock nor a message, and it holds across a freeze or a kill. Any thread.
 *
 * <p>Each access is volatile. Its partners are the accesses of all processes to the same number.
 */
final class Logbook {

    /** The odometers with lower numbers are used again and again. Each of the others is advanced only once. */
    static final int REGULARS = 12;

    private static final VarHandle LONGS = ValueLayout.JAVA_LONG.arrayElementVarHandle();
    private static final int NEWEST = REGULARS;
    private static final int DRAWN = NEWEST + 1;
    private static final int COUNTS = DRAWN + 1;

    private final Path folder;
    private final MemorySegment numbers;

    /** The kinds of calls, which are counted once they are answered. */
    enum Call {
        READ, QUERY, READING_TRANSACTION, WRITE, WRITING_TRANSACTION, FIRST_USE
    }

    Logbook(Path folder) throws IOException {
        this.folder = folder;
        try (FileChannel file = FileChannel.open(folder.resolve("logbook"), CREATE, READ, WRITE)) {
            numbers = file.map(FileChannel.MapMode.READ_WRITE, 0, (long) Long.BYTES * (COUNTS + Call.values().length),
                    Arena.ofAuto());
        }
    }

    /** The highest value that one of the regular odometers has answered. */
    long miles(int odometer) {
        return get(odometer);
    }

    void noteMiles(int odometer, long miles) {
        raise(odometer, miles);
    }

    /** The number of an odometer that nobody has used yet. */
    int drawNumber() {
        return REGULARS + (int) increment(DRAWN);
    }

    /** The highest of the drawn numbers whose odometer has answered, or 0. */
    int newest() {
        return (int) get(NEWEST);
    }

    void noteNewest(int odometer) {
        raise(NEWEST, odometer);
    }

    void count(Call call) {
        var _ = increment(COUNTS + call.ordinal());
    }

    long answered(Call call) {
        return get(COUNTS + call.ordinal());
    }

    Map<Call, Long> answered() {
        Map<Call, Long> counts = new EnumMap<>(Call.class);
        for (Call call : Call.values()) {
            counts.put(call, answered(call));
        }
        return counts;
    }

    /** Notes something that must never happen. */
    void noteViolation(String text) {
        append("violations", text);
    }

    List<String> violations() {
        return lines("violations");
    }

    /** Notes a call without an answer, which a fault may cause. */
    void noteFailure(String text) {
        append("failures", text);
    }

    List<String> failures() {
        return lines("failures");
    }

    private long get(long index) {
        return (long) LONGS.getVolatile(numbers, 0L, index);
    }

    private long increment(long index) {
        return (long) LONGS.getAndAdd(numbers, 0L, index, 1L);
    }

    private void raise(long index, long value) {
        long seen = get(index);
        while (seen < value && !LONGS.compareAndSet(numbers, 0L, index, seen, value)) {
            seen = get(index);
        }
    }

    private void append(String file, String text) {
        try {
            Files.writeString(folder.resolve(file), text.replace('\n', ' ') + "\n", CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> lines(String file) {
        try {
            return Files.exists(folder.resolve(file)) ? Files.readAllLines(folder.resolve(file)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
