package com.example.epidemic;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.epidemic.Interruption.Moment;
import com.example.epidemic.Machines.Signal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The profile {@code cluster} on three processes, of which machine 0 drives. */
@Timeout(900)
@Tag("slow")
class ThreeMachinesTests {

    private static Interruption interruption;

    @TempDir private Path results;

    @BeforeAll
    static void runOnOneWorker(@TempDir Path expected) {
        interruption = new Interruption(expected);
    }

    /**
     * In six cases, each machine gets each signal, and each moment occurs. The seed picks one with each signal, and
     * {@code -Dtest.effort=3} takes all.
     */
    static Stream<Arguments> signals() {
        Random random = new Random(Interruption.SEED);
        int first = random.nextInt(Moment.values().length);
        int stride = Math.ceilDiv(3, Math.max(1, Integer.getInteger("test.effort", 1)));
        List<Arguments> all = IntStream.range(0, 6)
                .mapToObj(i -> Arguments.of(i / 2, Signal.values()[i % 2],
                        Moment.values()[(first + i) % Moment.values().length], new Random(random.nextLong())))
                .toList();
        return IntStream.iterate(Math.floorMod(Interruption.SEED, stride), i -> i < all.size(), i -> i + stride)
                .mapToObj(all::get);
    }

    @Test
    void theyWriteTheFilesOfOneWorker() throws IOException {
        interruption.checkUndisturbed(3, results);
    }

    @ParameterizedTest(name = "machine {0}, {1}, {2}")
    @MethodSource("signals")
    void theFilesAreTheSameAfterAnyOneHasEnded(int victim, Signal signal, Moment moment, Random random)
            throws IOException {
        interruption.check(3, results, victim, signal, moment, random);
    }
}
