package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Changes each structure of one row, and checks nothing: only the engine's assertions can fail it. */
public final class StateWorkload extends Tails implements Runnable {

    private static final int NUMBERS = 8;
    private static final int SET = 16;
    private static final int TEXTS = 24;
    private static final int BY_NUMBER = 32;
    private static final int BY_TEXT = 40;
    private static final int REQUESTS = 48;
    private static final int COMPANION = 56;
    private static final int BOUNDED = 64;
    private static final int BOUND = 3;

    private static final StateLayout LAYOUT = new StateLayout(
            List.of(StateField.of("numbers", FieldKind.LONG_LIST, NUMBERS),
                    StateField.of("set", FieldKind.LONG_LIST, SET),
                    StateField.texts("texts", FieldKind.TEXT_LIST, TEXTS),
                    StateField.records("byNumber", FieldKind.LONG_MAP, BY_NUMBER, 0, List.of()),
                    StateField.texts("byText", FieldKind.TEXT_MAP, BY_TEXT),
                    StateField.of("requests", FieldKind.BYTES, REQUESTS),
                    StateField.of("companion", FieldKind.EXTERNAL, COMPANION),
                    StateField.of("bounded", FieldKind.LONG_LIST, BOUNDED).bounded(BOUND)),
            BOUNDED + (1 + BOUND) * Long.BYTES);

    private final MemorySegment row = MemorySegment.ofArray(new byte[LAYOUT.stride()]);
    private final List<MemorySegment> segments = new ArrayList<>();
    private final Random random = new Random(1);

    public StateWorkload() {
        super(LAYOUT);
    }

    @Override
    public void run() {
        for (Runnable call : List.<Runnable>of(this::undo, this::texts, this::maps, this::requests, this::externals,
                this::boundedList, this::set, this::numbers)) {
            enter();
            call.run();
        }
    }

    private void undo() {
        RowLongList numbers = new RowLongList(this, row, 0, NUMBERS);
        numbers.add(1);
        numbers.add(2);
        enter();
        StateBefore before = kept().keep(row, 0);
        numbers = new RowLongList(this, row, 0, NUMBERS);
        numbers.add(3);
        numbers.clear();
        before.image().restore(row, 0, this);
        kept().forget(before);
        content(row, 0, LAYOUT.at(NUMBERS), new byte[8 * Long.BYTES]);
    }

    /** The list is flat at first, and later has pages whose cells differ in size. */
    private void texts() {
        RowTextList texts = new RowTextList(this, row, 0, TEXTS);
        for (int i = 0; i < 300; i++) {
            texts.insert(random.nextInt(i + 1), "x".repeat(random.nextInt(250)));
        }
    }

    private void maps() {
        RowTextMap<String> byText = new RowTextMap<>(this, row, 0, BY_TEXT, ValueCodec.TEXT);
        for (int i = 0; i < 20; i++) {
            byText.put("key " + random.nextInt(100), "");
            ElementWrites.put(this, row, 0, BY_NUMBER, 1 + random.nextInt(100), new byte[0]);
        }
    }

    /** Each request expires at the time of its number. */
    private void requests() {
        RequestTable table = new RequestTable(this, row, 0, REQUESTS, 0);
        for (int number = 1; number <= 10; number++) {
            RequestTable.Request request = new RequestTable.Request(1, number, 2, 3, number);
            if (!table.addShort(request, number, new byte[0])) {
                table.add(request, number, RequestTable.NO_TICKET, new byte[0]);
            }
        }
        enter();
        var _ = new RequestTable(this, row, 0, REQUESTS, 5).compact();
    }

    private void externals() {
        Externals externals = new Externals(1);
        AutoCloseable companion = () -> {};
        externals.abandoned().retain(1, companion);
        externals.remove(1, externals.add(1, companion));
        var _ = externals.abandoned().poll();
        var _ = externals.add(2, "second");
        var _ = externals.add(3, "third");
    }

    private void boundedList() {
        BoundedLongList list = new BoundedLongList(this, BOUNDED, BOUND, "bounded") {
            @Override
            protected long word(int index) {
                return row.get(RowAccess.LONG, BOUNDED + (long) index * Long.BYTES);
            }

            @Override
            protected void word(int index, long value) {
                row.set(RowAccess.LONG, BOUNDED + (long) index * Long.BYTES, value);
            }
        };
        list.add(1);
        list.add(2);
        var _ = list.removeAt(0);
        var _ = content(row, 0, LAYOUT.at(BOUNDED));
    }

    private void set() {
        RowLongList set = new RowLongList(this, row, 0, SET);
        PageHashes table = set.hashes(1);
        for (int i = 0; i < 700; i++) {
            if (set.isLarge()) {
                table.ensure(index -> KeyFormat.mixed(1 + set.get(index)));
            }
            boolean valid = table.isValid();
            set.add(i);
            if (valid) {
                table.added(i, KeyFormat.mixed(1L + i));
            }
        }
    }

    /** The list gets enough leaves for a branch to split, and then loses some. */
    private void numbers() {
        RowLongList numbers = new RowLongList(this, row, 0, NUMBERS);
        for (int i = 0; i < 5_000; i++) {
            numbers.add(i);
        }
        for (int i = 0; i < 300; i++) {
            numbers.insert(random.nextInt(numbers.size()), i);
            var _ = numbers.removeAt(0);
        }
    }

    /** A fault. */
    static void removeTwice(Externals externals, long instance, int handle) {
        externals.remove(instance, handle);
        externals.remove(instance, handle);
    }

    /** A fault. */
    static void insertFirst(RowEntries map, int unusedIndex, SlottedPage.Entry entry) {
        map.insertEntry(0, entry);
    }

    @Override
    protected MemorySegment chunk(int ref) {
        return segments.get(ref - 1);
    }

    @Override
    protected long offset(int ref) {
        return 0;
    }

    @Override
    protected void touch(int ref) {}

    @Override
    protected int capacity(int ref) {
        return ref == 0 ? 0 : (int) chunk(ref).byteSize();
    }

    /** Gives no more than is asked for, so that a reservation which is too small shows. */
    @Override
    protected int grow(MemorySegment chunk, long at, int offset, int ref, int used, int bytes) {
        MemorySegment larger = MemorySegment.ofArray(new byte[bytes]);
        if (ref == 0) {
            segments.add(larger);
            return segments.size();
        }
        MemorySegment.copy(segments.set(ref - 1, larger), 0, larger, 0, used);
        return ref;
    }

    @Override
    protected void free(int ref) {}

    @Override
    protected void shrinkLater(MemorySegment chunk, long at, int offset, int ref) {}
}
