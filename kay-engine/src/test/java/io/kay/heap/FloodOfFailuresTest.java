package io.kay.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** A handler throws for each of a million messages, in a process with commits and 256 MB each on and off the heap. */
@Slow
@Timeout(900)
class FloodOfFailuresTest {

    private static final int MILLION = 1_000_000;
    private static final int BATCH = 10_000;
    private static final int MAX_LOG_BYTES = 1 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final ConditionFactory EVENTUALLY = await().atMost(PATIENCE).pollInSameThread();

    private static volatile boolean fixed;

    @TempDir private Path directory;

    enum Flood {
        QUESTIONS, MESSAGES, BROADCAST, DROPPED
    }

    @ActorType
    abstract static class Faulty implements Actor<Faulty> {

        record Begin() implements Spawning<Faulty> {}

        record Add() implements Message<Faulty> {}

        record Try() implements Question<Faulty, Long> {}

        record Read() implements Question<Faulty, Long> {}

        protected abstract long count();

        protected abstract void count(long value);

        @Spawn
        void begin(Begin begin) {}

        @Receive
        void add(Add add) {
            count(count() + 1);
            if (!fixed) {
                throw new IllegalStateException("The bug");
            }
        }

        @Receive
        long attempt(Try question) {
            add(new Add());
            return count();
        }

        @Receive
        long read(Read read) {
            return count();
        }
    }

    @ActorType
    abstract static class Sound implements Actor<Sound> {

        record Begin() implements Spawning<Sound> {}

        record Next() implements Question<Sound, Long> {}

        protected abstract long count();

        protected abstract void count(long value);

        @Spawn
        void begin(Begin begin) {}

        @Receive
        long next(Next next) {
            count(count() + 1);
            return count();
        }
    }

    @Test
    void questionsFailOneByOneAndPauseNothing() throws Exception {
        assertThat(run(Flood.QUESTIONS)).contains("The call is undone");
    }

    @Test
    void messagesPauseOnlyTheirTypeAndAreAllHandledAfterTheFix() throws Exception {
        assertThat(run(Flood.MESSAGES)).contains("The message is parked", "Faulty cannot park");
    }

    @Test
    void soIsABroadcastToAMillionInstances() throws Exception {
        assertThat(run(Flood.BROADCAST)).contains("The message is parked", "Faulty cannot park");
    }

    @Test
    void withoutAFixTheyCanAllBeDropped() throws Exception {
        assertThat(run(Flood.DROPPED)).contains("Faulty cannot park");
    }

    /** Returns the log. */
    private String run(Flood flood) throws Exception {
        Path log = directory.resolve("log.txt");
        Process child = Jvm
                .ordinary("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError",
                        "-Dorg.slf4j.simpleLogger.log.io.kay.Panic=info")
                .main(getClass(), directory.resolve("state").toString(), flood.name())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int status = child.waitFor();
            assertThat(Files.size(log)).as("Bytes in the log").isLessThan(MAX_LOG_BYTES);
            String text = Files.readString(log);
            assertThat(status).as(text).isZero();
            System.out.println(flood + ": " + text.lines().count() + " lines, " + text.length() + " bytes in the log");
            return text;
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    // The process

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Engine system = new ActorSystemBuilder().workers(2)
                .askTimeout(PATIENCE)
                .inboxWait(PATIENCE)
                .memoryLimit(256 << 20)
                .failurePolicy(FailurePolicy.UNDO)
                .snapshots(SnapshotSettings.in(Path.of(args[0])))
                .commits(true)
                .actorType(Faulty.class)
                .actorType(Sound.class)
                .start();
        Id<Sound> sound = system.spawn(new Sound.Begin());
        AtomicLong served = new AtomicLong();
        Runnable serve =
                () -> assertThat(system.ask(sound, new Sound.Next()).join()).isEqualTo(served.incrementAndGet());

        switch (Flood.valueOf(args[1])) {
            case QUESTIONS -> ask(system, serve);
            case MESSAGES -> {
                send(system, serve);
                mend(system, serve);
            }
            case BROADCAST -> {
                system.together(() -> IntStream.range(0, MILLION).forEach(_ -> system.spawn(new Faulty.Begin())));
                system.send(system.all(Faulty.class), new Faulty.Add());
                mend(system, serve);
            }
            case DROPPED -> {
                send(system, serve);
                drop(system, serve);
            }
        }
        assertThat(system.panics()).isEmpty();
        assertThat(system.parked().count().join()).isZero();
        Runtime.getRuntime().halt(0);
    }

    private static void ask(Engine system, Runnable serve) {
        Id<Faulty> faulty = system.spawn(new Faulty.Begin());
        for (int asked = 0; asked < MILLION; asked += BATCH) {
            List<CompletableFuture<Boolean>> failed = IntStream.range(0, BATCH)
                    .mapToObj(_ -> system.ask(faulty, new Faulty.Try())
                            .handle((_, failure) -> failure instanceof HandlerFailedException))
                    .toList();
            serve.run();
            assertThat(failed.stream().filter(CompletableFuture::join).count()).isEqualTo(BATCH);
        }
        assertThat(total(system)).isZero();
    }

    private static void send(Engine system, Runnable serve) {
        List<Id<Faulty>> faulty = IntStream.range(0, 10).mapToObj(_ -> system.spawn(new Faulty.Begin())).toList();
        List<Integer> batch = IntStream.range(0, BATCH).boxed().toList();
        for (int sent = 0; sent < MILLION; sent += BATCH) {
            system.sendAll(batch, number -> faulty.get(number % faulty.size()), _ -> new Faulty.Add());
            serve.run();
        }
    }

    private static void mend(Engine system, Runnable serve) {
        EVENTUALLY.until(() -> {
            serve.run();
            return system.isPanicked();
        });
        assertThat(system.panics())
                .allMatch(panic -> panic.scope() == PanicScope.TYPE && panic.type().equals("Faulty"));
        assertThat(system.parked().count().join()).isBetween(1L, 200_000L);
        serve.run();

        fixed = true;
        EVENTUALLY.until(() -> { // a partition may still be about to record its panic, or to park a message
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            system.parked().retry(_ -> true).join();
            return !system.isPanicked() && total(system) >= MILLION;
        });
        assertThat(total(system)).isEqualTo(MILLION);
    }

    private static void drop(Engine system, Runnable serve) {
        AtomicLong dropped = new AtomicLong();
        EVENTUALLY.until(() -> {
            serve.run();
            dropped.addAndGet(system.parked().drop(_ -> true).join());
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            return dropped.get() >= MILLION;
        });
        assertThat(dropped).hasValue(MILLION);
        assertThat(total(system)).isZero();
    }

    private static long total(Engine system) {
        return system.collect(system.all(Faulty.class), new Faulty.Read(), Collectors.summingLong(count -> count))
                .join();
    }
}
