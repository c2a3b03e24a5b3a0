package io.kay.space;

import static io.kay.space.Fills.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayerTest {

    private record Put(int x, int y, int number) {}

    private static int[] numbers(Layer layer) {
        return IntStream.range(0, layer.columns() * layer.rows())
                .map(cell -> layer.get(cell % layer.columns(), cell / layer.columns()))
                .toArray();
    }

    private static void putAll(List<Put> puts, Layer layer) {
        layer.shared().open();
        puts.parallelStream().forEach(put -> layer.put(put.x, put.y, put.number));
        layer.shared().seal();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoMachinesHaveTheNumbersOfAnArrayThatGetsAllPuts(boolean sums) {
        Random random = new Random(1);
        Layer here = sums ? Layer.ofSums(300, 170) : Layer.ofMaxima(300, 170);
        Layer there = sums ? Layer.ofSums(300, 170) : Layer.ofMaxima(300, 170);
        int[] expected = new int[300 * 170];
        for (int count : new int[] {2, 0, 100_000, 500}) {
            List<Put> puts = IntStream.range(0, count)
                    .mapToObj(_ -> new Put(random.nextInt(300), random.nextInt(170), random.nextInt()))
                    .toList();
            putAll(puts.subList(0, count / 2), here);
            putAll(puts.subList(count / 2, count), there);
            assertThat(numbers(here)).as("before the phase has ended").isEqualTo(expected);

            byte[] fromHere = here.shared().puts();
            here.shared().show(List.of(there.shared().puts()));
            there.shared().show(List.of(fromHere));

            for (Put put : puts) {
                int cell = put.y * 300 + put.x;
                expected[cell] = sums ? expected[cell] + put.number : Math.max(expected[cell], put.number);
            }
            assertThat(numbers(here)).isEqualTo(expected).isEqualTo(numbers(there));
        }
    }

    @Test
    void thePutsOfAFailedPhaseNeverCount() {
        Layer layer = Layer.ofSums(2, 1);
        putAll(List.of(new Put(0, 0, 5)), layer);

        fill(layer, () -> layer.put(1, 0, 7));

        assertThat(numbers(layer)).containsExactly(0, 7);
    }

    @Test
    void aCheckpointOfTheFirstFormatReplacesAllNumbers() throws IOException {
        byte[] stored;
        try (InputStream file = LayerTest.class.getResourceAsStream("/stored/spaces/layer-1.bin")) {
            stored = file.readAllBytes();
        }
        Layer layer = Layer.ofSums(2, 2);
        fill(layer, () -> IntStream.range(0, 4).forEach(cell -> layer.put(cell % 2, cell / 2, 9)));

        layer.shared().restore(stored);

        assertThat(numbers(layer)).containsExactly(Integer.MIN_VALUE, 0, -1, Integer.MAX_VALUE);
        assertThat(layer.shared().content()).isEqualTo(stored);
        assertThatIllegalArgumentException().isThrownBy(() -> Layer.ofMaxima(2, 2).shared().restore(stored))
                .withMessageContaining("come from a grid of 2 by 2 cells with sums");
        layer.shared().release();
        assertThat(numbers(layer)).containsOnly(0);
    }

    @Test
    void aPlaceOutsideAndAPutBetweenPhasesAreRefused() {
        Layer layer = Layer.ofMaxima(3, 2);

        assertThatIllegalArgumentException().isThrownBy(() -> layer.get(3, 0)).withMessageContaining("(3, 0)");
        assertThatIllegalArgumentException().isThrownBy(() -> layer.put(0, -1, 1)).withMessageContaining("y below 2");
        assertThatIllegalStateException().isThrownBy(() -> layer.put(0, 0, 1)).withMessageContaining("fills(");
        assertThatIllegalArgumentException().isThrownBy(() -> Layer.ofSums(1 << 16, 1 << 16))
                .withMessageContaining("65536 by 65536");
    }
}
