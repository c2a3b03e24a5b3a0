package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;

/**
 * Calls the handlers of {@link RandomLoops} on kay and on an ordinary object, and compares all elements. It runs in a
 * process with a tiny young generation, where a garbage collection at each element costs little.
 */
public final class LoopRun {

    private static final int BATCHES = 16;
    private static final long BATCH = 40;

    private static volatile boolean collects;
    @SuppressWarnings("UnusedVariable") // keeps the JIT from removing the allocation
    private static volatile byte[] filler = new byte[0];

    private LoopRun() {}

    static void inProcess(long seed, Path directory) throws Exception {
        assertThat(Compiler.JAVAC.compile(directory, List.of(), RandomLoops.source(seed))).isEmpty();
        Process process = Jvm
                .quick("--enable-native-access=ALL-UNNAMED", "-Xms64m", "-Xmx64m", "-Xmn1m",
                        "-XX:MaxDirectMemorySize=1g")
                .main(LoopRun.class, String.valueOf(seed), directory.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
    }

    /** Collects the objects that have grown old during a loop, too. That takes too long for each element. */
    public static void collectAll() {
        if (collects) {
            System.gc();
        }
    }

    /** Allocates until the young objects have been collected. */
    public static void collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        while (collects && !garbage.refersTo(null)) {
            filler = new byte[32 << 10];
        }
    }

    public static void main(String[] args) throws Exception {
        Random random = new Random(Long.parseLong(args[0]));
        Class<?> type = Compiler.load("Stock", Path.of(args[1]));
        Object ordinary = type.getConstructor().newInstance();
        try (Engine kay =
                new ActorSystemBuilder().actorType(type).workers(1).askTimeout(Duration.ofMinutes(5)).start()) {
            Object reference = kay.actors(type).of("only");
            for (int batch = 0; batch < BATCHES; batch++) {
                call(type, ordinary, "grow", BATCH);
                call(type, reference, "grow", BATCH);
            }
            for (int number = 0; number < RandomLoops.HANDLERS; number++) {
                long n = 1 + random.nextInt(100);
                call(type, ordinary, "h" + number, n);
                collects = true;
                call(type, reference, "h" + number, n);
                collects = false;
                for (int collection = 0; collection < 3; collection++) {
                    assertThat(call(type, reference, "shown", collection))
                            .as("%s after h%d(%d)", PlainRun.DIFFERS, number, n)
                            .isEqualTo(call(type, ordinary, "shown", collection));
                }
            }
        }
    }

    private static String call(Class<?> type, Object target, String method, long n) throws Exception {
        return String.valueOf(type.getMethod(method, long.class).invoke(target, n));
    }
}
