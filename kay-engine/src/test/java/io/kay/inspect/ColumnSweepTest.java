package io.kay.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

class ColumnSweepTest {

    private static final StateField SPEED = StateField.of("speed", FieldKind.DOUBLE, StateLayout.FIRST_FIELD);

    private final ColumnSweep sweep = new ColumnSweep(new StateLayout(List.of(SPEED), 16), SPEED, null, 0, 254);

    @SuppressWarnings("NullAway") // a double has no tail
    private void add(int slot, double speed) {
        long[] row = {Id.bits(0, 1, slot, 1), Double.doubleToLongBits(speed)};
        sweep.add(MemorySegment.ofArray(row), 0, null);
    }

    @Test
    void theHoleThatACrashLeavesTakesNoBytes() {
        add(0, 1);
        add(256, 2);
        add((1 << 24) + 255, 3);

        assertThat(sweep.runs()).containsExactly(List.of(0, 512), List.of(1 << 24, 256));
        assertThat(sweep.bytes()).hasSize(768).startsWith(2, 0).endsWith(0, 4);
    }

    @Test
    void whatIsNotFiniteIsDrawnButMakesNoRange() {
        add(0, Double.NaN);
        add(1, Double.NEGATIVE_INFINITY);
        add(2, Double.POSITIVE_INFINITY);
        add(3, 7);

        assertThat(sweep.bytes()).startsWith(1, 1, 255, 8, 0);
        assertThat(sweep.lowest()).isEqualTo(sweep.highest()).isEqualTo(7);
    }
}
