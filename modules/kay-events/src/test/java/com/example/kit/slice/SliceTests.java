package com.example.kit.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

import com.example.kit.slice.Order.Charge;
import com.example.kit.slice.Order.Paid;
import com.example.kit.slice.Order.Place;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** The application has no commits, no database and no transactions. */
@KayTest(seed = 7)
@Slow
class SliceTests {

    private static final Set<List<String>> TRACES = new HashSet<>();

    @Autowired ActorTestKit kay;
    @Autowired ApplicationContext context;
    @Autowired Backoffice.Revenue revenue;
    @Autowired Backoffice.Reports reports;
    @MockitoBean Backoffice.Outside outside;

    @Test
    void tasksAndListenersRunAsStepsAndMayAskTheSystem() {
        Id<Order> order = kay.spawn(new Place(120));

        assertThat(kay.published()).containsExactly(new Charge(120), new Paid(order, 120));
        verify(outside).charge(120);
        verify(outside).mail("120 paid");
        assertThat(revenue.booked).containsExactly(120L);
        kay.expect(new Order.Charged(120)).to(order);
        kay.expectNoMoreMessages();
        assertThat(context.getBeansOfType(Backoffice.Oven.class)).isEmpty();
    }

    @RepeatedTest(2)
    void aSeedRepeatsItsStepsAndDeliversAllWithoutTimePassing() {
        LongStream.range(0, 12).forEach(cents -> kay.spawn(new Place(cents)));
        kay.run();

        assertThat(revenue.booked).hasSize(12);
        TRACES.add(kay.trace());
        assertThat(TRACES).hasSize(1);
    }

    @Test
    void aListenerThatThrowsFailsTheTestUnlessThatIsAllowed() {
        AssertionError thrown = new AssertionError("no stamps");
        doThrow(thrown).doNothing().when(outside).mail("5 paid");
        kay.spawn(new Place(5));

        assertThatThrownBy(kay::run).hasCause(thrown)
                .hasMessageContainingAll("The listener \"mail\" failed on " + Paid.class.getName(), "no stamps",
                        "call allowFailures()", "@KayTest(seed = 7)");

        kay.allowFailures().advance(Duration.ofSeconds(1));
        verify(outside, times(2)).mail("5 paid");
    }

    @Test
    void aTaskThatThrowsFailsTheTestAndIsRetriedInVirtualTime() {
        doThrow(new IllegalStateException("declined")).when(outside).charge(5);
        Id<Order> order = kay.spawn(new Place(5));
        assertThatThrownBy(kay::run).hasMessageContainingAll("The task \"charge\" failed", "declined");

        kay.allowFailures().advance(Duration.ofSeconds(59));
        verify(outside).charge(5);

        kay.advance(Duration.ofSeconds(2));
        verify(outside, times(2)).charge(5);
        assertThat(kay.state(order)).containsEntry("status", "failed");
    }

    @Test
    void aScheduleRunsInVirtualTime() {
        kay.advance(Duration.ofDays(3));

        assertThat(reports.made).hasSize(3).allMatch(due -> due.toString().endsWith("T03:00:00Z"));
    }
}
