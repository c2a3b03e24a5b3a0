package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RequestTable.Request;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** A tombstone takes the requests of an instance with constant work for each. */
class BuriedRequestsTest {

    private static final StateField TABLE = StateField.of("table", FieldKind.BYTES, 8);
    private static final int REQUESTS = 3_000;

    private final ChunkStorage storage = new ChunkStorage();
    private final SlotReservations reservations = new SlotReservations(0, 1, "Large");
    private final SlotRange ids = new SlotRange(reservations);

    @AfterEach
    void close() {
        storage.close();
    }

    private InstanceStore oneInstance() {
        InstanceStore store = new InstanceStore(storage, new StateLayout(List.of(TABLE), 16), 0, reservations);
        store.spawn(ids.next());
        return store;
    }

    private static RequestTable table(InstanceStore store, long now) {
        store.tails().enter();
        return new RequestTable(store.tails(), store.chunk(0), store.offset(0), TABLE.offset(), now);
    }

    private static Request request(int number) {
        return new Request(1, number, 2, 3, number);
    }

    /** Each request expires at the time of its number. */
    private InstanceStore withRequests(int first, int last) {
        InstanceStore store = oneInstance();
        for (int number = first; number <= last; number++) {
            if (table(store, 0).isCrowded()) {
                var _ = table(store, 0).compact();
            }
            if (!table(store, 0).addShort(request(number), number, new byte[0])) {
                table(store, 0).add(request(number), number, RequestTable.NO_TICKET, new byte[0]);
            }
        }
        return store;
    }

    private static void assertKnowsOnly(InstanceStore store, int first, int last) {
        for (int number = 1; number <= last; number++) {
            assertThat(table(store, 0).find(request(number)) != null).isEqualTo(number >= first);
        }
    }

    @Test
    void aTableThatTakesManyRequestsKeepsItsChainsShort() {
        InstanceStore tombstone = withRequests(REQUESTS + 1, REQUESTS + 1);

        table(tombstone, 100).addAll(table(withRequests(1, REQUESTS), 100));

        assertThat(table(tombstone, 100).isCrowded()).isFalse();
        assertKnowsOnly(tombstone, 101, REQUESTS + 1);
    }

    @Test
    void anEmptyTableTakesThemWithoutGrowingThroughAllSizes() {
        InstanceStore dying = withRequests(1, REQUESTS);
        InstanceStore tombstone = oneInstance();

        table(tombstone, 100).addAll(table(dying, 100));

        assertThat(tombstone.tails.classes).filteredOn(size -> size != null).hasSizeLessThanOrEqualTo(2);
        assertKnowsOnly(tombstone, 101, REQUESTS);
    }
}
