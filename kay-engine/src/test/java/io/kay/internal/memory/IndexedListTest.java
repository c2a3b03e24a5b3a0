package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Slow;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowLongList;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** The index of a list with pages drops its elements in short steps. */
@Slow
class IndexedListTest {

    private static final StateField LIST = StateField.of("list", FieldKind.LONG_LIST, 8);
    private static final int ELEMENTS = 50_000;

    private enum Loss {
        DEATH_IN_LAST_ROW, DEATH_IN_FIRST_ROW, CLEARING
    }

    private final ChunkStorage storage = new ChunkStorage();
    private final SlotReservations reservations = new SlotReservations(0, 1, "Large");
    private final SlotRange ids = new SlotRange(reservations);

    @AfterEach
    void close() {
        storage.close();
    }

    private InstanceStore threeInstances() {
        InstanceStore store = new InstanceStore(storage, new StateLayout(List.of(LIST), 16), 0, reservations, null,
                "Large", List.of(new IndexDefinition(0, LIST, null)));
        for (int i = 0; i < 3; i++) {
            store.spawn(ids.next());
        }
        return store;
    }

    private static RowLongList list(InstanceStore store, int row) {
        store.tails().enter();
        return new RowLongList(store.tails(), store.chunk(row), store.offset(row), LIST.offset());
    }

    private static void fill(InstanceStore store, int row, long element) {
        for (int i = 0; i < ELEMENTS; i++) {
            list(store, row).insert(Math.max(0, i - 1), element);
        }
        assertThat(store.tails().hasPages(store.chunk(row), store.offset(row), LIST)).isTrue();
    }

    private static int postings(InstanceStore store, long element) {
        return store.indexes().get(0).hashed().count(ValueHash.of(LIST, element));
    }

    private static void catchUp(InstanceStore store) {
        for (int steps = 0; store.indexes().get(0).catchUp(); steps++) {
            assertThat(steps).isLessThan(1_000);
        }
    }

    /** Returns the store after the first step in which its index drops a list. */
    private InstanceStore beginToLose(Loss loss) {
        InstanceStore store = threeInstances();
        int row = loss == Loss.DEATH_IN_LAST_ROW ? 2 : 0;
        fill(store, row, 7);
        catchUp(store);
        assertThat(postings(store, 7)).isEqualTo(ELEMENTS);
        if (loss == Loss.CLEARING) {
            list(store, row).clear();
        } else {
            store.remove(row);
        }
        var _ = store.indexes().get(0).catchUp();
        return store;
    }

    @ParameterizedTest
    @EnumSource
    void anIndexDropsTheElementsOfALostListAFewAtATime(Loss loss) {
        InstanceStore store = beginToLose(loss);

        assertThat(postings(store, 7)).isBetween(ELEMENTS - 5_000, ELEMENTS - 1);
        catchUp(store);
        assertThat(postings(store, 7)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aRowMayGetAnotherLargeListMeanwhile(Loss loss) {
        InstanceStore store = beginToLose(loss);

        fill(store, loss == Loss.DEATH_IN_LAST_ROW ? store.spawn(ids.next()) : 0, 8);
        catchUp(store);

        assertThat(postings(store, 7)).isZero();
        assertThat(postings(store, 8)).isEqualTo(ELEMENTS);
    }
}
