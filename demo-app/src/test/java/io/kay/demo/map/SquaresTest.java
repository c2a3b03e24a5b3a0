package io.kay.demo.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class SquaresTest {

    private static final int LEVELS = 4;

    private final CityMap map = GeneratedCity.of(1);
    private final Squares squares = Squares.of(map, LEVELS);

    @Test
    void eachRoadLiesInOneSquareOfEachLevel() {
        for (int road = 0; road < map.roads(); road++) {
            for (int level = 0; level < LEVELS; level++) {
                Squares.Square square = squares.all().get(squares.of(level, road));
                Bounds street = Bounds.of(map.street(road).shape());

                assertThat(square.level()).isEqualTo(level);
                assertThat(square.bounds().with(street)).isEqualTo(square.bounds());
            }
        }
    }

    @Test
    void aSquareHasUpToFourOnTheNextLevel() {
        for (int level = 0; level < LEVELS; level++) {
            int each = level;
            assertThat(squares.all().stream().filter(square -> square.level() == each).count())
                    .isBetween(1L, 1L << 2 * level);
        }
        assertThat(squares.all().getFirst().bounds()).isEqualTo(map.bounds());
    }

    @Test
    void someSquaresHaveTheirRoads() {
        int square = squares.of(LEVELS - 1, 100);

        RoadSet roads = squares.roads(number -> number == square);

        assertThat(IntStream.range(0, map.roads()))
                .allMatch(road -> roads.contains(road) == (squares.of(LEVELS - 1, road) == square));
    }
}
