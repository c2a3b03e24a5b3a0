package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.IntList;
import io.kay.LongMap;
import io.kay.RecordList;
import io.kay.internal.row.ElementCodec;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowIntList;
import io.kay.internal.row.RowLongMap;
import io.kay.internal.row.RowRecordList;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/** The short cuts of lists, maps and texts. The views are made as generated code up to version 5 makes them. */
class GrowingViewsTest {

    private static final int INTS = 8;
    private static final int TEXT = 16;
    private static final int RECORDS = 24;
    private static final int MAP = 32;
    private static final List<StateField> ELEMENT = List.of(StateField.of("value", FieldKind.INT, 0));
    private static final ElementCodec<Integer> CODEC = new ElementCodec<>(Integer.BYTES, ELEMENT) {

        @Override
        public Integer read(MemorySegment chunk, long offset) {
            return chunk.get(RowAccess.INT, offset);
        }

        @Override
        public void write(Integer value, MemorySegment chunk, long offset) {
            chunk.set(RowAccess.INT, offset, value);
        }
    };
    private static final StateLayout LAYOUT = new StateLayout(List.of(StateField.of("ints", FieldKind.INT_LIST, INTS),
            StateField.of("text", FieldKind.STRING, TEXT),
            StateField.records("records", FieldKind.RECORD_LIST, RECORDS, Integer.BYTES, ELEMENT),
            StateField.records("map", FieldKind.LONG_MAP, MAP, Integer.BYTES, ELEMENT)), 40);

    private final ChunkStorage storage = new ChunkStorage();
    private final SlotReservations reservations = new SlotReservations(0, 1, "Car");
    private final InstanceStore store = new InstanceStore(storage, LAYOUT, 0, reservations);
    private final Tails tails = store.tails();

    @BeforeEach
    void beginACall() {
        store.spawn(new SlotRange(reservations).next());
        tails.enter();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private IntList ints(int... added) {
        IntList list = new RowIntList(tails, store.chunk(0), store.offset(0), INTS);
        IntStream.of(added).forEach(list::add);
        return list;
    }

    private RecordList<Integer> records() {
        return new RowRecordList<>(tails, store.chunk(0), store.offset(0), RECORDS, CODEC);
    }

    private LongMap<Integer> map() {
        return new RowLongMap<>(tails, store.chunk(0), store.offset(0), MAP, CODEC);
    }

    private String text() {
        return tails.getString(store.chunk(0), store.offset(0), TEXT);
    }

    private void text(String value) {
        tails.setString(store.chunk(0), store.offset(0), TEXT, value);
    }

    @Test
    void anIteratorSeesWhatAnotherViewAppendsInPlace() {
        Iterator<Integer> iterator = ints(1).iterator();
        assertThat(iterator.next()).isEqualTo(1);
        assertThat(iterator.hasNext()).isFalse();

        ints().add(2);

        assertThat(iterator).toIterable().containsExactly(2);
    }

    @Test
    void anIteratorFollowsAListThatGrowsFromNothingThroughManyTails() {
        Iterator<Integer> iterator = records().iterator();
        for (int i = 0; i < 1000; i++) {
            records().add(-1);
            records().set(i, i);

            assertThat(iterator.next()).isEqualTo(i);
        }
        assertThatThrownBy(iterator::next).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void anIteratorFollowsATailThatTheStoreMoves() {
        IntList list = ints(IntStream.range(1, 100).toArray());
        while (list.size() > 2) {
            list.removeAt(0);
        }
        Iterator<Integer> iterator = list.iterator();

        store.tidy();
        list.set(1, 7);

        assertThat(iterator).toIterable().containsExactly(98, 7);
    }

    @Test
    void onlyTheIteratorItselfMayRemove() {
        Iterator<Integer> iterator = ints(1, 2, 3, 4, 5, 6).iterator();
        iterator.next();
        iterator.remove();
        assertThatIllegalStateException().isThrownBy(iterator::remove);
        assertThat(iterator.next()).isEqualTo(2);
        assertThat(ints().toArray()).containsExactly(2, 3, 4, 5, 6);
        Iterator<Integer> other = ints().iterator();

        ints().removeAt(0);

        assertThatThrownBy(other::hasNext).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(other::next).isInstanceOf(ConcurrentModificationException.class);
    }

    @Test
    void viewsAndIteratorsRefuseAnotherThreadAndAnotherCall() {
        IntList list = ints(1, 2);
        RecordList<Integer> records = records();
        records.add(1);
        LongMap<Integer> map = map();
        map.put(1, 1);
        Iterator<Integer> iterator = list.iterator();
        iterator.next();
        List<Runnable> uses = List.of(iterator::hasNext, iterator::next, iterator::remove, list::iterator, list::size,
                list::clear, list::toArray, () -> list.get(0), () -> list.indexOf(1), () -> list.set(0, 9),
                () -> list.add(9), () -> list.insert(0, 9), () -> list.removeAt(0), () -> records.get(0),
                () -> records.set(0, 9), () -> records.add(9), () -> records.insert(0, 9), () -> map.find(1),
                () -> map.put(1, 9), () -> map.remove(1));
        Runnable allRefuse = () -> assertThat(uses).allSatisfy(
                use -> assertThatIllegalStateException().isThrownBy(use::run).withMessageContaining("cannot be kept"));

        CompletableFuture.runAsync(allRefuse, task -> Thread.ofPlatform().start(task)).join();
        tails.leave();
        allRefuse.run();
        tails.enter();
        allRefuse.run();

        assertThat(ints().toArray()).containsExactly(1, 2);
        assertThat(records().toList()).containsExactly(1);
    }

    @Test
    void eachWriteInPlaceReachesTheNextCommitAndLeavesNothingBehind() {
        ints(1, 2, 3);
        map().put(1, 1);
        map().put(2, 2);
        records().add(1);
        try (ChunkStorage copies = new ChunkStorage()) {
            StoreReplica replica = new StoreReplica(store, null, copies);
            List<Runnable> writes = List.of(() -> ints(4), () -> ints().set(2, 9), () -> ints().removeAt(3),
                    () -> records().add(5), () -> records().set(0, 6), () -> map().put(2, 7), () -> map().put(1, 8));
            for (Runnable write : writes) {
                store.touch(0);
                tails.enter();
                write.run();

                replica.commit();
                replica.requireEqual();
            }
        }
        assertThat(map().toMap()).isEqualTo(Map.of(1L, 8, 2L, 7));
    }

    @Test
    void aShortTextThatIsReadAgainAndAgainIsOneObject() {
        text("Germany");

        assertThat(text()).isEqualTo("Germany").isSameAs(text());
    }

    @Test
    void textsThatAreAlikeAreToldApart() {
        List<String> texts = new ArrayList<>(List.of("", "a", "a\0", "a\0\0", "\0", "€", "€\0", "fifteen letters",
                "fifteen letters!", "fifteen letters?"));
        for (int i = 0; i < 200; i++) { // more than are remembered, so that some meet in one place
            texts.add("the same " + (100 + i));
        }
        for (int i = 0; i < 200; i++) {
            texts.add((100 + i) + " the same");
        }
        for (String text : texts) {
            text(text);
            for (int read = 0; read < 40; read++) {
                assertThat(text()).isEqualTo(text);
            }
        }
    }
}
