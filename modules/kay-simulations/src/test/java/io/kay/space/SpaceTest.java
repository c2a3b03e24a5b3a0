package io.kay.space;

import static io.kay.space.Fills.fill;
import static io.kay.space.Fills.list;
import static io.kay.space.Fills.neighbor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.fixtures.Promise;

@Promise(page = "docs/spaces.md",
        value = "A space finds its neighbours in one order, whatever its size and the number of threads")
class SpaceTest {

    enum Health {
        WELL, ILL {},
        IMMUNE
    }

    private record Dot(int number) {}

    record Nothing() {}

    record Everything(boolean flag, byte tiny, @Nullable Health health, short small, char letter, int number,
            float single, long large, double precise) {}

    private static final List<Everything> EXTREMES = List.of(
            new Everything(false, Byte.MIN_VALUE, null, Short.MIN_VALUE, '\0', Integer.MIN_VALUE,
                    Float.NEGATIVE_INFINITY, Long.MIN_VALUE, Double.NEGATIVE_INFINITY),
            new Everything(false, (byte) -1, Health.WELL, (short) -1, 'a', -1, -1.5f, -1, -1.5),
            new Everything(true, (byte) 0, Health.ILL, (short) 0, 'b', 0, -0f, 0, -0.0),
            new Everything(true, Byte.MAX_VALUE, Health.IMMUNE, Short.MAX_VALUE, '\uffff', Integer.MAX_VALUE, Float.NaN,
                    Long.MAX_VALUE, Double.NaN));

    private final Plane<Dot> plane = Plane.of(Dot.class, 10, 10, 1);
    private final Grid<Dot> grid = Grid.of(Dot.class, 10, 10);

    @Test
    void aPhaseSeesTheFormerContentAndReplacesItEvenByNothing() {
        fill(grid, () -> grid.put(1, 2, new Dot(1)));
        fill(grid, () -> {
            grid.put(2, 2, new Dot(2));
            assertThat(grid.near(2, 2, 1)).containsExactly(new Grid.Neighbor<>(-1, 0, new Dot(1)));
        });
        assertThat(grid.near(2, 2, 1)).containsExactly(new Grid.Neighbor<>(0, 0, new Dot(2)));

        fill(grid, () -> {});

        assertThat(grid.near(2, 2, 100)).isEmpty();
    }

    @Test
    void aSpaceThatWasNeverFilledIsEmpty() {
        assertThat(plane.near(5, 5, 100)).isEmpty();
        assertThat(grid.count(5, 5, 100) + grid.count(5, 5) + grid.rank(5, 5, new Dot(1)) + grid.size()).isZero();
    }

    @Test
    void anOffsetTakesTheWayAcrossAJoinedEdge() {
        Plane<Dot> torus = plane.wrapped();
        fill(torus, () -> {
            torus.put(-0.5, 20.25, new Dot(1));
            torus.put(-1e-20, -0.0, new Dot(2));
        });

        assertThat(torus.near(0.5, 9.75, 2)).containsExactly(neighbor(-0.5, 0.25, new Dot(2)),
                neighbor(-1, 0.5, new Dot(1)));
        assertThat(List.of(torus.wrapX(-1e-20), torus.wrapX(10), torus.wrapY(-2.5))).containsExactly(0.0, 0.0, 7.5);
    }

    @Test
    void componentsOfAllTypesComeBackInTheirNaturalOrder() {
        Random random = new Random(1);
        List<Everything> mixed = Stream.generate(() -> new Everything(any(random).flag, any(random).tiny,
                any(random).health, any(random).small, any(random).letter, any(random).number, any(random).single,
                any(random).large, any(random).precise)).limit(20_000).toList();
        Grid<Everything> all = Grid.of(Everything.class, 1, 1);

        fill(all, () -> mixed.forEach(it -> all.put(0, 0, it)));

        assertThat(list(all.near(0, 0, 0)).stream().map(Grid.Neighbor::value).toList()).isEqualTo(mixed.stream()
                .sorted(Comparator.comparing(Everything::flag)
                        .thenComparing(Everything::tiny)
                        .thenComparing(Everything::health, Comparator.nullsFirst(Comparator.naturalOrder()))
                        .thenComparing(Everything::small)
                        .thenComparing(Everything::letter)
                        .thenComparing(Everything::number)
                        .thenComparing(Everything::single)
                        .thenComparing(Everything::large)
                        .thenComparing(Everything::precise))
                .toList());
    }

    private static Everything any(Random random) {
        return EXTREMES.get(random.nextInt(EXTREMES.size()));
    }

    @Test
    void aRecordNeedsNoComponentsButIsNotNull() {
        Plane<Nothing> marks = Plane.of(Nothing.class, 1, 1, 1);
        fill(marks, () -> {
            marks.put(1, 1, new Nothing());
            assertThatThrownBy(() -> marks.put(0, 0, null)).isInstanceOf(NullPointerException.class);
        });

        assertThat(marks.near(0, 0, 2)).containsExactly(neighbor(1, 1, new Nothing()));
    }

    @Test
    void otherComponentsAndImpossibleSizesAreRefused() {
        record Named(String name) {}
        record Addressed(Id<?> owner) {}

        assertThatIllegalArgumentException().isThrownBy(() -> Grid.of(Named.class, 1, 1))
                .withMessageContaining("Named.name has the type String");
        assertThatIllegalArgumentException().isThrownBy(() -> Plane.of(Addressed.class, 1, 1, 1))
                .withMessageContaining("@Key");
        assertThatIllegalArgumentException().isThrownBy(() -> Grid.of(Dot.class, 0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> Grid.of(Dot.class, 1 << 16, 1 << 16));
        assertThatIllegalArgumentException().isThrownBy(() -> Plane.of(Dot.class, 1, Double.NaN, 1))
                .withMessageContaining("height of a plane cannot be NaN");
        assertThatIllegalArgumentException().isThrownBy(() -> Plane.of(Dot.class, 1, 1, 0));
    }

    @Test
    void badPlacesAndRadiiAreRefused() {
        Plane<Dot> torus = plane.wrapped();

        assertThatIllegalArgumentException().isThrownBy(() -> grid.put(10, 0, new Dot(1)))
                .withMessageContaining("(10, 0) lies outside the Grid<Dot>");
        assertThatIllegalArgumentException().isThrownBy(() -> plane.put(1, -0.1, new Dot(1)))
                .withMessageContaining("wrapped()");
        for (double bad : List.of(Double.NaN, Double.POSITIVE_INFINITY)) {
            for (Plane<Dot> each : List.of(plane, torus)) {
                assertThatIllegalArgumentException().isThrownBy(() -> each.put(bad, 1, new Dot(1)))
                        .withMessageContaining("(" + bad + ", 1.0)");
                assertThatIllegalArgumentException().isThrownBy(() -> each.near(1, bad, 1));
                assertThatIllegalArgumentException().isThrownBy(() -> each.count(bad, 1, 1));
            }
        }
        assertThatIllegalArgumentException().isThrownBy(() -> plane.near(1, 1, Double.NaN));
        assertThatIllegalArgumentException().isThrownBy(() -> plane.count(1, 1, -1));
        assertThatIllegalArgumentException().isThrownBy(() -> grid.near(1, 1, -1));
        assertThatIllegalArgumentException().isThrownBy(() -> grid.count(1, 1, -1));
    }

    @Test
    void aVastPlaneFindsWhatIsClose() {
        Plane<Dot> vast = Plane.of(Dot.class, 1e12, 1e9, 1e-3);
        fill(vast, () -> vast.put(1e12, 1e9, new Dot(1)));

        assertThat(List.of(vast.count(1e12 - 1, 1e9, 1), vast.count(1e12 - 1, 1e9, 0.5))).containsExactly(1, 0);
    }

    @Test
    void aPutOutsideAPhaseThatFillsFails() {
        assertThatIllegalStateException().isThrownBy(() -> grid.put(1, 1, new Dot(1)))
                .withMessageContaining("fills(space)");
        fill(grid, () -> grid.put(1, 1, new Dot(1)));

        assertThatIllegalStateException().isThrownBy(() -> grid.put(1, 1, new Dot(2)));
    }

    @Test
    void queriesNestAndTheirResultsCanBeKeptAndRepeated() {
        fill(plane, () -> IntStream.range(0, 3).forEach(i -> plane.put(i, 0, new Dot(i))));
        Iterable<Plane.Neighbor<Dot>> near = plane.near(0, 0, 1);
        List<Plane.Neighbor<Dot>> kept = new ArrayList<>();

        for (var first : near) {
            for (var second : plane.near(first.dx(), first.dy(), 1)) {
                kept.add(second);
            }
        }

        assertThat(kept).map(it -> it.value().number()).containsExactly(0, 1, 0, 1, 2);
        assertThat(near).map(Plane.Neighbor::distance).containsExactly(0.0, 1.0);
    }

    @Test
    void aLoopThatOutlastsTheContentFails() {
        Runnable twoDots = () -> IntStream.range(0, 2).forEach(i -> grid.put(0, 0, new Dot(i)));
        fill(grid, twoDots);
        Iterator<Grid.Neighbor<Dot>> loop = grid.near(0, 0, 0).iterator();
        loop.next();

        fill(grid, twoDots);

        assertThatThrownBy(loop::next).isInstanceOf(ConcurrentModificationException.class);
    }

    /** A sort or a rank that took quadratic time would need minutes. */
    @Test
    void everybodyFitsIntoOneCell() {
        int all = 200_000;
        fill(grid, () -> IntStream.range(0, all).parallel().forEach(i -> grid.put(3, 3, new Dot(i * 7919 % all))));

        assertThat(IntStream.range(0, all).filter(i -> grid.rank(3, 3, new Dot(i)) != i || grid.count(2, 2, 1) != all))
                .isEmpty();
    }

    @Test
    void severalThreadsSortALargeSpaceAsOneSortsASmallOne() {
        Grid<Dot> large = Grid.of(Dot.class, 500, 400);
        int all = 100_000;
        fill(large, () -> IntStream.range(0, all)
                .parallel()
                .map(i -> i * 7919 % all)
                .forEach(i -> large.put(2 * i % 500, 2 * i / 500, new Dot(i))));

        assertThat(list(large.near(0, 0, 500)).stream().mapToInt(it -> it.value().number()).toArray())
                .isEqualTo(IntStream.range(0, all).toArray());
    }

    @Test
    void oneRunAtATimeHasASpace() {
        grid.shared().claim("first");
        fill(grid, () -> grid.put(1, 1, new Dot(1)));
        assertThatIllegalStateException().isThrownBy(() -> grid.shared().claim("second"))
                .withMessageContaining("the run first");

        grid.shared().release();
        grid.shared().claim("second");

        assertThat(grid.near(1, 1, 5)).isEmpty();
    }

    @Test
    void theStoredContentOfTheFirstFormatOpens() throws IOException {
        Plane<Everything> storedPlane = Plane.of(Everything.class, 10, 20, 2).wrapped();
        Grid<Everything> storedGrid = Grid.of(Everything.class, 10, 20);

        storedPlane.shared().restore(stored("plane-1.bin"));
        storedGrid.shared().restore(stored("grid-1.bin"));

        assertThat(list(storedPlane.near(0, 0, 10))).isEqualTo(
                IntStream.range(0, 4).mapToObj(i -> neighbor(i + 0.5, 2 * i, EXTREMES.get(i))).toList());
        assertThat(list(storedGrid.near(0, 0, 10))).isEqualTo(
                IntStream.range(0, 4).mapToObj(i -> new Grid.Neighbor<>(i, 2 * i, EXTREMES.get(i))).toList());
        assertThat(storedPlane.shared().content()).isEqualTo(stored("plane-1.bin"));
    }

    private static byte[] stored(String name) throws IOException {
        try (InputStream file = SpaceTest.class.getResourceAsStream("/stored/spaces/" + name)) {
            return file.readAllBytes();
        }
    }

    @Test
    void aDamagedOrForeignContentIsRefused() {
        fill(grid, () -> grid.put(1, 1, new Dot(1)));
        byte[] content = grid.shared().content();

        assertThatIllegalArgumentException().isThrownBy(() -> grid.wrapped().shared().restore(content))
                .withMessageContaining("come from a grid of 10 by 10 cells with (int number)");
        content[content.length - 1]++;
        assertThatIllegalArgumentException().isThrownBy(() -> grid.shared().restore(content))
                .withMessageContaining("damaged");
    }
}
