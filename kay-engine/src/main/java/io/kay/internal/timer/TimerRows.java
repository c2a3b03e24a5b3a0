package io.kay.internal.timer;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;
import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.DirtyWords;
import io.kay.internal.memory.TimerTableImage;
import io.kay.internal.memory.TrackingBudget;
import io.kay.internal.memory.Words;
import io.kay.internal.row.RowAccess;
import io.kay.message.Block;

/**
 * The bytes of timers, in memory and in snapshots: a row of four words for each, and a body.
 *
 * <pre>
 * row   0  when it is due; the complement of that until it is started; FREE if the timer has ended
 *       1  recipient
 *       2  number (56 bits), flags (6), Repeat (2)
 *       3  index of the body (32 bits), tag of the message (16), its length or LONG (16)
 * body     length        if LONG
 *          interval      if it repeats or is named
 *          lag           if it catches up: by how much its next firing was postponed
 *          downtime      if it catches up and is named: wall clock minus uptime when it fired last
 *          name          if it is named: hash (32 bits) and length (32), then the bytes
 *          message
 * </pre>
 *
 * <p>One thread at a time.
 */
final class TimerRows {

    static final long FREE = SystemTime.NEVER;
    private static final int WORDS = 4;
    /** So many rows are searched in one loop. */
    static final int GROUP = Words.GROUP / WORDS;

    private static final int TO = 1;
    private static final int NUMBER = 2;
    private static final int BODY = 3;
    private static final int REPEAT = 3;
    private static final int NAMED = 4;
    private static final int ENDING = 8;
    private static final int LONG = 0xFFFF;

    private final Words rows;
    private final Words bodies;
    private int count;
    private int bodyEnd;
    /** Null unless changes are tracked. */
    private @Nullable DirtyWords dirty;

    TimerRows(ChunkStorage storage) {
        rows = new Words(storage);
        bodies = new Words(storage);
    }

    /** Number of rows, including free ones. */
    int count() {
        return count;
    }

    /** Words taken by rows and bodies, including free ones. */
    long words() {
        return (long) count * WORDS + bodyEnd;
    }

    long bytes() {
        return rows.bytes() + bodies.bytes();
    }

    /** Makes room for {@link #append}. */
    void reserve(TimerSpec spec) {
        int name = spec.name() == null ? 0 : 1 + Words.forBytes(TimerNames.MAX_BYTES);
        int fields = fields(flags(spec)) + (spec.payload().length >= LONG ? 1 : 0);
        rows.ensure((count + 1L) * WORDS);
        bodies.ensure((long) bodyEnd + fields + name + Words.forBytes(spec.payload().length));
    }

    private static int flags(TimerSpec spec) {
        return spec.repeat().code | (spec.name() == null ? 0 : NAMED);
    }

    /** How many of interval, lag and downtime a timer has. */
    private static int fields(int flags) {
        boolean named = (flags & NAMED) != 0;
        return switch (Repeat.ALL.get(flags & REPEAT)) {
            case ONCE -> named ? 1 : 0;
            case SKIPPING -> 1;
            case CATCHING_UP -> named ? 3 : 2;
        };
    }

    int append(TimerSpec spec, long number, long due) {
        int length = spec.payload().length;
        int flags = flags(spec);
        rows.set(count * WORDS, due);
        rows.set(count * WORDS + TO, spec.to());
        rows.set(count * WORDS + NUMBER, number << Byte.SIZE | flags);
        rows.set(count * WORDS + BODY,
                (long) bodyEnd << Integer.SIZE | (spec.tag() & 0xFFFFL) << Short.SIZE | Math.min(length, LONG));
        if (length >= LONG) {
            bodies.set(bodyEnd++, length);
        }
        for (int field = 0; field < fields(flags); field++) {
            bodies.set(bodyEnd++, field == 0 ? spec.interval() : 0);
        }
        if (spec.name() != null) {
            byte[] name = spec.name().getBytes(StandardCharsets.UTF_8);
            bodies.set(bodyEnd, TimerNames.hash(spec.name()) << Integer.SIZE | name.length);
            bodyEnd = bodies.setBytes(bodyEnd + 1, name);
        }
        bodyEnd = bodies.setBytes(bodyEnd, spec.payload());
        return count++;
    }

    long due(int row) {
        return rows.get(row * WORDS);
    }

    void due(int row, long due) {
        rows.set(row * WORDS, due);
    }

    /** When a timer is due, whether it is started or not. */
    long deadline(int row) {
        return Math.max(due(row), ~due(row));
    }

    boolean isFree(int row) {
        return due(row) == FREE;
    }

    /** The earliest time among the started timers of a group of rows. */
    long earliest(int group) {
        int first = group * GROUP;
        MemorySegment chunk = rows.chunk(first * WORDS);
        long offset = rows.offset(first * WORDS);
        long earliest = FREE;
        for (int i = 0; i < Math.min(GROUP, count - first); i++) {
            long due = chunk.get(RowAccess.LONG, offset + (long) i * WORDS * Long.BYTES);
            earliest = Math.min(earliest, due < 0 ? FREE : due);
        }
        return earliest;
    }

    /** A bit for each started timer of a group that is due by a time. */
    int dueInGroup(int group, long time) {
        int first = group * GROUP;
        MemorySegment chunk = rows.chunk(first * WORDS);
        long offset = rows.offset(first * WORDS);
        int bits = 0;
        for (int i = 0; i < Math.min(GROUP, count - first); i++) {
            long due = chunk.get(RowAccess.LONG, offset + (long) i * WORDS * Long.BYTES);
            bits |= (int) (~(due | (time - due)) >>> 63) << i;
        }
        return bits;
    }

    /** Reads a word from each cache line of a group. */
    long prefetchGroup(int group) {
        MemorySegment chunk = rows.chunk(group * Words.GROUP);
        long offset = rows.offset(group * Words.GROUP);
        long sum = 0;
        for (int word = 0; word < Words.GROUP; word += 2 * WORDS) {
            sum += chunk.get(RowAccess.LONG, offset + (long) word * Long.BYTES);
        }
        return sum;
    }

    long prefetchBody(int row) {
        int body = body(row);
        return body < bodyEnd ? bodies.get(body) : 0;
    }

    long to(int row) {
        return rows.get(row * WORDS + TO);
    }

    long number(int row) {
        return rows.get(row * WORDS + NUMBER) >>> Byte.SIZE;
    }

    private int flags(int row) {
        return (int) rows.get(row * WORDS + NUMBER) & 0xFF;
    }

    Repeat repeat(int row) {
        return Repeat.ALL.get(flags(row) & REPEAT);
    }

    boolean isNamed(int row) {
        return (flags(row) & NAMED) != 0;
    }

    /** Whether users see the timer as ended, although it sends one last message. */
    boolean isEnding(int row) {
        return (flags(row) & ENDING) != 0;
    }

    void markEnding(int row) {
        rows.set(row * WORDS + NUMBER, rows.get(row * WORDS + NUMBER) | ENDING);
    }

    short tag(int row) {
        return (short) (rows.get(row * WORDS + BODY) >>> Short.SIZE);
    }

    int length(int row) {
        int length = (int) rows.get(row * WORDS + BODY) & LONG;
        return length == LONG ? (int) bodies.get(body(row)) : length;
    }

    private int body(int row) {
        return (int) (rows.get(row * WORDS + BODY) >>> Integer.SIZE);
    }

    private int fieldsAt(int row) {
        long word = rows.get(row * WORDS + BODY);
        return (int) (word >>> Integer.SIZE) + ((word & LONG) == LONG ? 1 : 0);
    }

    private int nameAt(int row) {
        return fieldsAt(row) + fields(flags(row));
    }

    private int messageAt(int row) {
        int at = nameAt(row);
        return isNamed(row) ? at + 1 + Words.forBytes((int) bodies.get(at)) : at;
    }

    private int bodyWords(int row) {
        return messageAt(row) - body(row) + Words.forBytes(length(row));
    }

    /** A field of the body; 0 if this kind of timer lacks it. */
    private long field(int row, int field) {
        return field < fields(flags(row)) ? bodies.get(fieldsAt(row) + field) : 0;
    }

    private void field(int row, int field, long value) {
        if (field < fields(flags(row))) {
            bodies.set(fieldsAt(row) + field, value);
        }
    }

    long interval(int row) {
        return field(row, 0);
    }

    long lag(int row) {
        return field(row, 1);
    }

    void lag(int row, long lag) {
        field(row, 1, lag);
    }

    long downtime(int row) {
        return field(row, 2);
    }

    void downtime(int row, long downtime) {
        field(row, 2, downtime);
    }

    int nameHash(int row) {
        return (int) (bodies.get(nameAt(row)) >>> Integer.SIZE);
    }

    String name(int row) {
        int at = nameAt(row);
        return new String(bodies.getBytes(at + 1, (int) bodies.get(at)), StandardCharsets.UTF_8);
    }

    TimerSpec spec(int row) {
        return new TimerSpec(isNamed(row) ? name(row) : null, repeat(row), interval(row), to(row), tag(row),
                bodies.getBytes(messageAt(row), length(row)));
    }

    /** Copies the message into a block, with up to seven bytes of padding. */
    void copyMessage(int row, int length, Block block, int offset) {
        int from = messageAt(row);
        for (int at = 0; at < length; at += Long.BYTES) {
            block.putLong(offset + at, bodies.get(from++));
        }
    }

    /** Clears the body of a timer that ends, as snapshots save free rows too. Returns the words that it took. */
    int clear(int row) {
        int words = bodyWords(row);
        bodies.fill(body(row), body(row) + words, 0);
        return WORDS + words;
    }

    /** Moves a timer down to a free row, or leaves it. Returns the end of its body. */
    int move(int from, int to, int body) {
        int words = bodyWords(from);
        if (from != to) {
            bodies.copy(body(from), body, words);
            bodies.fill(Math.max(body(from), body + words), body(from) + words, 0);
            rows.copy(from * WORDS, to * WORDS, BODY);
            rows.set(to * WORDS + BODY, (long) body << Integer.SIZE | (rows.get(from * WORDS + BODY) & 0xFFFFFFFFL));
            due(from, FREE);
        }
        return body + words;
    }

    /** Releases the free rows and bodies at the end. */
    void truncate(int rowCount, int bodyWords) {
        count = rowCount;
        bodyEnd = bodyWords;
        rows.trim(count * WORDS);
        bodies.trim(bodyEnd);
    }

    TimerTableImage image(String partition, int table, long lastNumber, ChunkSink sink) {
        String name = partition + "-" + table;
        return new TimerTableImage(table, count, lastNumber, rows.image("timers-" + name, count * WORDS, sink),
                bodies.image("bodies-" + name, bodyEnd, sink));
    }

    boolean saveNext() {
        return rows.saveNext() || bodies.saveNext();
    }

    /** Loads a snapshot's rows, only to be read. */
    void open(TimerTableImage image, ChunkLoader loader) {
        rows.restore(image.rows(), loader);
        bodies.restore(image.bodies(), loader);
        count = image.count();
    }

    /** Forgets all changes, and tracks them from here. */
    void track(TrackingBudget budget) {
        if (dirty == null) {
            DirtyWords words = new DirtyWords(budget);
            rows.track(words, 0);
            bodies.track(words, 1);
            dirty = words;
        }
        dirty.reset();
    }

    /** Writes the changes since the last cut, if any: last number (8), rows (4), words of bodies (4), pages. */
    void writeChanges(CommitOutput out, int key, long lastNumber) {
        DirtyWords words = Objects.requireNonNull(dirty);
        if (!words.isEmpty()) {
            out.section(Section.TIMERS, key);
            out.writeLong(lastNumber);
            out.writeInt(count);
            out.writeInt(bodyEnd);
            words.write(out);
        }
        words.clear();
    }

    /** Applies what {@link #writeChanges} wrote, and returns its last number. */
    long apply(ByteBuffer section) {
        long lastNumber = section.getLong();
        count = section.getInt();
        bodyEnd = section.getInt();
        rows.restoreCount(count * WORDS);
        bodies.restoreCount(bodyEnd);
        Words.apply(section, rows, bodies);
        return lastNumber;
    }
}
