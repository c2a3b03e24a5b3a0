package io.kay.stuck;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.SingleCalls;

/** Its handlers misbehave only in the process of {@link #main}. In a test's own process they are the fixed build. */
@ActorType
abstract class Report implements Actor<Report> {

    static final int DIED = 9;

    private static final AtomicReference<Fault> FAULT = new AtomicReference<>(Fault.NONE);

    enum Fault {
        NONE, LOOP, HALT, FREEZE,
        /** The process dies before any handler runs, as by a kill. */
        KILL
    }

    record Begin() implements Spawning<Report> {}

    record Render(boolean bad) implements Message<Report> {}

    record Schedule() implements Message<Report> {}

    record Pages() implements Question<Report, Long> {}

    record IsWatched() implements Question<Report, Boolean> {}

    abstract long pages();

    abstract void pages(long value);

    abstract Alarm deadline();

    @Spawn
    void begin(Begin begin) {}

    @Receive
    void render(Render render) {
        pages(pages() + 1);
        if (render.bad()) {
            misbehave();
        }
    }

    @Receive
    void schedule(Schedule schedule) {
        deadline().after(Duration.ZERO);
    }

    @OnAlarm("deadline")
    void due() {
        pages(pages() + 100);
        misbehave();
    }

    @Receive
    long tell(Pages question) {
        return pages();
    }

    @Receive
    boolean watched(IsWatched question) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(SingleCalls.class.getName())));
    }

    private static void misbehave() {
        Fault fault = FAULT.get();
        while (fault == Fault.LOOP) {
            Thread.onSpinWait();
        }
        if (fault == Fault.HALT) {
            Runtime.getRuntime().halt(DIED);
        } else if (fault == Fault.FREEZE) {
            freeze();
        }
    }

    /** Stops the whole process for longer than the limit, and lets the watchdog look a few times before and after. */
    private static void freeze() {
        try {
            new ProcessBuilder("sh", "-c", "sleep 0.3; kill -STOP $PPID; sleep 4; kill -CONT $PPID; sleep 0.3").start()
                    .waitFor();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static ActorSystemBuilder in(Path directory) {
        return new ActorSystemBuilder().actorType(Report.class)
                .workers(2)
                .chunkBytes(16 << 10)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory))
                .commits(true);
    }

    /** Arguments: directory, fault, seconds of {@code stuck}. Ends without a stop once it has no note of its start. */
    public static void main(String[] args) {
        Path directory = Path.of(args[0]);
        Fault fault = Fault.valueOf(args[1]);
        FAULT.set(fault);
        ActorSystemBuilder builder = in(directory).stuck(Duration.ofSeconds(Long.parseLong(args[2])));
        if (fault == Fault.KILL) {
            builder.threads(_ -> new Thread(() -> Runtime.getRuntime().halt(DIED)));
        }
        Engine _ = builder.start();
        while (directory.resolve("starting").toFile().exists()) {
            LockSupport.parkNanos(10_000_000);
        }
        Runtime.getRuntime().halt(0);
    }
}
