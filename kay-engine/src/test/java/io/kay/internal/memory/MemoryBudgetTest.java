package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final int MB = 1 << 20;
    private static final long LIMIT = 16 * MB;

    private final MemoryBudget budget = new MemoryBudget(2);
    private final List<ChunkStorage> open = new ArrayList<>();

    private ChunkStorage storage(MemoryBudget.Share share) {
        share.configure(LIMIT, () -> 24 * MB);
        open.add(new ChunkStorage(MB, _ -> {}, () -> LIMIT, share));
        return open.getLast();
    }

    @AfterEach
    void close() {
        open.forEach(ChunkStorage::close);
    }

    @Test
    void allSystemsAndLinksShareOneLimit() {
        ChunkStorage links = new ChunkStorage();
        open.add(links);
        budget.count(links);
        ChunkStorage one = storage(budget.share());
        ChunkStorage other = storage(budget.share());
        links.allocate(2 * MB);
        one.allocateForInstances(6 * MB);
        other.allocateForInstances(4 * MB);

        assertThatThrownBy(() -> other.allocateForInstances(MB)).isInstanceOf(OutOfMemoryError.class)
                .hasMessageContaining(12 * MB + " of " + LIMIT + " are taken by all domains of this machine");
        other.allocate(4 * MB);
        assertThatThrownBy(() -> one.allocate(MB)).isInstanceOf(OutOfMemoryError.class);
        assertThat(one.machineBytes()).isEqualTo(one.machineLimit()).isEqualTo(LIMIT);
    }

    @Test
    void whatASystemHasClosedOrKeepsForReuseIsRoomForOthers() {
        ChunkStorage closing = storage(budget.share());
        ChunkStorage keeping = storage(budget.share());
        closing.allocate(8 * MB);
        keeping.release(keeping.allocate(4 * MB));

        open.removeFirst().close();
        storage(budget.share()).allocate(LIMIT);

        assertThat(keeping.allocatedBytes()).isZero();
    }

    @Test
    void copiesAndDryRunsOfOthersFailNoBirthAndLeaveRoomForMessages() {
        ChunkStorage saving = storage(budget.share());
        ChunkStorage growing = storage(budget.share());
        growing.allocateForInstances(9 * MB);
        storage(budget.trial()).allocateForInstances(2 * MB);
        MemorySegment copy = saving.allocateCopy(2 * MB);

        growing.allocateForInstances(3 * MB);

        assertThat(budget.heldBytes()).isEqualTo(12 * MB);
        open.removeLast().close();
        assertThatThrownBy(() -> growing.allocateCopy(MB)).isInstanceOf(OutOfMemoryError.class);
        saving.releaseCopy(copy);
        growing.allocateCopy(MB);
    }

    @Test
    void aSettingForEachDomainIsBoundedByWhatTheProcessHas() {
        budget.countSettingPerDomain();
        ChunkStorage one = storage(budget.share());
        ChunkStorage other = storage(budget.share());
        one.allocate(LIMIT);

        assertThatThrownBy(() -> one.allocate(MB)).hasMessageContaining(LIMIT + " of " + LIMIT);
        other.allocate(8 * MB);
        assertThatThrownBy(() -> other.allocate(MB)).hasMessageContaining(24 * MB + " of " + 24 * MB);
    }
}
