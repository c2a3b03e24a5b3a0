package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A pass over many instances gives the only worker to other types, and its own partition waits for its end. */
@Slow
@Timeout(120)
@Promise(page = "docs/broadcasts.md",
        value = "A long broadcast lets other types in between, and nothing of its own type")
class LongBroadcastTest {

    private static final int GRAINS = 200_000;

    /** Until the test hurries it, a pass would take longer than any caller waits. */
    public static final class Mill {

        final AtomicInteger visited = new AtomicInteger();
        volatile boolean hurried;

        void visit() {
            visited.incrementAndGet();
            if (!hurried) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    @ActorType(partitions = 1)
    public static class Grain {

        private final Mill mill;
        private int number;
        private int ground;

        public Grain(Mill mill) {
            this.mill = mill;
        }

        @Spawn
        public void sow(int number) {
            this.number = number;
        }

        /** Each death moves a row. */
        public Fate grind() {
            mill.visit();
            ground++;
            return number % 4 == 0 ? Fate.DIE : Fate.LIVE;
        }

        public int weigh() {
            mill.visit();
            return number % 2;
        }

        public int ground() {
            return ground;
        }

        @Essential
        public int groundAtOnce() {
            return ground;
        }
    }

    @ActorType
    public static class Desk {

        private final Mill mill;

        public Desk(Mill mill) {
            this.mill = mill;
        }

        @Spawn
        public void open() {}

        public int visited() {
            return mill.visited.get();
        }
    }

    private final Mill mill = new Mill();
    private final ActorSystemBuilder builder = new ActorSystemBuilder().workers(1)
            .actorType(Grain.class)
            .actorType(Desk.class)
            .dependency(Mill.class, mill);
    private Engine engine;
    private Actors<Grain> grains;
    private Id<Grain> last;
    private Id<Desk> desk;

    private void start() {
        engine = builder.start();
        grains = engine.actors(Grain.class);
    }

    private void sow() {
        start();
        desk = engine.actors(Desk.class).create(Desk::open);
        engine.together(() -> {
            for (int i = 0; i < GRAINS; i++) {
                int number = i;
                last = grains.spawn(grains.birth(grain -> grain.sow(number)));
            }
        });
        assertThat(timesGround()).isEqualTo(Map.of(0, (long) GRAINS));
    }

    @AfterEach
    void stop() {
        mill.hurried = true;
        engine.close();
    }

    private Map<Integer, Long> timesGround() {
        return engine.collect(grains.all(), grains.question(Grain::ground),
                Collectors.groupingBy(times -> times, Collectors.counting())).join();
    }

    private void askDeskAmidThePass() {
        int visited = 0;
        while (visited < 50) {
            visited = engine.actors(Desk.class).of(desk).visited();
        }
        assertThat(visited).isLessThan(GRAINS / 2);
    }

    private void assertEachWasGroundOnce() {
        assertThat(timesGround()).isEqualTo(Map.of(1, GRAINS * 3L / 4));
    }

    @Test
    void anotherTypeAnswersAmidABroadcastWhichNothingOfItsOwnTypeOvertakes() {
        sow();
        grains.send(grains.all(), Grain::grind);
        askDeskAmidThePass();

        CompletableFuture<Integer> essential = grains.ask(last, Grain::groundAtOnce);
        Id<Grain> newborn = grains.spawn(grains.birth(grain -> grain.sow(1)));
        for (int until = mill.visited.get() + 20; engine.actors(Desk.class).of(desk).visited() < until;) {
            assertThat(essential).isNotDone();
        }
        mill.hurried = true;

        assertThat(essential.join()).isOne();
        assertThat(grains.of(newborn).ground()).isZero();
        assertThat(timesGround()).isEqualTo(Map.of(0, 1L, 1, GRAINS * 3L / 4));
        assertThat(mill.visited).hasValue(GRAINS);
    }

    @Test
    void aStepThatHasGivenWayEndsAfterItsLastInstance() {
        sow();
        CompletableFuture<Void> step = grains.step(Grain::grind);
        askDeskAmidThePass();
        assertThat(step).isNotDone();
        mill.hurried = true;

        step.join();
        assertThat(mill.visited).hasValue(GRAINS);
        assertEachWasGroundOnce();
    }

    @Test
    void aCollectThatHasGivenWayHasEachAnswerOnce() {
        sow();
        CompletableFuture<Integer> odd =
                engine.collect(grains.all(), grains.question(Grain::weigh), Collectors.summingInt(one -> one));
        askDeskAmidThePass();
        mill.hurried = true;

        assertThat(odd.join()).isEqualTo(GRAINS / 2);
        assertThat(mill.visited).hasValue(GRAINS);
    }

    @Test
    void aSnapshotHasThePlaceOfABroadcastThatHasGivenWay(@TempDir Path running, @TempDir Path copied) throws Exception {
        builder.snapshots(SnapshotSettings.in(running));
        sow();
        grains.send(grains.all(), Grain::grind);
        askDeskAmidThePass();
        var snapshot = engine.snapshot();
        while (!snapshot.isDone()) {
            askDeskAmidThePass();
        }
        assertThat(snapshot).isCompleted();
        CrashImage.copy(running, copied);
        stop();

        mill.visited.set(0);
        builder.snapshots(SnapshotSettings.in(copied));
        start();
        assertEachWasGroundOnce();
        assertThat(mill.visited.get()).isBetween(1, GRAINS - 50);
    }
}
