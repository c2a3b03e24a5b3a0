package io.kay.space;

import static io.kay.space.Fills.fill;
import static io.kay.space.Fills.list;
import static io.kay.space.Fills.neighbor;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;

/** Random spaces give what a look at each record gives, in the stated order, however the records were put. */
@Promise(page = "docs/spaces.md",
        value = "A space finds the neighbours that a search of all records finds, in one order")
class BruteForceTest {

    private static final Seeds SEEDS = Seeds.of(BruteForceTest.class, 60, 300);
    private static final int QUERIES = 30;
    private static final Comparator<Mark> BY_COMPONENTS = Comparator.comparingInt(Mark::kind)
            .thenComparingDouble(Mark::weight);

    record Mark(int kind, double weight) {

        static Mark any(Random random) {
            return new Mark(random.nextInt(-2, 3), random.nextInt(-3, 4) / 2.0);
        }
    }

    record Put(double x, double y, Mark mark) {}

    @Test
    void aGridAgrees() {
        SEEDS.forEach(seed -> {
            Random random = new Random(seed);
            int columns = 1 + random.nextInt(1 << random.nextInt(8));
            int rows = 1 + random.nextInt(1 << random.nextInt(8));
            boolean wraps = random.nextBoolean();
            Grid<Mark> grid = grid(columns, rows, wraps);
            for (int phase = 0; phase < 2; phase++) {
                List<Put> puts = Stream
                        .generate(() -> new Put(random.nextInt(columns), random.nextInt(rows), Mark.any(random)))
                        .limit(random.nextInt(1 << random.nextInt(11)))
                        .sorted(Comparator.comparingDouble(Put::y)
                                .thenComparingDouble(Put::x)
                                .thenComparing(Put::mark, BY_COMPONENTS))
                        .toList();
                Grid<Mark> other = grid(columns, rows, wraps);
                int laps = wraps ? random.nextInt(-2, 3) : 0;
                share(random, puts, grid,
                        it -> grid.put((int) it.x + laps * columns, (int) it.y - laps * rows, it.mark),
                        other, it -> other.put((int) it.x, (int) it.y, it.mark));
                for (int query = 0; query < QUERIES; query++) {
                    check(query % 2 == 0 ? grid : other, wraps, puts, random);
                }
            }
        });
    }

    private static Grid<Mark> grid(int columns, int rows, boolean wraps) {
        return wraps ? Grid.of(Mark.class, columns, rows).wrapped() : Grid.of(Mark.class, columns, rows);
    }

    private static void check(Grid<Mark> grid, boolean wraps, List<Put> puts, Random random) {
        int x = random.nextInt(-grid.columns() / 2 - 1, grid.columns() * 3 / 2 + 1);
        int y = random.nextInt(-grid.rows() / 2 - 1, grid.rows() * 3 / 2 + 1);
        int radius = random.nextInt(10) == 0 ? Integer.MAX_VALUE : random.nextInt(1 << random.nextInt(8));
        List<Grid.Neighbor<Mark>> near = puts.stream()
                .map(it -> new Grid.Neighbor<>((int) offset(x, it.x, grid.columns(), wraps),
                        (int) offset(y, it.y, grid.rows(), wraps), it.mark))
                .filter(it -> Math.abs(it.dx()) <= radius && Math.abs(it.dy()) <= radius)
                .toList();
        List<Mark> here = near.stream().filter(it -> it.dx() == 0 && it.dy() == 0).map(Grid.Neighbor::value).toList();
        Mark mark = Mark.any(random);

        assertThat(list(grid.near(x, y, radius))).as("%s near %d, %d within %d", grid, x, y, radius).isEqualTo(near);
        assertThat(grid.count(x, y, radius)).isEqualTo(near.size());
        assertThat(grid.count(x, y)).isEqualTo(here.size());
        assertThat(grid.rank(x, y, mark))
                .isEqualTo(here.stream().filter(it -> BY_COMPONENTS.compare(it, mark) < 0).count());
        assertThat(grid.size()).isEqualTo(puts.size());
    }

    /** Half of the places lie on a lattice, so that many are on the border of a cell or on the rim of a circle. */
    @Test
    void aPlaneAgrees() {
        SEEDS.forEach(seed -> {
            Random random = new Random(seed);
            double unit = random.nextBoolean() ? 1 : 0.1;
            double width = unit * random.nextInt(1, 100);
            double height = unit * random.nextInt(1, 100);
            double usual = unit * random.nextInt(1, 2 << random.nextInt(7));
            boolean wraps = random.nextBoolean();
            Plane<Mark> plane = plane(width, height, usual, wraps);
            for (int phase = 0; phase < 2; phase++) {
                List<Put> puts = Stream
                        .generate(() -> new Put(inside(random, unit, width, wraps), inside(random, unit, height, wraps),
                                Mark.any(random)))
                        .limit(random.nextInt(1 << random.nextInt(11)))
                        .sorted(Comparator.<Put>comparingInt(it -> row(it.y, height, usual))
                                .thenComparingDouble(Put::x)
                                .thenComparingDouble(Put::y)
                                .thenComparing(Put::mark, BY_COMPONENTS))
                        .toList();
                Plane<Mark> other = plane(width, height, usual, wraps);
                share(random, puts, plane, it -> plane.put(it.x, it.y, it.mark), other,
                        it -> other.put(it.x, it.y, it.mark));
                for (int query = 0; query < QUERIES; query++) {
                    check(query % 2 == 0 ? plane : other, wraps, puts, random, unit);
                }
            }
        });
    }

    private static Plane<Mark> plane(double width, double height, double usual, boolean wraps) {
        Plane<Mark> plane = Plane.of(Mark.class, width, height, usual);
        return wraps ? plane.wrapped() : plane;
    }

    private static void check(Plane<Mark> plane, boolean wraps, List<Put> puts, Random random, double unit) {
        double x = upTo(random, unit, 2 * plane.width()) - plane.width() / 2;
        double y = upTo(random, unit, 2 * plane.height()) - plane.height() / 2;
        double radius = random.nextInt(10) == 0 ? Double.POSITIVE_INFINITY
                : upTo(random, unit, unit * (1 << random.nextInt(8)));
        List<Plane.Neighbor<Mark>> near = puts.stream()
                .map(it -> neighbor(offset(x, it.x, plane.width(), wraps),
                        offset(y, it.y, plane.height(), wraps), it.mark))
                .filter(it -> it.dx() * it.dx() + it.dy() * it.dy() <= radius * radius)
                .toList();

        assertThat(list(plane.near(x, y, radius))).as("%s near %s, %s within %s", plane, x, y, radius).isEqualTo(near);
        assertThat(plane.count(x, y, radius)).isEqualTo(near.size());
    }

    private static double upTo(Random random, double unit, double limit) {
        double any = random.nextDouble(limit);
        return random.nextBoolean() ? any : Math.min(limit, Math.rint(any / unit) * unit);
    }

    private static double inside(Random random, double unit, double length, boolean wraps) {
        double at = upTo(random, unit, length);
        return wraps ? at % length : at;
    }

    private static int row(double at, double length, double usual) {
        int cells = Math.max(1, (int) (length / usual));
        return Math.min(cells - 1, (int) (at * (cells / length)));
    }

    /** Tries each image of the other place. */
    private static double offset(double from, double to, double length, boolean wraps) {
        if (!wraps) {
            return to - from;
        }
        double direct = to - (from < 0 ? from % length + length : from) % length;
        return Stream.of(direct, direct - length, direct + length)
                .min(Comparator.comparingDouble(Math::abs))
                .orElseThrow();
    }

    /** Shuffles the puts, and divides them between two machines, of which the first has several threads. */
    private static void share(Random random, List<Put> puts, Space<Mark> one, Consumer<Put> intoOne, Space<Mark> other,
            Consumer<Put> intoOther) {
        List<Put> shuffled = new ArrayList<>(puts);
        Collections.shuffle(shuffled, random);
        int cut = random.nextInt(puts.size() + 1);
        fill(other, () -> shuffled.forEach(intoOther));
        one.shared().open();
        other.shared().open();
        shuffled.subList(0, cut).parallelStream().forEach(intoOne);
        shuffled.subList(cut, puts.size()).forEach(intoOther);
        one.shared().seal();
        other.shared().seal();
        byte[] ofOne = one.shared().puts();
        one.shared().show(List.of(other.shared().puts()));
        other.shared().show(List.of(ofOne));
    }
}
