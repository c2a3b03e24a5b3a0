package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.test.ActorTestKit;

@Promise(page = "docs/concepts.md#three-rules", value = "All pages of a stream show one state, or it fails")
class OneStateTest {

    /** More than a page without an order holds. One with an order holds ten times as many. */
    private static final int JARS = 2100;

    @ActorType(partitions = 2)
    public static class Jar {

        @Key private int number;
        private int beans;

        public void fill(int count) {
            beans = count;
        }

        public Fate smash() {
            return Fate.DIE;
        }
    }

    private static Actors<Jar> filled(ActorTestKit kay, int count) {
        Actors<Jar> jars = kay.actors(Jar.class);
        IntStream.range(0, count).forEach(number -> jars.send(number, jar -> jar.fill(number)));
        kay.run();
        return jars;
    }

    private static List<Integer> page(QueryCursor<Jar> cursor) {
        return cursor.next().join().stream().map(row -> (Integer) row.get("beans")).toList();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    @Slow
    void aCursorShowsNoChangeAfterItsFirstPage(int machines, boolean ordered) {
        int count = ordered ? 10 * JARS : JARS;
        try (ActorTestKit kay = ActorTestKit.of(Jar.class).machines(machines).inOrder()) {
            Actors<Jar> jars = filled(kay, count);
            Query<Jar> all = Query.from(jars);
            QueryCursor<Jar> cursor = (ordered ? all.orderBy(new Ordering<>("beans", false)) : all).cursor();
            List<Integer> beans = new ArrayList<>(page(cursor));
            assertThat(cursor.hasNext()).isTrue();

            for (int number = count - 90; number < count; number += 3) {
                jars.of(number).fill(-1);
                jars.send(number + 1, Jar::smash);
                jars.of(number + count).fill(count);
            }
            while (cursor.hasNext()) {
                beans.addAll(page(cursor));
            }

            assertThat(beans.stream().sorted()).containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
        }
    }

    @Test
    void aCursorThatWasLeftForLongFailsUnlessItMayBeStale() {
        try (ActorTestKit kay = ActorTestKit.of(Jar.class).inOrder()) {
            Query<Jar> all = Query.from(filled(kay, JARS));
            QueryCursor<Jar> strict = all.cursor();
            QueryCursor<Jar> lax = all.mayBeStale(Duration.ofSeconds(1)).cursor();
            assertThat(page(strict)).isEqualTo(page(lax));

            kay.advance(Duration.ofMinutes(5));

            assertThatThrownBy(() -> page(strict)).hasMessageContaining("A stream has lost the state");
            assertThat(page(lax)).isNotEmpty();
        }
    }

    @Test
    void aCountHasTheInstancesOfAllMachines() {
        try (ActorTestKit kay = ActorTestKit.of(Jar.class).machines(3).inOrder()) {
            filled(kay, 60);
            List<Actors<Jar>> all =
                    IntStream.range(0, 3).mapToObj(each -> kay.machine(each).actors(Jar.class)).toList();

            assertThat(all).allMatch(jars -> jars.count() == 60 && jars.countHere() < 60);
            assertThat(all.stream().mapToLong(Actors::countHere).sum()).isEqualTo(60);
        }
    }
}
