package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowLongList;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** Writes to a store in every way while a snapshot saves it, and compares each saved chunk with its bytes at the cut. */
final class CutRun {

    private static final int LIST = 8;
    private static final int FIRST = 16;
    private static final int STRIDE = 40;

    private final Random random;
    private final ChunkStorage storage;
    private final InstanceStore store;
    private final SlotRange ids;
    private final Words words;
    private final KeyIndex keys;
    private final List<Integer> hashes = new ArrayList<>();
    private int wordCount;

    /** Keeps the used bytes of each chunk under its name. */
    private static final class Saved implements ChunkSink {

        final Map<String, MemorySegment> chunks = new HashMap<>();
        boolean wanted = true;

        @Override
        public boolean isWanted() {
            return wanted;
        }

        @Override
        public MemorySegment memory(long bytes) {
            return MemorySegment.ofArray(new byte[(int) bytes]);
        }

        @Override
        public void save(ChunkPart part, MemorySegment copy) {
            require(chunks.put(part.name(), copy.asSlice(0, part.used())) == null, part + " is saved twice");
        }

        @Override
        public void fail(Throwable reason) {
            throw new AssertionError(reason);
        }
    }

    private CutRun(Random random, ChunkStorage storage) {
        SlotReservations reservations = new SlotReservations(0, 1, "Car");
        this.random = random;
        this.storage = storage;
        this.ids = new SlotRange(reservations);
        this.store = new InstanceStore(storage,
                new StateLayout(List.of(StateField.of("list", FieldKind.LONG_LIST, LIST)), STRIDE,
                        random.nextBoolean()),
                0, reservations);
        this.words = new Words(storage);
        this.keys = new KeyIndex(storage);
        if (random.nextBoolean()) {
            store.track(new TrackingBudget(Integer.MAX_VALUE));
        }
    }

    static void run(long seed) {
        Random random = new Random(seed);
        // What is replaced in small chunks lies on the heap, and in large ones outside it.
        try (ChunkStorage storage = new ChunkStorage(random.nextBoolean() ? 8 << 10 : 64 << 10)) {
            CutRun run = new CutRun(random, storage);
            for (int snapshot = 0; snapshot < 6; snapshot++) {
                run.snapshot();
            }
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    private void snapshot() {
        for (int i = 0; i < 10; i++) {
            change(1 + random.nextInt(1500));
        }
        Saved atCut = cut();
        while (saveNext()) {
            // nothing is written meanwhile
        }
        Saved later = cut();
        do {
            for (int i = random.nextInt(6); i > 0; i--) {
                change(1 << random.nextInt(random.nextInt(8) == 0 ? 11 : 4));
            }
            if (random.nextInt(200) == 0) { // it fails, and the next one must not get what this one has kept
                later.wanted = false;
                return;
            }
        } while (saveNext());
        require(later.chunks.keySet().equals(atCut.chunks.keySet()), "Other chunks are saved than the cut had");
        atCut.chunks.forEach((name, bytes) -> {
            long at = bytes.mismatch(later.chunks.get(name));
            require(at < 0, name + " differs from the cut at byte " + at);
        });
        require(storage.replacedBytes() == 0, "Replaced words outlive their snapshot");
    }

    private Saved cut() {
        Saved saved = new Saved();
        store.settle();
        store.image("cars", saved);
        words.image("words", wordCount, saved);
        keys.image("cars", saved);
        return saved;
    }

    private boolean saveNext() {
        return store.saveNext() || words.saveNext() || keys.saveNext();
    }

    private void change(int times) {
        int kind = random.nextInt(10);
        if (kind == 0) {
            broadcast();
        }
        for (int i = 0; kind > 0 && i < times; i++) {
            switch (store.count() == 0 ? 1 : kind) {
                case 1, 2 -> store.spawn(ids.next());
                case 3 -> store.remove(anyRow());
                case 4 -> flip(touched(anyRow()));
                case 5, 6 -> changeList(touched(anyRow()));
                case 7 -> store.tidy();
                case 8 -> changeWords();
                default -> changeKeys();
            }
            store.settle();
        }
    }

    /** A few rows are written again and again, with others in between. */
    private int anyRow() {
        return random.nextInt(random.nextBoolean() ? store.count() : Math.min(4, store.count()));
    }

    private int touched(int row) {
        store.touch(row);
        return row;
    }

    private void flip(int row) {
        long at = store.offset(row) + store.layout().distance(FIRST + Long.BYTES * random.nextInt(3));
        store.chunk(row).set(RowAccess.LONG, at, random.nextLong());
    }

    private void broadcast() {
        int most = random.nextBoolean() ? 1 : 100;
        int row = random.nextInt(store.count() + 1);
        for (int slices = random.nextInt(5); slices > 0 && row < store.count(); slices--) {
            for (int end = row + store.touchOnly(row, Math.min(most, store.contiguous(row))); row < end; row++) {
                flip(row);
            }
        }
        store.settle();
    }

    private void changeList(int row) {
        store.tails().enter();
        RowLongList list = new RowLongList(store.tails(), store.chunk(row), store.offset(row), LIST);
        switch (list.size() == 0 ? 0 : random.nextInt(40) / 10 + (random.nextInt(300) == 0 ? 4 : 0)) {
            case 0, 1 -> list.insert(random.nextInt(list.size() + 1), random.nextLong());
            case 2 -> list.set(random.nextInt(list.size()), random.nextLong());
            case 3 -> list.removeAt(random.nextInt(list.size()));
            default -> list.clear();
        }
    }

    private void changeWords() {
        if (wordCount == 0 || random.nextBoolean()) {
            words.ensure(wordCount + Words.GROUP);
            words.fill(wordCount, wordCount + Words.GROUP, random.nextLong());
            wordCount += Words.GROUP;
        } else if (random.nextInt(3) == 0) {
            wordCount -= Words.GROUP;
            words.trim(wordCount);
        } else {
            words.set(random.nextInt(wordCount), random.nextLong());
        }
    }

    private void changeKeys() {
        if (hashes.isEmpty() || random.nextInt(4) > 0) {
            hashes.add(random.nextInt());
            keys.add(hashes.getLast(), hashes.size() - 1);
        } else {
            keys.remove(hashes.removeLast(), hashes.size());
        }
    }
}
