package io.kay.internal.query.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.internal.query.heap.HeapBudget.Lease;

class HeapBudgetTest {

    private final HeapBudget budget = new HeapBudget(1600);

    private Lease holding(long bytes) {
        Lease lease = budget.open();
        lease.take(bytes);
        return lease;
    }

    private static void assertShort(Runnable taking, boolean passing) {
        assertThatThrownBy(taking::run).isInstanceOfSatisfying(Shortage.class,
                shortage -> assertThat(shortage.isPassing()).isEqualTo(passing));
    }

    @Test
    void allLeasesTogetherGetTheBudgetAndNoByteMore() {
        Lease large = holding(1200);
        Stream.of(100, 100, 100, 100).forEach(this::holding);

        assertShort(() -> holding(1), true);
        assertShort(() -> large.take(1), false);
    }

    @Test
    void largeOnesTakeTurnsWhileSmallOnesPass() {
        Lease large = holding(101);
        Lease cancelled = budget.queue(500);
        Lease second = budget.queue(500);
        Lease third = budget.queue(500);
        assertThat(budget.queue(10).granted).isCompleted();

        cancelled.close();
        large.close();

        assertThat(Stream.of(cancelled, second, third).map(lease -> lease.granted.isDone()))
                .containsExactly(false, true, false);
        second.take(1200);
    }

    @Test
    void aSmallOneBeginsWhenAnotherSmallOneEnds() {
        holding(1200);
        List<Lease> small = Stream.of(100, 100, 100, 100).map(this::holding).toList();
        Lease waiting = budget.queue(30);
        assertThat(waiting.granted).isNotDone();

        small.getFirst().close();

        assertThat(waiting.granted).isCompleted();
        assertShort(() -> holding(41), true);
        waiting.take(60);
    }

    @Test
    void aClosedLeaseTakesNothingMore() {
        Lease lease = holding(500);
        lease.close();
        lease.close();

        assertShort(() -> lease.take(500), true);
        assertThat(budget.find(lease.number)).isNull();
        holding(1200);
    }

    @Test
    void itIsAThirdOfTheHeapUnlessItIsSet() {
        assertThat(HeapBudget.size(null, 3L << 30)).isEqualTo(1L << 30);
        assertThat(HeapBudget.size("64m", 3L << 30)).isEqualTo(64L << 20);
        assertThat(HeapBudget.size("2GB", 3L << 30)).isEqualTo(2L << 30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "64", "0m", "-1m", "half", "129m", "99999999999g"})
    void aWrongSizeIsRefused(String size) {
        assertThatThrownBy(() -> HeapBudget.size(size, 128 << 20)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("io.kay.query.heap", "'" + size + "'", "1m to", "128m");
    }
}
