package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.PanicScope;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;

/** With real workers, where generated loops handle whole batches and cuts fall within turns. */
@Slow
class UndoOnThreadsTest {

    private final Stage stage = new Stage();
    private final ActorSystemBuilder builder = stage.builder().workers(1).askTimeout(Duration.ofMinutes(2));
    @TempDir private Path directory;

    private static Id<Witness> witness(Engine system) {
        return system.findOrSpawn(new Witness.Come("ann")).join();
    }

    private static long total(Engine system) {
        return system.ask(witness(system), new Witness.Total()).join();
    }

    /** Each call sends to the witness, sets a named timer or is silent, and each fifth is refused. */
    private void mixCalls(Id<Witness> witness) {
        AtomicInteger calls = new AtomicInteger();
        stage.does(1, world -> {
            int call = calls.getAndIncrement();
            if (call % 4 == 1) {
                world.timer("timer " + call).sendAfter(Duration.ofDays(1), witness, new Witness.Count(1));
            } else if (call % 4 != 0) {
                world.send(witness, new Witness.Count(1));
            }
            if (call % 5 == 0) {
                throw new RefusedException("no");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureWithinABatchOrABroadcastUndoesOnlyItsOwnCall(boolean broadcast) {
        try (Engine system = builder.blockBytes(1024).start()) {
            List<Id<Doer>> doers = IntStream.range(0, 2000).mapToObj(_ -> system.spawn(new Doer.Begin(0))).toList();
            mixCalls(witness(system));

            if (broadcast) {
                system.send(system.all(Doer.class), new Doer.Do(1));
            } else {
                system.sendAll(doers, doer -> doer, _ -> new Doer.Do(1));
            }

            assertThat(system.collect(system.all(Doer.class), new Doer.Calls(), Collectors.summingLong(n -> n - 1))
                    .join()).isEqualTo(1600);
            assertThat(total(system)).isEqualTo(800);
            assertThat(system.timers()).hasSize(400);
            await().until(() -> system.parked().count().join() == 400);
        }
    }

    @Test
    void aQuestionGetsItsReplyAlthoughALaterCallOfItsBroadcastIsUndone() {
        try (Engine system = builder.start()) {
            IntStream.range(0, 2000).forEach(_ -> system.spawn(new Doer.Begin(0)));
            Id<Witness> witness = witness(system);
            AtomicInteger calls = new AtomicInteger();
            stage.does(1, world -> {
                world.ask(witness, new Witness.Total()).thenSend(witness, _ -> new Witness.Count(1));
                if (calls.getAndIncrement() % 5 == 0) {
                    throw new RefusedException("no");
                }
            });

            system.send(system.all(Doer.class), new Doer.Do(1));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(total(system)).isEqualTo(1600));
        }
    }

    /** The message is made before, so the result does not depend on what the JIT has compiled. */
    @Test
    void aCallThatSendsOneMessageAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int calls = 50_000;
        try (Engine system = builder.start()) {
            Id<Witness> witness = witness(system);
            IntStream.range(0, calls).forEach(_ -> system.spawn(new Doer.Begin(0)));
            Witness.Count one = new Witness.Count(1);
            long[] allocated = new long[2];
            int[] call = {0};
            stage.does(1, world -> {
                world.send(witness, one);
                int index = call[0]++ % calls;
                if (index == 0 || index == calls - 1) {
                    allocated[index == 0 ? 0 : 1] = threads.getCurrentThreadAllocatedBytes();
                }
            });

            for (int round = 1; round <= 3; round++) { // the first ones load classes and fill the pool of blocks
                system.send(system.all(Doer.class), new Doer.Do(1));
                long expected = (long) round * calls;
                await().until(() -> total(system) == expected);
            }

            assertThat(allocated[1] - allocated[0]).as("less than a byte for each call").isLessThan(calls);
        }
    }

    @Test
    void aMillionSendsAreAllOrNothing() {
        try (Engine system = builder.start()) {
            Id<Witness> witness = witness(system);
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            stage.fails(1, world -> sendMillion(world, witness));
            stage.does(2, world -> sendMillion(world, witness));

            assertThat(system.ask(doer, new Doer.Ask(1))).failsWithin(Duration.ofMinutes(2));
            system.ask(doer, new Doer.Ask(2)).join();

            assertThat(total(system)).isEqualTo(1_000_000);
        }
    }

    private static void sendMillion(World world, Id<Witness> witness) {
        for (int i = 0; i < 1_000_000; i++) {
            world.send(witness, new Witness.Count(1));
        }
    }

    @Test
    void aHandlerThatSendsUntilItsStackOverflowsIsUndone() {
        try (Engine system = builder.start()) {
            Id<Witness> witness = witness(system);
            stage.does(1, world -> recurse(world, witness));

            assertThatThrownBy(system.ask(system.spawn(new Doer.Begin(0)), new Doer.Ask(1))::join)
                    .hasCauseInstanceOf(HandlerFailedException.class)
                    .hasRootCauseInstanceOf(StackOverflowError.class);

            assertThat(total(system)).isZero();
        }
    }

    @SuppressWarnings("InfiniteRecursion") // the mistake under test
    private static void recurse(World world, Id<Witness> witness) {
        world.send(witness, new Witness.Count(1));
        recurse(world, witness);
    }

    @Test
    void aHandlerThatSendsUntilMemoryEndsIsUndoneAndGivesItBack() {
        try (Engine system = builder.memoryLimit(64 << 20).start()) {
            Id<Witness> witness = witness(system);
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            stage.does(1, world -> IntStream.range(0, 10).forEach(_ -> sendMillion(world, witness)));
            stage.does(2, world -> sendMillion(world, witness));

            assertThatThrownBy(system.ask(doer, new Doer.Ask(1))::join).hasCauseInstanceOf(HandlerFailedException.class)
                    .hasRootCauseInstanceOf(OutOfMemoryError.class);
            system.ask(doer, new Doer.Ask(2)).join();

            assertThat(total(system)).isEqualTo(1_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void parkedAndHeldMessagesOutliveARestart(boolean commits) {
        FastDisk.use(builder).snapshots(SnapshotSettings.in(directory)).commits(commits).keepOrder("Account", true);
        try (Engine system = builder.start()) {
            Id<Witness> witness = witness(system);
            stage.fails(1, world -> world.send(witness, new Witness.Count(100)));
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            system.send(doer, new Doer.Do(1));
            system.send(new Doer.Account.Open("a", 0), new Doer.Account.Book(1));
            system.spawn(new Doer.Begin(1));
            await().until(() -> system.parked().count().join() == 1 && system.panics().size() == 2);
        }
        stage.does(1, world -> world.send(new Witness.Come("ann"), new Witness.Count(1)));

        try (Engine system = builder.start()) {
            system.parked().retry(_ -> true).join();
            await().until(() -> total(system) >= 3 && system.panics().isEmpty());
            assertThat(total(system)).isEqualTo(3);
        }
    }

    @Test
    void aTypeWithTooManyParkedMessagesPanicsAndLosesNone() {
        try (Engine system = builder.start()) {
            Id<Witness> witness = witness(system);
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            stage.does(1, world -> {
                world.send(witness, new Witness.Count(-1));
                throw new RefusedException("no");
            });

            system.sendAll(IntStream.range(0, 100_010).boxed().toList(), _ -> doer, _ -> new Doer.Do(1));
            await().until(() -> !system.panics().isEmpty());

            assertThat(system.panics()).singleElement().matches(panic -> panic.scope() == PanicScope.TYPE);
            assertThat(total(system)).isZero();
            stage.does(1, world -> world.send(witness, new Witness.Count(1)));
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            await().until(() -> system.parked().count().join() == 100_000);
            system.parked().retry(_ -> true).join();
            await().until(() -> total(system) == 100_010);
        }
    }

    @Test
    void theLogIsBoundedShowsEachKindOfFailureAndHasTheTrace() {
        ThreadLocal<@Nullable TraceContext> current = new ThreadLocal<>();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8) {
            @Override
            public void println(@Nullable String line) { // as a logger would with its MDC
                TraceContext context = current.get();
                super.println(context == null ? line : context.text() + " " + line);
            }
        });
        try (Engine system = builder.contextPropagator(new Propagator(current)).start()) {
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            stage.fails(1);
            stage.does(2, _ -> {
                throw new UnsupportedOperationException();
            });
            List<CompletableFuture<List<String>>> asked =
                    IntStream.range(0, 10_000).mapToObj(_ -> system.ask(doer, new Doer.Ask(1))).toList();

            current.set(new TraceContext("trace-7", null));
            CompletableFuture<?> other = system.ask(doer, new Doer.Ask(2));
            current.remove();

            assertThat(other).failsWithin(Duration.ofMinutes(2));
            await().until(() -> asked.stream().allMatch(CompletableFuture::isCompletedExceptionally));
            assertThat(system.inspector().failures("Doer")).isEqualTo(10_001);
        } finally {
            System.setErr(err);
        }

        String text = log.toString(StandardCharsets.UTF_8);
        assertThat(text.lines().filter(line -> line.contains("The call is undone"))).hasSizeBetween(11, 200)
                .anyMatch(line -> line.startsWith("trace-7 "));
        assertThat(text).contains("UnsupportedOperationException");
    }

    private record Propagator(ThreadLocal<@Nullable TraceContext> current) implements ContextPropagator {

        @Override
        public @Nullable TraceContext capture() {
            return current.get();
        }

        @Override
        public Scope restore(TraceContext context) {
            TraceContext before = current.get();
            current.set(context);
            return _ -> current.set(before);
        }

        @Override
        public Scope handle(TraceContext context, String actorType, Class<?> message) {
            return restore(context);
        }
    }

    @Test
    void aTracedCallIsUndoneAlthoughItsContextEndsWithIt() {
        ThreadLocal<@Nullable TraceContext> current = new ThreadLocal<>();
        try (Engine system = builder.contextPropagator(new Propagator(current)).start()) {
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            mixCalls(witness(system));

            for (int i = 0; i < 20; i++) {
                current.set(new TraceContext("trace-" + i, null));
                system.send(doer, new Doer.Do(1));
            }
            current.remove();

            assertThat(system.ask(doer, new Doer.Calls()).join()).isEqualTo(17);
            assertThat(total(system)).isEqualTo(8);
        }
    }
}
