package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** Counts the workers and threads of pods in a process that sees 64 CPUs. */
@Slow
class PodThreadsTest {

    private static final int DOMAINS = 8;

    @Test
    void theDomainsOfAPodDivideItsCores(@TempDir Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = Jvm.quick("-XX:ActiveProcessorCount=64", "-Xmx512m")
                .main(Counting.class, directory.toString(), Integer.toString(FreePorts.two()),
                        Integer.toString(FreePorts.two()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        // The second pod has set kay.workers. Threads are started only when they are needed.
        assertThat(Files.readAllLines(output)).contains("first: 64 workers on fewer threads", "partitions: 64")
                .anyMatch(line -> line.startsWith("second: 12 workers"));
    }

    static final class Counting {

        private Counting() {}

        public static void main(String[] arguments) {
            MemoryStore store = new MemoryStore(Path.of(arguments[0]));
            LocalConsensus.Group group = new LocalConsensus.Group(false);
            try {
                ClusteredSystem first = start("first", Integer.parseInt(arguments[1]), 0, store, group);
                Pods.awaitSpread(first);
                print(first);
                System.out.println("partitions: "
                        + first.systems().getFirst().inspector().type("Desk").orElseThrow().partitions().size());
                ClusteredSystem second = start("second", Integer.parseInt(arguments[2]), 3, store, group);
                Pods.awaitSpread(first, second);
                print(second);
            } catch (RuntimeException | AssertionError e) {
                e.printStackTrace(System.out);
            }
            Runtime.getRuntime().halt(0);
        }

        private static ClusteredSystem start(String name, int port, int workers, MemoryStore store,
                LocalConsensus.Group group) {
            ClusteredSystem pod = ClusteredSystem.joinLater(Pods.settings(name, port),
                    builder(name, workers).actorTypes(), List.of(), Pods.TIMEOUT, new FixedDomains(DOMAINS,
                            store, start -> new LocalConsensus(group, name, start), _ -> builder(name, workers)));
            pod.start();
            return pod;
        }

        private static ActorSystemBuilder builder(String name, int workers) {
            ActorSystemBuilder builder = new ActorSystemBuilder().name(name).actorType(Desk.class).commits(true);
            return workers == 0 ? builder : builder.workers(workers);
        }

        private static void print(ClusteredSystem pod) {
            int workers = pod.systems().stream().mapToInt(domain -> domain.inspector().system().workers().size()).sum();
            long threads = Thread.getAllStackTraces()
                    .keySet()
                    .stream()
                    .filter(thread -> thread.getName().matches(pod.machine() + "-worker-.*\\d"))
                    .count();
            System.out.println(pod.machine() + ": " + workers + " workers on " + (threads < workers ? "fewer" : threads)
                    + " threads");
        }
    }

    @ActorType
    abstract static class Desk implements Actor<Desk> {}
}
