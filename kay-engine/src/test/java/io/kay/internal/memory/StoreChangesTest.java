package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.commit.CommitOutput;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowLongList;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

class StoreChangesTest {

    private static final Seeds SEEDS = Seeds.of(StoreChangesTest.class, 8, 16);
    private static final int LIST = 8;
    private static final int FIRST = 16;
    private static final int STRIDE = 40;

    private int allocationsLeft = Integer.MAX_VALUE;
    @AutoClose private final ChunkStorage storage = new ChunkStorage(4096, _ -> {
        if (allocationsLeft-- <= 0) {
            throw new OutOfMemoryError("planned");
        }
    }, () -> Long.MAX_VALUE);
    /** With another size of chunks, as a later run may have. */
    @AutoClose private final ChunkStorage copies = new ChunkStorage(16 << 10);
    private SlotRange ids = new SlotRange(new SlotReservations(0, 1, "Car"));

    private InstanceStore store(boolean columnar, int instances) {
        SlotReservations reservations = new SlotReservations(0, 1, "Car");
        ids = new SlotRange(reservations);
        InstanceStore store = new InstanceStore(storage,
                new StateLayout(List.of(StateField.of("list", FieldKind.LONG_LIST, LIST)), STRIDE, columnar), 0,
                reservations);
        spawn(store, instances);
        return store;
    }

    private void spawn(InstanceStore store, int instances) {
        for (int i = 0; i < instances; i++) {
            store.spawn(ids.next());
        }
    }

    private static void flip(InstanceStore store, int row, int field, long bits) {
        long at = store.offset(row) + store.layout().distance(field);
        store.chunk(row).set(RowAccess.LONG, at, store.chunk(row).get(RowAccess.LONG, at) ^ bits);
    }

    private static void flipAll(InstanceStore store, int field, int every, long bits) {
        int row = 0;
        while (row < store.count()) {
            for (int end = row + store.touchOnly(row, store.contiguous(row)); row < end; row++) {
                flip(store, row, field, row % every == 0 ? bits : 0);
            }
        }
    }

    private static RowLongList list(InstanceStore store, int row) {
        store.touch(row);
        store.tails().enter();
        return new RowLongList(store.tails(), store.chunk(row), store.offset(row), LIST);
    }

    private static int commit(StoreReplica replica) {
        int bytes = replica.commit();
        replica.requireEqual();
        return bytes;
    }

    @Test
    @Slow
    void aReplicaFollowsAnyBytesWhileChunksComeAndGo() {
        SEEDS.forEach(seed -> {
            Random random = new Random(seed);
            InstanceStore store = store(seed % 2 == 0, seed % 4 < 2 ? 0 : random.nextInt(1500));
            StoreReplica replica = new StoreReplica(store, null, copies);
            for (int step = 0; step < 60; step++) {
                change(store, random);
                if (random.nextInt(3) == 0) {
                    commit(replica);
                }
            }
        });
    }

    private void change(InstanceStore store, Random random) {
        int field = FIRST + Long.BYTES * random.nextInt(3);
        long bits = random.nextLong() >>> random.nextInt(64) << random.nextInt(64);
        switch (store.count() == 0 ? 0 : random.nextInt(5)) {
            case 0 -> spawn(store, random.nextInt(1500));
            case 1 -> {
                for (int deaths = Math.min(store.count(), random.nextInt(2000)); deaths > 0; deaths--) {
                    store.remove(random.nextInt(store.count()));
                }
            }
            case 2 -> flipAll(store, field, 1 << random.nextInt(9), bits);
            case 3 -> random.ints(100, 0, store.count()).forEach(row -> list(store, row).insert(0, bits));
            default -> random.ints(random.nextInt(100), 0, store.count()).forEach(row -> {
                store.touch(row);
                flip(store, row, field, bits);
            });
        }
    }

    @Test
    void theReplicaCheckFindsAWriteWithoutATouch() {
        InstanceStore store = store(false, 10);
        StoreReplica replica = new StoreReplica(store, null, copies);
        flip(store, 7, FIRST, 1);

        assertThatThrownBy(() -> commit(replica)).hasMessage("The replica differs: row 7");
    }

    @ParameterizedTest(name = "columns: {0}")
    @ValueSource(booleans = {false, true})
    void readingAllRowsIsNoChangeButOneBitIs(boolean columnar) {
        InstanceStore store = store(columnar, 3000);
        StoreReplica replica = new StoreReplica(store, null, copies);
        flipAll(store, FIRST, 1, 0);
        assertThat(store.hasChanged()).isFalse();
        assertThat(commit(replica)).isZero();

        store.touch(5);
        assertThat(store.hasChanged()).isFalse();
        flip(store, 5, FIRST, Long.MIN_VALUE); // asking has not ended the touch
        assertThat(store.hasChanged()).isTrue();
        assertThat(commit(replica)).isPositive();
        assertThat(store.hasChanged()).isFalse();
    }

    @ParameterizedTest(name = "columns: {0}")
    @ValueSource(booleans = {false, true})
    void theSameChangesTakeTheSameBytesAmongTenTimesTheInstances(boolean columnar) {
        assertThat(bytesOfChanges(store(columnar, 20_000))).isEqualTo(bytesOfChanges(store(columnar, 2000)))
                .isLessThan(300);
    }

    private int bytesOfChanges(InstanceStore store) {
        StoreReplica replica = new StoreReplica(store, null, copies);
        for (int row = 0; row < store.count(); row += store.count() / 10) {
            store.touch(row);
            flip(store, row, FIRST, -1);
        }
        return commit(replica);
    }

    @ParameterizedTest(name = "columns: {0}")
    @ValueSource(booleans = {false, true})
    void broadcastsToOneByteTakeLessThanTwoForEachRow(boolean columnar) {
        InstanceStore store = store(columnar, 5000);
        StoreReplica replica = new StoreReplica(store, null, copies);
        for (int bit = 8; bit < 16; bit++) {
            flipAll(store, FIRST, 1, 1L << bit);
        }

        assertThat(commit(replica)).isBetween(5000, 10_000);
    }

    @Test
    void aLargeListIsNotWrittenForAFewElementsNorForTheirRollback() {
        InstanceStore store = store(false, 1);
        store.tails.pages().forbid(); // these bounds leave no room for the counts of pages
        RowLongList list = list(store, 0);
        new Random(1).longs(10_000).forEach(list::add);
        StoreReplica replica = new StoreReplica(store, null, copies);
        StateBefore before = store.tails().kept().keep(store.chunk(0), store.offset(0));
        list(store, 0).set(5000, 1);
        list(store, 0).add(2);
        assertThat(commit(replica)).isLessThan(500);

        store.tails().kept().forget(before);
        store.touch(0);
        before.image().restore(store.chunk(0), store.offset(0), store.tails());
        assertThat(commit(replica)).isLessThan(100);
    }

    @Test
    void zerosBetweenOtherWordsOfATailTakeNoBytes() {
        InstanceStore store = store(false, 1);
        RowLongList list = list(store, 0);
        new Random(1).longs(1000).forEach(list::add);
        StoreReplica replica = new StoreReplica(store, null, copies);
        for (int i = 0; i < 1000; i++) {
            list(store, 0).set(i, i % 10 == 0 ? -1 : 0);
        }

        assertThat(commit(replica)).isBetween(100 * Long.BYTES, 300 * Long.BYTES);
    }

    @Test
    void trackingNeedsNothingOfTheMemoryLimit() {
        InstanceStore store = store(false, 5000);
        allocationsLeft = 0;
        StoreReplica replica = new StoreReplica(store, null, copies);
        flipAll(store, FIRST, 1, -1);

        assertThat(commit(replica)).isGreaterThan(5000 * Long.BYTES);
    }

    @Test
    void beyondTheBudgetWritesGoOnAndASnapshotMustTakeThePlaceOfTheCommit() {
        InstanceStore store = store(false, 5000);
        TrackingBudget budget = new TrackingBudget(1000);
        CommitOutput out = new CommitOutput(1 << 20);
        store.track(budget);
        flipAll(store, FIRST, 1, 1);
        assertThatThrownBy(() -> store.writeChanges(out, 0)).isInstanceOf(CommitOutput.TooLargeException.class);

        StoreReplica replica = new StoreReplica(store, null, copies);
        flipAll(store, FIRST, 200, 1); // needs the budget again
        assertThat(commit(replica)).isPositive();
    }

    @Test
    void theMarksOfOneLargeCommitDoNotKeepTheirMemory() {
        InstanceStore store = store(false, 5000);
        TrackingBudget budget = new TrackingBudget(1 << 20);
        store.track(budget);
        flipAll(store, FIRST, 1, 1);
        assertThat(budget.take(budget.limit())).isFalse();
        for (int cut = 0; cut < 300; cut++) {
            store.writeChanges(new CommitOutput(1 << 20), 0);
        }

        assertThat(budget.take(budget.limit())).isTrue();
    }

    @Test
    void slotsForWhichMemoryRanOutAreUnusedAfterARestore() {
        SlotMap slots = new SlotMap(storage);
        slots.set(0, 1);
        allocationsLeft = 1;
        assertThatThrownBy(() -> slots.set(1000, 2)).isInstanceOf(OutOfMemoryError.class);
        HeapSnapshot snapshot = new HeapSnapshot();
        SlotMap restored = new SlotMap(copies);
        restored.restore(slots.image("slots", snapshot), snapshot.complete(slots::saveNext, copies));

        assertThat(restored.get(0)).isOne();
        assertThat(restored.get(300)).isZero();
    }
}
