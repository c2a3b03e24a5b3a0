package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Actors;
import io.kay.PanicScope;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;

/** The smaller the elements, the more a set's table and waste count. */
@Slow
class LargeNumberSetsTest {

    private static final int STEP = 50;

    @ActorType
    public static class Poll {
        @Key private long key;
        private Set<Integer> ints = new HashSet<>();
        private Set<Long> longs = new HashSet<>();

        /** Puts each number at the end of a set, and returns how many it has had. */
        public int vote(int width, List<Integer> numbers) {
            int known = 0;
            for (int number : numbers) {
                known += (width == Integer.BYTES ? renew(ints, -number) : renew(longs, (long) number << 32)) ? 1 : 0;
            }
            return known;
        }

        private static <E> boolean renew(Set<E> set, E element) {
            boolean known = set.remove(element);
            return set.add(element) && known;
        }

        public void clear() {
            ints.clear();
            longs.clear();
        }

        public void removeAndThrow(int number) {
            ints.remove(number);
            throw new IllegalStateException("told to");
        }
    }

    @AutoClose private final Engine system = new ActorSystemBuilder().actorType(Poll.class)
            .workers(1)
            .partitions(1)
            .failurePolicy(FailurePolicy.PANIC)
            .panicScope(PanicScope.INSTANCE)
            .askTimeout(Duration.ofMinutes(1))
            .start();
    private final Actors<Poll> polls = system.actors(Poll.class);

    /** A flat array of these sizes just fits into a tail of 128 KB, which is the worst case for the ratio. */
    @ParameterizedTest
    @CsvSource({"4, 32750", "8, 16350"})
    void aSetTakesAtMostTwiceAnArrayWhileElementsComeAndGo(int width, int size) {
        for (int from = 0; from < size; from += STEP) {
            assertThat(polls.of(0L).vote(width, IntStream.range(from, from + STEP).boxed().toList())).isZero();
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int done = 0; done < size; done += STEP) {
            assertThat(polls.of(0L).vote(width, random.ints(STEP, 0, size).boxed().toList())).isEqualTo(STEP);
        }
        long withSet = memory();
        polls.of(0L).clear();

        // The partition keeps some memory of the sizes that the set has passed, so only what comes free counts.
        await().untilAsserted(() -> assertThat(withSet - memory()).isBetween(128L << 10, 256L << 10));
    }

    @Test
    void aQuerySeesPagesAsTheyWereBeforeAPanic() {
        polls.of(0L).vote(Integer.BYTES, IntStream.range(0, 3000).boxed().toList());
        var _ = polls.run(0L, poll -> poll.removeAndThrow(-7));
        await().until(system::isPanicked);

        assertThat(Query.from(polls).where(Condition.of("ints", Operator.CONTAINS, -7)).count().join()).isOne();
    }

    private long memory() {
        return system.inspector().type(polls.name()).orElseThrow().counters().storeBytes();
    }
}
