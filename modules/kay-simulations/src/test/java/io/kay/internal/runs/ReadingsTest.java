package io.kay.internal.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.time.DayOfWeek;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import reactor.core.Exceptions;

import io.kay.query.Summary;
import io.kay.runs.Reading;

/** How results become readings, and how these reach subscribers and curves. */
class ReadingsTest {

    private final Readings readings = new Readings(1);
    private final Feed feed = new Feed();

    @Test
    void mapsAreSortedByTheirKeysAndRecordsByTheirComponents() {
        Map<Integer, Integer> ages = new HashMap<>(Map.of(100, 1, 9, 2, -3, 3));
        ages.put(null, 4);

        readings.add("age", ages);
        readings.add("day", Map.of(DayOfWeek.FRIDAY, 0.1f, DayOfWeek.MONDAY, new Summary<>(0, 5L, null, null, null)));

        assertThat(readings.all()).map(reading -> reading.series() + "=" + reading.value())
                .containsExactly("age.null=4", "age.-3=3", "age.9=2", "age.100=1", "day.MONDAY.count=0",
                        "day.MONDAY.sum=5", "day.FRIDAY=0.1");
    }

    @Test
    void whatIsNoNumberOrHasNoNameOfItsOwnIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> readings.add("list", List.of(1)))
                .withMessageContaining("The record list gives");
        assertThatIllegalArgumentException().isThrownBy(() -> readings.add("n", Map.of(1, 1, "1", 2)))
                .withMessageContaining("Two readings are called n.1");
    }

    @Test
    void aSubscriberThatBlocksHoldsNothingUpAndLearnsWhereItsReadingsEnd() {
        CompletableFuture<Void> awake = new CompletableFuture<>();
        AtomicLong next = new AtomicLong();
        CompletableFuture<Void> end = feed.readings().doOnNext(reading -> {
            awake.join();
            assertThat(reading.tick()).isEqualTo(next.getAndIncrement());
        }).then().toFuture();

        add(0, 2 * Feed.MOST_BEHIND);
        awake.complete(null);

        await().until(end::isDone);
        assertThat(Exceptions.isOverflow(end.exceptionNow())).isTrue();
        assertThat(next.get()).isGreaterThanOrEqualTo(Feed.MOST_BEHIND);
    }

    @Test
    void aRepeatedTickIsPublishedOnceAndAGapIsAnError() {
        add(0, 2);
        CompletableFuture<List<Long>> ticks =
                feed.readings().map(Reading::tick).onErrorReturn(-1L).collectList().toFuture();

        add(3, 4);
        add(1, 5);
        add(7, 7);

        assertThat(ticks.join()).containsExactly(2L, 3L, 4L, 5L, -1L);
    }

    @Test
    void aCurveIsThinnedEvenlyAndEndsWithTheNewestTick() {
        add(10, 3013);

        assertThat(feed.curves().get("n")).map(Reading::tick)
                .isEqualTo(LongStream.concat(LongStream.iterate(10, tick -> tick < 3013, tick -> tick + 4),
                        LongStream.of(3013)).boxed().toList());
    }

    private void add(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(tick -> feed.add(tick, List.of(new Reading(tick, "n", tick))));
    }
}
