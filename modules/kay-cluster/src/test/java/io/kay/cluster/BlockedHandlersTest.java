package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.SlowCall;
import io.kay.SnapshotSettings;
import io.kay.cluster.Porter.Block;
import io.kay.cluster.Porter.Count;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** The domains of a pod share their threads and their commits, but a handler holds up only its own. */
@Slow
class BlockedHandlersTest {

    private static final int DOMAINS = 4;

    @TempDir Path directory;
    private Pods pods;
    private ClusteredSystem pod;
    private ActorSystem front;
    private List<Id<Porter>> porters;

    @BeforeEach
    void open() {
        pods = new Pods(new MemoryStore(directory));
        Porter.DOOR.set(new CountDownLatch(1));
        Porter.BLOCKED.drainPermits();
        Porter.INTERRUPTED.drainPermits();
    }

    @AfterEach
    void close() {
        Porter.DOOR.get().countDown();
        pods.close();
    }

    private ClusteredSystem start(Supplier<ActorSystemBuilder> builders) {
        ClusteredSystem started = pods.join(DOMAINS, builders);
        started.start();
        return started;
    }

    private void hire(Supplier<ActorSystemBuilder> builders) {
        pod = start(builders);
        Pods.awaitSpread(pod);
        front = pod.system();
        porters = Porter.hire(pod);
    }

    private CompletableFuture<Long> block(Id<Porter> porter) {
        CompletableFuture<Long> answer = front.ask(porter, new Block());
        Porter.BLOCKED.acquireUninterruptibly();
        return answer;
    }

    private Engine domainOf(Id<Porter> porter) {
        return pod.systems().stream().filter(one -> one.domain() == Id.domain(porter.bits())).findAny().orElseThrow();
    }

    @Test
    void whileAllOtherDomainsBlockOneGoesOnAcknowledging() {
        hire(() -> Porter.builder().workers(2));
        List<Id<Porter>> slow = porters.subList(1, DOMAINS);
        List<CompletableFuture<Long>> blocked = slow.stream().map(this::block).toList();
        // These ask the blocked domains for commits, whose cuts wait.
        List<CompletableFuture<Void>> sent = slow.stream()
                .map(porter -> CompletableFuture.runAsync(() -> front.send(porter, new Count()),
                        Thread::startVirtualThread))
                .toList();

        for (long call = 1; call <= 100; call++) {
            assertThat(front.ask(porters.getFirst(), new Count()).join()).isEqualTo(call);
        }

        assertThat(blocked).noneMatch(CompletableFuture::isDone);
        assertThat(sent).noneMatch(CompletableFuture::isDone);
        Porter.DOOR.get().countDown();
        assertThat(blocked).extracting(CompletableFuture::join).containsOnly(1L);
        sent.forEach(CompletableFuture::join);
        assertThat(slow).extracting(porter -> front.ask(porter, new Count()).join()).containsOnly(3L);
    }

    @Test
    void aSlowHandlerIsReportedByItsOwnDomainWithTheThreadThatRunsIt() {
        hire(() -> Porter.builder().name("lodge").slowHandler(Duration.ofMillis(50)));
        eventually(() -> assertThat(threads("lodge-watch")).hasSize(DOMAINS + 1)
                .allMatch(thread -> thread.getState() == Thread.State.WAITING));

        var _ = block(porters.getFirst());

        eventually(() -> assertThat(domainOf(porters.getFirst()).inspector().slowCalls()).hasSize(1));
        SlowCall call = domainOf(porters.getFirst()).inspector().slowCalls().getFirst();
        assertThat(call.toString()).contains("Porter.block");
        assertThat(threads(call.worker())).singleElement()
                .satisfies(thread -> assertThat(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("block")));
        assertThat(domainOf(porters.getLast()).inspector().slowCalls()).isEmpty();
    }

    private static List<Thread> threads(String name) {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().equals(name)).toList();
    }

    @Test
    void allHandlersRunOnThreadsOfTheFactoryWhichEndWithThePod() {
        List<Thread> made = new CopyOnWriteArrayList<>();
        hire(() -> Porter.builder().threads(work -> {
            Thread thread = new Thread(work);
            made.add(thread);
            return thread;
        }));
        var _ = block(porters.get(0));
        var _ = block(porters.get(1));

        long carrier = front.ask(porters.get(2), new Porter.Carrier()).join();

        assertThat(made).extracting(Thread::threadId).contains(carrier);
        Porter.DOOR.get().countDown();
        pod.close();
        eventually(() -> assertThat(made).noneMatch(Thread::isAlive));
    }

    @Test
    void theStopOfADomainInterruptsItsHandlerAndNoOther() {
        hire(() -> Porter.builder().snapshots(SnapshotSettings.in(Path.of("")).patience(Duration.ofMillis(200))));
        Engine stopped = domainOf(porters.get(0));
        var _ = block(porters.get(0));
        CompletableFuture<Long> other = block(porters.get(1));

        stopped.stopInBackground(Duration.ZERO).exceptionally(_ -> 0L).join();

        assertThat(Porter.INTERRUPTED.availablePermits()).isOne();
        // The pod starts the domain again, from its last commit.
        var _ = Passbooks.answer(() -> front.ask(porters.get(0), new Porter.Carrier()));
        assertThat(front.ask(porters.get(0), new Count()).join()).isOne();
        Porter.DOOR.get().countDown();
        assertThat(other.join()).isOne();
    }

    @Test
    void aMoveWaitsForABlockedHandlerAndKeepsWhatItHasAnswered() {
        hire(Porter::builder);
        List<CompletableFuture<Long>> blocked = porters.stream().map(this::block).toList();
        CompletableFuture<ClusteredSystem> second =
                CompletableFuture.supplyAsync(() -> start(Porter::builder), Thread.ofPlatform()::start);
        eventually(() -> assertThat(pod.table().isSettled()).isFalse());

        Porter.DOOR.get().countDown();

        assertThat(blocked).extracting(CompletableFuture::join).containsOnly(1L);
        Pods.awaitSpread(pod, second.join());
        assertThat(porters).extracting(porter -> front.ask(porter, new Count()).join()).containsOnly(2L);
    }

    @Test
    void aHandlerThatExitsIsRolledBackAndThePodStops() throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = Jvm.quick()
                .main(Exiting.class, directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(output)).contains("the other has counted 1", "after the restart: 1 panic",
                "counted 2 and 2");
        assertThat(process.exitValue()).isEqualTo(7);
    }

    /** Its store is on the heap, so the shutdown hook also starts the next pod. */
    static final class Exiting {

        private Exiting() {}

        public static void main(String[] arguments) throws InterruptedException {
            Pods pods = new Pods(new MemoryStore(Path.of(arguments[0])));
            pods.drainTimeout = Duration.ofSeconds(20); // the stop waits a tenth of it for the handler
            ClusteredSystem pod = pods.join(2, Porter::builder);
            pod.start();
            List<Id<Porter>> porters = Porter.hire(pod);
            pod.system().ask(porters.get(0), new Count()).join();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                System.out.println("the other has counted " + pod.system().ask(porters.get(1), new Count()).join());
                pod.close();
                ClusteredSystem next = pods.join(2, Porter::builder);
                next.start();
                ActorSystem front = next.system();
                System.out.println("after the restart: " + front.panics().size() + " panic");
                front.rollBackAndDrop(_ -> true).join();
                System.out.println("counted " + front.ask(porters.get(0), new Count()).join() + " and "
                        + front.ask(porters.get(1), new Count()).join());
            }));
            var _ = pod.system().ask(porters.get(0), new Porter.Exit(7));
            new CountDownLatch(1).await();
        }
    }
}
