package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.row.ElementChanges;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowLongList;
import io.kay.internal.row.RowTextList;
import io.kay.internal.row.RowView;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StoredCollection;
import io.kay.internal.row.Tails;

/** Changes large lists at random, and compares all that reads their bytes with a list on the heap. */
@Slow
class PagesTest {

    private static final Seeds SEEDS = Seeds.of(PagesTest.class, 4, 8);
    private static final StateField NUMBERS = StateField.of("list", FieldKind.LONG_LIST, 8);
    private static final StateField TEXTS = StateField.texts("list", FieldKind.TEXT_LIST, 8);

    @Test
    void numbersSurviveChangesRollbacksAndCommits() {
        SEEDS.forEach(seed -> run(seed, NUMBERS));
    }

    @Test
    void textsOfAnyLengthDoSoAndLeaveNoTrace() {
        SEEDS.forEach(seed -> run(seed, TEXTS));
    }

    @Test
    void anUndoneCallLeavesEachByteInItsPlaceOnlyIfTheLayoutIsPinned() {
        try (ChunkStorage storage = new ChunkStorage()) {
            Run run = new Run(new Random(1), NUMBERS, storage);
            run.store.touch(0);
            run.tails.content(run.chunk, 0, NUMBERS, new byte[8000]);
            for (boolean pinned : new boolean[] {true, false}) {
                StateBefore before = run.tails.kept().keep(run.chunk, 0);
                run.tails.pinLayout(pinned);
                run.tails.enter();
                new RowLongList(run.tails, run.chunk, 0, 8).insert(0, 7);
                run.tails.kept().forget(before);
                before.image().restore(run.chunk, 0, run.tails);

                assertThat(run.tails.hasPages(run.chunk, 0, NUMBERS)).isEqualTo(!pinned);
                assertThat(run.tails.content(run.chunk, 0, NUMBERS)).isEqualTo(new byte[8000]);
            }
        }
    }

    private static void run(long seed, StateField field) {
        try (ChunkStorage storage = new ChunkStorage()) {
            Run run = new Run(new Random(seed), field, storage);
            for (int target : new int[] {700, 0, 3000, 9000, 600, 20}) {
                for (int call = 0; call < 20; call++) {
                    run.call(target);
                }
                run.requireNoTraces();
            }
            assertThat(run.store.mayHavePages()).isTrue();
        }
    }

    private static final class Run {

        private final Random random;
        private final StateField field;
        private final InstanceStore store;
        private final StoreReplica replica;
        private final Tails tails;
        private final MemorySegment chunk;
        private final int longest;
        private List<Object> model = new ArrayList<>();
        private long serial;

        Run(Random random, StateField field, ChunkStorage storage) {
            this.random = random;
            this.field = field;
            SlotReservations reservations = new SlotReservations(0, 1, "Log");
            store = new InstanceStore(storage, new StateLayout(List.of(field), 16), 0, reservations);
            replica = new StoreReplica(store, null, storage);
            store.spawn(new SlotRange(reservations).next());
            tails = store.tails();
            chunk = store.chunk(0);
            longest = random.nextInt(3) == 0 ? 10 : 220;
        }

        void call(int target) {
            List<Object> before = new ArrayList<>(model);
            byte[] row = store.layout().copy(chunk, 0);
            Object shown = RowView.of(store.layout(), chunk, 0, tails).read();
            store.touchOnly(0, 1);
            tails.enter();
            int place = random.nextInt(4);
            for (int left = random.nextBoolean() ? 2 : 30 + Math.abs(target - model.size()) / 2; left > 0; left--) {
                change(target, place);
            }
            requireState(model);
            assertThat(withChanges(before)).isEqualTo(model);
            assertThat(RowView.before(store.layout(), row, chunk, 0, tails).read()).isEqualTo(shown);
            if (random.nextInt(3) == 0) {
                StateBefore earlier = tails.kept().keepBefore(row, chunk, 0);
                tails.kept().forget(earlier);
                StateBefore later = tails.kept().keep(chunk, 0);
                earlier.image().restore(chunk, 0, tails);
                tails.kept().forget(later);
                requireState(before);
                if (random.nextBoolean()) { // as a write set is installed
                    store.tidy();
                    later.image().restore(chunk, 0, tails);
                } else {
                    model = before;
                }
            }
            tails.leave();
            replica.commit();
            replica.requireEqual();
            requireState(model);
        }

        private void change(int target, int place) {
            int size = model.size();
            boolean adds = size == 0 || random.nextInt(10) < (size < target ? 8 : 1);
            int last = adds ? size : size - 1;
            int index = place == 0 ? 0 : place == 1 ? last : random.nextInt(last + 1);
            RowLongList numbers = new RowLongList(tails, chunk, 0, 8);
            RowTextList texts = new RowTextList(tails, chunk, 0, 8);
            boolean isText = field.holdsTexts();
            String text = "<" + ++serial + ">" + "x".repeat(random.nextInt(random.nextInt(50) == 0 ? 1200 : longest));
            if (adds) {
                model.add(index, isText ? text : serial);
                if (isText) {
                    texts.insert(index, text);
                } else {
                    numbers.insert(index, serial);
                }
            } else if (random.nextInt(3) == 0) {
                model.set(index, isText ? text : serial);
                if (isText) {
                    texts.set(index, text);
                } else {
                    numbers.set(index, serial);
                }
            } else {
                int end = index + 1 + (size > target && random.nextInt(300) == 0 ? random.nextInt(size - index) : 0);
                assertThat(isText ? texts.get(index) : (Object) numbers.get(index)).isEqualTo(model.get(index));
                model.subList(index, end).clear();
                StoredCollection list = isText ? texts : numbers;
                list.removeRange(index, end);
            }
        }

        private List<Object> withChanges(List<Object> before) {
            List<Object> changed = new ArrayList<>(before);
            for (ElementChanges.Splice splice : ElementChanges.ofCall(tails, chunk, 0, field)) {
                List<Object> range =
                        changed.subList(splice.indexAfter(), splice.indexAfter() + ((List<?>) splice.removed()).size());
                assertThat(range).isEqualTo(splice.removed());
                range.clear();
                range.addAll((List<?>) splice.added());
            }
            return changed;
        }

        private void requireState(List<Object> expected) {
            assertThat(FieldAccess.value(tails, chunk, 0, field)).isEqualTo(expected);
            assertThat(FieldAccess.count(tails, chunk, 0, field)).isEqualTo(expected.size());
        }

        void requireNoTraces() {
            byte[] stored = InstanceBytes.value(chunk, 0, field, tails).toArray(RowAccess.BYTE);
            assertThat(stored.length).isLessThanOrEqualTo(2 * tails.content(chunk, 0, field).length + 4096);
            if (field.holdsTexts()) {
                assertThat(Pattern.compile("<\\d+>")
                        .matcher(new String(stored, StandardCharsets.ISO_8859_1))
                        .results()
                        .count())
                        .isEqualTo(model.size());
            }
        }
    }
}
