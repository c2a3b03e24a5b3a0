package io.kay.benchmarks.scale;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.kay.Id;
import io.kay.benchmarks.harness.Forks;
import io.kay.benchmarks.harness.Metric;
import io.kay.engine.Engine;

/** A JVM of its own that continues from a snapshot, and handles a message as soon as it can. */
final class Restarted {

    private static final double NANOS_PER_MILLI = 1e6;

    private Restarted() {}

    /** What the JVM does: {@code directory id}. */
    public static void main(String[] arguments) {
        long begin = System.nanoTime();
        try (Engine engine = KayScale.start(Path.of(arguments[0]),
                new Sample(1, 1))) {
            long number = engine.ask(new Id<Grain>(Long.parseLong(arguments[1])), new Grain.WhichNumber()).join();
            long handled = System.nanoTime();
            long sinceStart = System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
            System.out.println(sinceStart + " " + (handled - begin) / NANOS_PER_MILLI + " " + number);
        }
    }

    /** Starts it some times; the middle time counts. */
    static void measure(Path directory, long id, int starts, Map<Metric, Double> figures)
            throws IOException, InterruptedException {
        List<Double> fromJvm = new ArrayList<>();
        List<Double> fromMain = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            String[] said = start(directory, id).split(" ", -1);
            fromJvm.add(Double.parseDouble(said[0]));
            fromMain.add(Double.parseDouble(said[1]));
        }
        figures.put(ScaleTable.RESTART, fromJvm.stream().sorted().skip(starts / 2).findFirst().orElseThrow());
        figures.put(ScaleTable.BUILD, fromMain.stream().sorted().skip(starts / 2).findFirst().orElseThrow());
    }

    private static String start(Path directory, long id) throws IOException, InterruptedException {
        return Forks.restart(Forks.command("-Xmx512m", "-cp",
                System.getProperty("java.class.path"), Restarted.class.getName(), directory.toString(),
                Long.toString(id)));
    }
}
