package io.kay.demo.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;

@Slow
class DistrictsTest {

    private final CityMap map = GeneratedCity.of(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7})
    void allHaveAboutTheSameLengthOfRoads(int count) {
        Districts districts = Districts.of(map, count);
        double[] metres = new double[count];
        IntStream.range(0, map.roads()).forEach(road -> metres[districts.of(road)] += map.length(road));
        double mean = IntStream.range(0, count).mapToDouble(i -> metres[i]).average().orElseThrow();

        assertThat(districts.count()).isEqualTo(count);
        assertThat(districts.borders()).hasSize(count - 1).isSorted();
        assertThat(Arrays.stream(metres).boxed())
                .allSatisfy(each -> assertThat(each).isBetween(0.9 * mean, 1.1 * mean));
    }

    @Test
    void everyMachineCutsTheMapInTheSameWay() {
        Districts one = Districts.of(map, 3);
        Districts other = Districts.of(GeneratedCity.of(1), 3);

        assertThat(IntStream.range(0, map.roads())).allMatch(road -> one.of(road) == other.of(road));
    }

    @Test
    void bothDirectionsOfAStreetAreInOneDistrict() {
        Districts districts = Districts.of(map, 3);
        int[] ofStreet = new int[map.streets().size()];
        IntStream.range(0, map.roads()).forEach(road -> ofStreet[map.streetNumber(road)] = districts.of(road));

        assertThat(IntStream.range(0, map.roads()))
                .allMatch(road -> ofStreet[map.streetNumber(road)] == districts.of(road));
    }

    @Test
    void aMapWithTooFewStreetsIsRefused() {
        MapBuilder builder = new MapBuilder(new double[] {0, 100}, new double[] {0, 0});
        builder.add(new MapBuilder.Way("", RoadClass.PRIMARY, 10, 1, false, new int[] {0, 1}));

        assertThatIllegalArgumentException().isThrownBy(() -> Districts.of(builder.build(""), 3))
                .withMessageContaining("3 districts");
    }
}
