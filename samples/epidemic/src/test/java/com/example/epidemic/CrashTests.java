package com.example.epidemic;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

import com.example.epidemic.Interruption.Moment;
import com.example.epidemic.Machines.Signal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(900)
@Tag("slow")
class CrashTests {

    @Test
    void aKilledProcessGoesOnToTheSameFiles(@TempDir Path expected, @TempDir Path results) throws IOException {
        new Interruption(expected).check(1, results, 0, Signal.KILL, Moment.TICK, new Random(Interruption.SEED));
    }
}
