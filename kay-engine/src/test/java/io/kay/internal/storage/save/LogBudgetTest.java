package io.kay.internal.storage.save;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.LogSize;
import io.kay.internal.storage.file.SnapshotDirectory;

class LogBudgetTest {

    private static final int MIB = 1 << 20;

    @Test
    void aSnapshotIsDueAboveBothTheStateAnd64MebibytesAndIsNeededAtFourTimesThat(@TempDir Path path) {
        try (SnapshotDirectory directory = SnapshotDirectory.open(path, new Disk() {
            @Override
            public long usableBytes(Path of) {
                return UNKNOWN_SPACE;
            }
        })) {
            for (int state : List.of(MIB, 100 * MIB)) {
                int bound = Math.max(state, 64 * MIB);
                LogBudget budget = new LogBudget(directory, () -> state);
                budget.add(bound);
                assertThat(budget.wantsSnapshot()).isFalse();
                budget.add(3 * bound);
                assertThat(budget.wantsSnapshot()).isTrue();
                assertThat(budget.isExhausted()).isFalse();
                budget.add(1);
                assertThat(budget.isExhausted()).isTrue();
                budget.freed(new LogSize(2, 4L * bound));
                assertThat(budget.kept()).isEqualTo(new LogSize(1, 1));

                LogBudget next = new LogBudget(directory, () -> state);
                next.inherit(new LogSize(9, bound));
                assertThat(next.wantsSnapshot()).isFalse();
                next.add(1);
                assertThat(next.wantsSnapshot()).isTrue();
            }
        }
    }
}
