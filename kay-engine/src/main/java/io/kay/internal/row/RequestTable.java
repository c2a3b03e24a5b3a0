package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.internal.guard.Invariants;

/**
 * The requests that one instance remembers, in the tail of its hidden field: a log of entries under a chained hash table.
 * Entries are appended, so finding and adding take constant time, and undo saves a few bytes. {@link #compact} drops the
 * expired ones. A view for one moment; only for the owner of the row, who touches it before any change.
 *
 * <pre>
 * tail     | buckets: int | entries: int | salt: long | offset of each bucket's newest entry: int | entries |
 * entry    | next in the bucket: int | length: int | expiry: long | key: 2 longs | kind: byte | ...
 * REQUEST  key: the request id  | question: int | schema: int | content: long | ticket: int | outcome |
 * WAITER   key: a ticket        | the handle of an asker: 2 longs |
 * SETTLED  key: a ticket        | outcome |
 * FORM     key: its number      | as a request, with only the head of the outcome |
 * short    | next in the bucket: int | 1 bit set, length: 7 bits, form: 24 bits | expiry: long | request id: 2 longs |
 *          | lower half of the content: int | rest of the outcome |
 * </pre>
 *
 * <p>Most requests of an instance have the same class and the same kind of outcome. A form keeps these once for all its
 * short entries, and expires with the last of them. Both kinds exist since snapshot format 6.
 *
 * <p>A request that is answered later has a ticket instead of an outcome. A ticket has one or more waiters, or is settled.
 * An outcome that says only that the answer has not come may be {@linkplain #replace replaced}.
 */
public final class RequestTable {

    /** The name of the hidden field. */
    public static final String FIELD = "#requests";

    /** The name of the hidden alarm that calls for {@link #compact}. */
    public static final String ALARM = "#forget";

    /** In the place of an expiry if there is no entry, or all have expired. */
    public static final long NOTHING_LEFT = Long.MAX_VALUE;

    /** The ticket of a request that is not answered later. */
    public static final int NO_TICKET = -1;

    /** New questions are refused beyond it. */
    public static final int MAX_BYTES = Tails.MAX_BYTES / 4 * 3;

    /** No request is added beyond it. The rest of a tail is for the answers of those that are under way. */
    public static final int MAX_BYTES_OF_SENT = Tails.MAX_BYTES / 8 * 7;

    private static final int BUCKETS = 0;
    private static final int ENTRIES = 4;
    private static final int SALT = 8;
    private static final int HEADER = 16;

    private static final int NEXT = 0;
    private static final int LENGTH = 4;
    private static final int EXPIRY = 8;
    private static final int HIGH = 16;
    private static final int LOW = 24;
    private static final int KIND = 32;
    private static final int BODY = 33;
    private static final int SCHEMA = BODY + 4;
    private static final int CONTENT = BODY + 8;
    private static final int TICKET = BODY + 16;
    private static final int OUTCOME = BODY + 20;

    private static final byte REQUEST = 0;
    private static final byte WAITER = 1;
    private static final byte SETTLED = 2;
    private static final byte FORM = 3;
    private static final int SHORT_CONTENT = KIND;
    private static final int SHORT_OUTCOME = SHORT_CONTENT + Integer.BYTES;
    private static final int FORM_BITS = 24;
    private static final int FORM_MASK = (1 << FORM_BITS) - 1;
    private static final int MAX_SHORT_LENGTH = 127;
    /** The first bytes of an outcome, which say what kind of answer follows. */
    private static final int OUTCOME_HEAD = 9;
    /** A form saves nothing in a table with fewer entries. */
    private static final int FEW_ENTRIES = 3;
    /** From here on, copying a table and compacting the copy is faster than adding each entry. */
    private static final int MANY_ENTRIES = 16;

    /** Instead of the offset of an entry. */
    private static final int NONE = 0;

    private final Tails tails;
    private final MemorySegment chunk;
    private final long row;
    private final int field;
    private final long now;

    /**
     * What tells requests apart.
     *
     * @param high half of the request id
     * @param low its other half
     * @param question hash of the name of the message class
     * @param schema hash of its schema
     * @param content hash of the message
     */
    public record Request(long high, long low, int question, int schema, long content) {}

    /**
     * A request that was handled.
     *
     * @param outcome empty for a message; null while the answer has not come
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Known(Request request, long expiry, int ticket, byte @Nullable [] outcome) {}

    /** An asker that waits for the answer with a ticket. */
    public record Waiter(int ticket, Answer<?> asker, long expiry) {}

    /**
     * The table of an instance.
     *
     * @param field offset of the hidden field
     * @param now microseconds since 1970, like all times here; what has expired by then is not found
     */
    public RequestTable(Tails tails, MemorySegment chunk, long row, int field, long now) {
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.field = field;
        this.now = now;
    }

    /** Its size, with expired entries. */
    public int bytes() {
        return tails.size(chunk, row, field);
    }

    /** The number of entries, with expired ones. */
    public int entries() {
        return bytes() == 0 ? 0 : log().getInt(ENTRIES);
    }

    /** The request with the id of this one; null if there is none. */
    public @Nullable Known find(Request request) {
        int at = first(REQUEST, request.high, request.low);
        if (at == NONE) {
            return null;
        }
        Log log = log();
        int ticket = log.getInt(log.form(at) + TICKET);
        int outcome = ticket == NO_TICKET ? at : first(SETTLED, 0, ticket);
        return new Known(log.request(at), log.getLong(at + EXPIRY), ticket,
                outcome == NONE ? null : log.outcome(outcome));
    }

    /** Whether a request has this ticket. */
    public boolean hasTicket(int ticket) {
        return isAwaited(ticket) || first(SETTLED, 0, ticket) != NONE;
    }

    /** Whether a request has this ticket and no answer yet. */
    public boolean isAwaited(int ticket) {
        return first(WAITER, 0, ticket) != NONE;
    }

    /** Those who have got no answer by their expiry, and are not yet compacted away. Reads the whole table. */
    public List<Waiter> expiredWaiters() {
        List<Waiter> waiters = new ArrayList<>();
        int end = bytes();
        if (end > 0) {
            Log log = log();
            for (int at = log.start(); at < end; at += log.length(at)) {
                long expiry = log.getLong(at + EXPIRY);
                if (log.kind(at) == WAITER && expiry <= now && expiry != Long.MIN_VALUE) {
                    waiters.add(log.waiter(at));
                }
            }
        }
        return waiters;
    }

    /** Remembers a request. If it has a ticket, add a waiter first. */
    public void add(Request request, long expiry, int ticket, byte[] outcome) {
        int at = append(REQUEST, request.high, request.low, expiry, OUTCOME + outcome.length);
        log().setRequest(at, request, ticket, outcome);
    }

    /** Remembers a request without a ticket in a short entry. Returns false, and adds nothing, if none suits it. */
    public boolean addShort(Request request, long expiry, byte[] outcome) {
        byte[] head = Arrays.copyOf(outcome, Math.min(outcome.length, OUTCOME_HEAD));
        int length = SHORT_OUTCOME + outcome.length - head.length;
        if (length > MAX_SHORT_LENGTH || entries() < FEW_ENTRIES) {
            return false;
        }
        int number = (int) KeyFormat.mixed(31L * (31L * request.question + request.schema) + Arrays.hashCode(head))
                & FORM_MASK;
        Request shared = new Request(0, number, request.question, request.schema, 0);
        int form = log().formNumbered(number);
        if (form == NONE) {
            form = append(FORM, 0, number, expiry, OUTCOME + head.length);
            log().setRequest(form, shared, NO_TICKET, head);
        } else if (!log().request(form).equals(shared) || !Arrays.equals(log().outcome(form), head)) {
            return false; // another form has the same hash
        } else if (log().getLong(form + EXPIRY) < expiry) {
            tails.beforeWrite(chunk, row, field, 1, form + EXPIRY, Long.BYTES);
            log().setLong(form + EXPIRY, expiry);
        }
        int at = append(REQUEST, request.high, request.low, expiry, length);
        Log log = log();
        log.setInt(at + LENGTH, Integer.MIN_VALUE | (length << FORM_BITS) | number);
        log.setInt(at + SHORT_CONTENT, (int) request.content);
        log.setBytes(at + SHORT_OUTCOME, Arrays.copyOfRange(outcome, head.length, outcome.length));
        assert log.getLong(log.form(at) + EXPIRY) >= expiry : Invariants.broken("a form outlives its entries");
        return true;
    }

    /** Remembers an asker. */
    public void add(Waiter waiter) {
        int at = append(WAITER, 0, waiter.ticket, waiter.expiry, BODY + 2 * Long.BYTES);
        log().setLong(at + BODY, waiter.asker.high());
        log().setLong(at + BODY + Long.BYTES, waiter.asker.low());
    }

    /** Gives an {@linkplain #isAwaited awaited} ticket its outcome. Returns those who waited, the last one first. */
    public List<Waiter> settle(int ticket, byte[] outcome) {
        int newest = first(WAITER, 0, ticket);
        int settled = append(SETTLED, 0, ticket, log().getLong(newest + EXPIRY), BODY + outcome.length);
        Log log = log();
        log.setBytes(settled + BODY, outcome);
        List<Waiter> waiters = new ArrayList<>();
        for (int at = newest; at != NONE; at = matching(log.getInt(at + NEXT), WAITER, 0, ticket)) {
            waiters.add(log.waiter(at));
            tails.beforeWrite(chunk, row, field, 1, at + EXPIRY, Long.BYTES);
            log.setLong(at + EXPIRY, Long.MIN_VALUE);
        }
        return waiters;
    }

    /** The outcome of a ticket; null if it is not settled. */
    public byte @Nullable [] outcome(int ticket) {
        int at = first(SETTLED, 0, ticket);
        return at == NONE ? null : log().outcome(at);
    }

    /** Gives a settled ticket another outcome. */
    public void replace(int ticket, byte[] outcome) {
        int old = first(SETTLED, 0, ticket);
        int settled = append(SETTLED, 0, ticket, log().getLong(old + EXPIRY), BODY + outcome.length);
        log().setBytes(settled + BODY, outcome);
        tails.beforeWrite(chunk, row, field, 1, old + EXPIRY, Long.BYTES);
        log().setLong(old + EXPIRY, Long.MIN_VALUE);
    }

    /**
     * Adds the entries of a table in another store that have not expired. Each is a call of its own, so no undo data piles
     * up. The buckets grow on the way, as each short entry looks for its form at the end of a chain.
     */
    public void addAll(RequestTable other) {
        if (bytes() == 0 && other.entries() >= MANY_ENTRIES) {
            copy(other);
            return;
        }
        int compacted = 0;
        for (int from = other.nextLive(NONE); from != NONE; from = other.nextLive(from)) {
            Log source = other.log();
            tails.enter();
            if (isCrowded() && entries() > 2 * compacted) { // in a full memory, a compacted table may stay crowded
                var _ = compact();
                compacted = entries();
            }
            if (source.isShort(from)) {
                long expiry = source.getLong(from + EXPIRY);
                if (!addShort(source.request(from), expiry, source.outcome(from))) {
                    add(source.request(from), expiry, NO_TICKET, source.outcome(from));
                }
                continue;
            }
            int at = append(source.kind(from), source.getLong(from + HIGH), source.getLong(from + LOW),
                    source.getLong(from + EXPIRY), source.length(from));
            Log log = log();
            MemorySegment.copy(source.bytes, source.base + from + BODY, log.bytes, log.base + at + BODY,
                    source.length(from) - BODY);
        }
    }

    private void copy(RequestTable other) {
        tails.enter();
        tails.splice(chunk, row, field, 1, 0, 0, other.bytes());
        Log source = other.log();
        Log log = log();
        MemorySegment.copy(source.bytes, source.base, log.bytes, log.base, other.bytes());
        tails.enter();
        var _ = compact();
    }

    /** When the oldest entry that has not expired will, or {@link #NOTHING_LEFT}. */
    public long firstExpiry() {
        int at = nextLive(NONE);
        return at == NONE ? NOTHING_LEFT : log().getLong(at + EXPIRY);
    }

    /** When all entries will have expired, or {@link #NOTHING_LEFT}. Reads the whole table. */
    public long lastExpiry() {
        long last = now;
        for (int at = nextLive(NONE); at != NONE; at = nextLive(at)) {
            last = Math.max(last, log().getLong(at + EXPIRY));
        }
        return last == now ? NOTHING_LEFT : last;
    }

    /** Adds the requests that have not expired to counts by {@link Request#question}. Reads the whole table. */
    public void count(Map<Integer, Long> counts) {
        for (int at = nextLive(NONE); at != NONE; at = nextLive(at)) {
            if (log().kind(at) == REQUEST) {
                counts.merge(log().request(at).question, 1L, Long::sum);
            }
        }
    }

    /** The next entry that is neither expired nor a form, in the order in which they were added. Begins and ends with {@link #NONE}. */
    private int nextLive(int entry) {
        int end = bytes();
        if (end == 0) {
            return NONE;
        }
        Log log = log();
        int at = entry == NONE ? log.start() : entry + log.length(entry);
        while (at < end && (log.getLong(at + EXPIRY) <= now || log.kind(at) == FORM)) {
            at += log.length(at);
        }
        return at < end ? at : NONE;
    }

    private int first(byte kind, long high, long low) {
        return bytes() == 0 ? NONE : matching(log().getInt(log().bucket(kind, high, low)), kind, high, low);
    }

    private int matching(int from, byte kind, long high, long low) {
        Log log = log();
        int at = from;
        while (at != NONE && !(log.getLong(at + LOW) == low && log.getLong(at + HIGH) == high && log.kind(at) == kind
                && log.getLong(at + EXPIRY) > now)) {
            at = log.getInt(at + NEXT);
        }
        return at;
    }

    private int append(byte kind, long high, long low, long expiry, int length) {
        int before = bytes();
        int at = before == 0 ? HEADER + Integer.BYTES : before;
        tails.splice(chunk, row, field, 1, before, 0, at - before + length);
        Log log = log();
        if (before == 0) { // clients choose the ids, and must not choose their buckets
            log.setLong(SALT, KeyFormat.mixed(now ^ StateReader.id(chunk, row)));
            log.index(1, at);
        }
        log.setInt(at + LENGTH, length);
        log.setLong(at + EXPIRY, expiry);
        log.setLong(at + HIGH, high);
        log.setLong(at + LOW, low);
        log.bytes.set(RowAccess.BYTE, log.base + at + KIND, kind);
        tails.beforeWrite(chunk, row, field, 1, ENTRIES, Integer.BYTES);
        tails.beforeWrite(chunk, row, field, 1, log.bucket(kind, high, low), Integer.BYTES);
        log.link(at);
        assert log.isNewest(at) : Invariants.broken("a chain leads from the newest entry to older ones");
        return at;
    }

    /** Whether the chains have become long, so that it should be compacted. */
    public boolean isCrowded() {
        return bytes() > 0 && entries() > 2 * log().getInt(BUCKETS);
    }

    /**
     * Drops expired entries, and gives each of the others a bucket. Works in place and is not undone, so it must be the
     * first change of a call.
     *
     * @return when about a quarter of the rest will have expired; else {@link #NOTHING_LEFT}
     */
    public long compact() {
        int end = bytes();
        if (end == 0) {
            return NOTHING_LEFT;
        }
        Log log = log();
        int live = 0;
        int liveBytes = 0;
        long earliest = Long.MAX_VALUE;
        long latest = now;
        for (int at = log.start(); at < end; at += log.length(at)) {
            long expiry = log.getLong(at + EXPIRY);
            if (expiry > now) {
                live++;
                liveBytes += log.length(at);
                earliest = Math.min(earliest, expiry);
                latest = Math.max(latest, expiry);
            }
        }
        if (live == 0) {
            tails.rewrite(chunk, row, field, 0);
            return NOTHING_LEFT;
        }
        int buckets = live;
        try {
            tails.rewrite(chunk, row, field, Math.max(end, HEADER + buckets * Integer.BYTES + liveBytes));
        } catch (OutOfMemoryError _) { // in a full memory, requests must still be found and forgotten
            buckets = (end - HEADER - liveBytes) / Integer.BYTES;
            tails.rewrite(chunk, row, field, end);
        }
        int size = HEADER + buckets * Integer.BYTES + liveBytes;
        log = log();
        log.dropExpired(end, now);
        log.move(log.start(), size - liveBytes, liveBytes);
        log.index(buckets, size);
        assert log.getInt(ENTRIES) == live : Invariants.broken("a compacted table has all entries that are live");
        tails.rewrite(chunk, row, field, size);
        return earliest + (latest - earliest) / 4;
    }

    /** The content of a table in which a function has replaced each outcome that has not expired at a time. */
    public static byte[] converted(byte[] content, long now, Function<byte[], byte[]> conversion) {
        if (content.length == 0) {
            return content;
        }
        Log old = new Log(MemorySegment.ofArray(content), 0);
        byte[] result = content.clone();
        int end = old.start();
        for (int at = old.start(); at < content.length; at += old.length(at)) {
            byte[] entry = old.converted(at, old.getLong(at + EXPIRY) <= now ? Function.identity() : conversion);
            if (end + entry.length > result.length) {
                result = Arrays.copyOf(result, end + end / 2 + entry.length);
            }
            System.arraycopy(entry, 0, result, end, entry.length);
            end += entry.length;
        }
        new Log(MemorySegment.ofArray(result), 0).index(old.getInt(BUCKETS), end);
        return Arrays.copyOf(result, end);
    }

    /** Valid until the size of the tail changes. */
    private Log log() {
        int ref = tails.ref(chunk, row, field);
        return new Log(tails.chunk(ref), tails.offset(ref));
    }

    /** The bytes of a table that is not empty. */
    private record Log(MemorySegment bytes, long base) {

        /** The offset of the first entry. */
        int start() {
            return HEADER + getInt(BUCKETS) * Integer.BYTES;
        }

        boolean isShort(int entry) {
            return getInt(entry + LENGTH) < 0;
        }

        int length(int entry) {
            int word = getInt(entry + LENGTH);
            return word < 0 ? (word >>> FORM_BITS) & MAX_SHORT_LENGTH : word;
        }

        byte kind(int entry) {
            return isShort(entry) ? REQUEST : bytes.get(RowAccess.BYTE, base + entry + KIND);
        }

        /** The form of a short entry; for another entry, that one itself. */
        int form(int entry) {
            return isShort(entry) ? formNumbered(getInt(entry + LENGTH) & FORM_MASK) : entry;
        }

        /** Also finds a form that has expired, so a table never has two with one number. */
        int formNumbered(int number) {
            int at = getInt(bucket(FORM, 0, number));
            while (at != NONE && !(kind(at) == FORM && getLong(at + LOW) == number)) {
                at = getInt(at + NEXT);
            }
            return at;
        }

        Request request(int entry) {
            int form = form(entry);
            return new Request(getLong(entry + HIGH), getLong(entry + LOW), getInt(form + BODY), getInt(form + SCHEMA),
                    isShort(entry) ? getInt(entry + SHORT_CONTENT) : getLong(entry + CONTENT));
        }

        void setRequest(int entry, Request request, int ticket, byte[] outcome) {
            setInt(entry + BODY, request.question);
            setInt(entry + SCHEMA, request.schema);
            setLong(entry + CONTENT, request.content);
            setInt(entry + TICKET, ticket);
            setBytes(entry + OUTCOME, outcome);
        }

        byte[] outcome(int entry) {
            if (!isShort(entry)) {
                return rest(entry, kind(entry) == SETTLED ? BODY : OUTCOME);
            }
            byte[] head = outcome(form(entry));
            byte[] rest = rest(entry, SHORT_OUTCOME);
            byte[] outcome = Arrays.copyOf(head, head.length + rest.length);
            System.arraycopy(rest, 0, outcome, head.length, rest.length);
            return outcome;
        }

        private byte[] rest(int entry, int from) {
            byte[] rest = new byte[length(entry) - from];
            MemorySegment.copy(bytes, RowAccess.BYTE, base + entry + from, rest, 0, rest.length);
            return rest;
        }

        /** The bytes of an entry with its outcome replaced. A short entry whose outcome changes becomes a full one. */
        byte[] converted(int entry, Function<byte[], byte[]> conversion) {
            byte kind = kind(entry);
            byte[] before = kind == WAITER || kind == FORM ? new byte[0] : outcome(entry);
            byte[] outcome = before.length == 0 ? before : conversion.apply(before);
            if (Arrays.equals(before, outcome)) {
                return rest(entry, 0);
            }
            byte[] changed = Arrays.copyOf(rest(entry, 0), (kind == SETTLED ? BODY : OUTCOME) + outcome.length);
            changed[KIND] = kind;
            Log alone = new Log(MemorySegment.ofArray(changed), 0);
            alone.setInt(LENGTH, changed.length);
            if (kind == SETTLED) {
                alone.setBytes(BODY, outcome);
            } else {
                alone.setRequest(0, request(entry), getInt(form(entry) + TICKET), outcome);
            }
            return changed;
        }

        Waiter waiter(int entry) {
            return new Waiter((int) getLong(entry + LOW),
                    Answer.ofBits(getLong(entry + BODY), getLong(entry + BODY + Long.BYTES)), getLong(entry + EXPIRY));
        }

        /** The offset of the bucket of a key. */
        int bucket(byte kind, long high, long low) {
            long hash = KeyFormat.mixed(KeyFormat.mixed(high ^ (getLong(SALT) + kind)) ^ low) >>> Integer.SIZE;
            return HEADER + (int) ((hash * getInt(BUCKETS)) >>> Integer.SIZE) * Integer.BYTES;
        }

        void link(int entry) {
            int bucket = bucket(kind(entry), getLong(entry + HIGH), getLong(entry + LOW));
            setInt(entry + NEXT, getInt(bucket));
            setInt(bucket, entry);
            setInt(ENTRIES, getInt(ENTRIES) + 1);
        }

        boolean isNewest(int entry) {
            return getInt(bucket(kind(entry), getLong(entry + HIGH), getLong(entry + LOW))) == entry
                    && getInt(entry + NEXT) < entry;
        }

        /** Builds the chains of the entries that lie behind so many buckets. */
        void index(int buckets, int end) {
            setInt(BUCKETS, buckets);
            setInt(ENTRIES, 0);
            for (int bucket = 0; bucket < buckets; bucket++) {
                setInt(HEADER + bucket * Integer.BYTES, NONE);
            }
            for (int at = start(); at < end; at += length(at)) {
                link(at);
            }
        }

        /** Moves the other entries together, which breaks the chains. */
        void dropExpired(int end, long now) {
            int to = start();
            int at = to;
            while (at < end) {
                int length = length(at);
                if (getLong(at + EXPIRY) > now) {
                    move(at, to, length);
                    to += length;
                }
                at += length;
            }
        }

        void move(int from, int to, int length) {
            if (from != to) {
                MemorySegment.copy(bytes, base + from, bytes, base + to, length);
            }
        }

        int getInt(int at) {
            return bytes.get(RowAccess.INT, base + at);
        }

        long getLong(int at) {
            return bytes.get(RowAccess.LONG, base + at);
        }

        void setInt(int at, int value) {
            bytes.set(RowAccess.INT, base + at, value);
        }

        void setLong(int at, long value) {
            bytes.set(RowAccess.LONG, base + at, value);
        }

        void setBytes(int at, byte[] value) {
            MemorySegment.copy(value, 0, bytes, RowAccess.BYTE, base + at, value.length);
        }
    }
}
