package io.kay.lists;

import static io.kay.lists.Essay__Fields.DAY;
import static io.kay.lists.Essay__Fields.WITHDRAWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.query.Query;
import io.kay.query.QueryPage;
import io.kay.test.ActorTestKit;

/** A list that is asked for again reads no row beyond the place where it has ended before, and still misses none. */
@Slow
class RepeatedListsTest {

    private static final int ESSAYS = 200;

    record Day(int day) {}

    record Text(int day, String text) {}

    private static Actors<Essay> write(ActorTestKit kit) {
        Actors<Essay> essays = kit.system().actors(Essay.class);
        IntStream.range(0, ESSAYS).forEach(number -> essays.send(number, essay -> essay.write(number, 1)));
        kit.run();
        return essays;
    }

    private static Query<Essay> newest(Actors<Essay> essays) {
        return Query.from(essays).orderBy(DAY.descending()).limit(20);
    }

    private static List<Integer> days(Query<Essay> query) {
        return query.list(Day.class).join().stream().map(Day::day).toList();
    }

    private static List<Integer> twentyUpTo(int last) {
        return IntStream.range(0, 20).mapToObj(back -> last - back).toList();
    }

    private static long turns(ActorTestKit kit) {
        return ((Engine) kit.system()).inspector().type("Essay").orElseThrow().counters().turns();
    }

    @Test
    void itReadsOnlyItsOwnRowsAndThoseThatNewOnesDisplace() {
        try (ActorTestKit kit = ActorTestKit.of(Essay.class).inOrder()) {
            Actors<Essay> essays = write(kit);
            Query<Essay> newest = newest(essays);
            assertThat(newest.explain().join().rowsRead()).isGreaterThan(40);
            assertThat(days(newest)).isEqualTo(twentyUpTo(ESSAYS - 1));

            assertThat(newest.explain().join()).isEqualTo(new Explanation(true, 20, 20));

            essays.of(ESSAYS).write(ESSAYS, 1);
            assertThat(newest.explain().join().rowsRead()).isBetween(20L, 21L);
            assertThat(days(newest)).isEqualTo(twentyUpTo(ESSAYS));
            assertThat(newest.page(Day.class).join())
                    .isEqualTo(new QueryPage<>(twentyUpTo(ESSAYS).stream().map(Day::new).toList(), ESSAYS + 1));
        }
    }

    @Test
    void aListThatLosesARowEachTimeStaysFullAndIsRepeatedOnlyOnce() {
        try (ActorTestKit kit = ActorTestKit.of(Essay.class).inOrder()) {
            Actors<Essay> essays = write(kit);
            Query<Essay> newest = newest(essays);
            assertThat(days(newest)).isEqualTo(days(newest));

            for (int last = ESSAYS - 1; last > ESSAYS - 6; last--) {
                essays.send(last, Essay::erase);
                kit.run();
                long before = turns(kit);

                assertThat(days(newest)).isEqualTo(twentyUpTo(last - 1));
                assertThat(turns(kit) - before).isEqualTo(last == ESSAYS - 1 ? 16 : 8);
            }
        }
    }

    /** Days repeat, so lists end among ties. Some texts are so long that a list returns for them. */
    @Test
    void listsAgreeWithAModelWhileRowsComeMoveAndLeave() {
        ActorTestKit.of(Essay.class).machines(2).seeds(3, kit -> {
            Actors<Essay> essays = kit.system().actors(Essay.class);
            Map<Integer, Integer> shown = new HashMap<>();
            Random random = new Random(1);
            for (int step = 0; step < 300; step++) {
                int number = random.nextInt(60);
                int day = random.nextInt(40);
                if (random.nextInt(3) > 0) {
                    essays.send(number, essay -> essay.write(day, day % 2 * 1000));
                    shown.put(number, day);
                } else if (shown.remove(number) != null) {
                    essays.send(number, Essay::erase);
                }
                kit.run();
                Query<Essay> all = Query.from(essays).where(WITHDRAWN.is(false)).limit(5);

                assertThat(days(all.orderBy(DAY.ascending())))
                        .isEqualTo(shown.values().stream().sorted().limit(5).toList());
                assertThat(all.orderBy(DAY.descending()).list(Text.class).join()).isEqualTo(shown.values()
                        .stream()
                        .sorted(Comparator.reverseOrder())
                        .limit(5)
                        .map(on -> new Text(on, "x".repeat(on % 2 * 1000)))
                        .toList());
            }
        });
    }
}
