package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;

/** {@code World.newUuid()} across restarts. Without a last snapshot, a stop leaves the directory as a crash does. */
class UuidsTest {

    /** What handlers read from outside, so that a replay differs from the run. */
    private static final Map<String, Boolean> SWITCHES = new ConcurrentHashMap<>();
    private static volatile CountDownLatch drawing = new CountDownLatch(0);

    @TempDir private Path directory;
    private final List<Engine> started = new ArrayList<>();

    record Ticket(int purpose, UUID id) {}

    @ActorType
    abstract static class Booth implements Actor<Booth> {

        @Key
        abstract long number();

        abstract RecordList<Ticket> tickets();

        abstract Alarm bell();

        record Open(@Key long number) implements KeyedSpawning<Booth> {}

        record Draw(int purpose, String note) implements Message<Booth> {}

        record Ask() implements Question<Booth, UUID> {}

        /** Has another booth draw twice, and sets the alarm. */
        record Pass(long to) implements Message<Booth> {}

        /** Sends itself until it is switched off. Draws at first, and at the end. */
        record Spin() implements Message<Booth> {}

        record Read() implements Question<Booth, List<Ticket>> {}

        private UUID drawn(int purpose, World world) {
            UUID id = world.newUuid();
            tickets().add(new Ticket(purpose, id));
            return id;
        }

        @Spawn
        void open(Open open, World world) {
            drawn(0, world);
        }

        @Receive
        void draw(Draw draw, World world) {
            drawn(draw.purpose(), world);
            drawn(draw.purpose(), world);
        }

        @Receive
        UUID ask(Ask ask, World world) {
            return drawn(0, world);
        }

        @Receive
        void pass(Pass pass, World world) {
            boolean swapped = SWITCHES.containsKey("swap");
            world.send(new Open(pass.to()), new Draw(swapped ? 2 : 1, ""));
            world.send(new Open(pass.to()), new Draw(swapped ? 1 : 2, ""));
            bell().after(Duration.ofMillis(1));
        }

        @Receive
        void spin(Spin spin, World world) {
            boolean goesOn = SWITCHES.containsKey("spin");
            if (!goesOn || tickets().size() < 100) {
                drawn(0, world);
                drawing.countDown();
            }
            if (goesOn) {
                world.send(id(), spin);
            }
        }

        @OnAlarm("bell")
        void ring(World world) {
            drawn(-1, world);
        }

        @Receive
        List<Ticket> read(Read read) {
            return tickets().toList();
        }
    }

    @AfterEach
    void stop() {
        SWITCHES.clear();
        started.forEach(Engine::close);
    }

    private Engine restart(String durability) {
        started.forEach(Engine::close);
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(2)
                .partitions(2)
                .actorType(Booth.class)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(durability.equals("commits"));
        started.add(builder.start());
        return started.getLast();
    }

    private static List<Ticket> tickets(Engine system, long booth) {
        return system.ask(new Booth.Open(booth), new Booth.Read()).join();
    }

    @Test
    @Slow
    void aReplayRepeatsThoseOfBirthsMessagesQuestionsBroadcastsAlarmsAndChains() {
        List<String> before = KilledJournals.unpack("uuids", directory);

        Engine replayed = restart("snapshots");

        List<Ticket> after = new ArrayList<>(tickets(replayed, 1));
        after.addAll(tickets(replayed, 2));
        assertThat(after).map(Ticket::toString).isEqualTo(before);
        assertThat(after).map(Ticket::id).hasSize(412).doesNotHaveDuplicates().allSatisfy(id -> {
            assertThat(id.version()).isEqualTo(4);
            assertThat(id.variant()).isEqualTo(2);
        });
    }

    @Test
    @Slow
    void messagesThatSwapPlacesInAReplayKeepTheirOwn() {
        List<String> before = KilledJournals.unpack("uuids-passed", directory);
        SWITCHES.put("swap", true);

        assertThat(tickets(restart("snapshots"), 2)).map(Ticket::toString)
                .isNotEqualTo(before)
                .containsExactlyInAnyOrderElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"commits", "snapshots"})
    @Slow
    void noneComesAgainAfterARestart(String durability) {
        List<UUID> all = new ArrayList<>();
        for (int start = 0; start < 3; start++) {
            Engine system = restart(durability);
            for (int i = 0; i < 20; i++) {
                all.add(system.ask(new Booth.Open(i % 2), new Booth.Ask()).join());
                if (i == 10 && start == 0) {
                    system.snapshot().join();
                }
            }
        }
        assertThat(all).doesNotHaveDuplicates();
    }

    @Test
    void workThatASnapshotInterruptsGetsNoneThatItHadBefore() throws InterruptedException {
        KilledJournals.unpack("uuids-interrupted", directory);
        drawing = new CountDownLatch(1);

        Engine restarted = restart("snapshots");
        drawing.await();

        assertThat(tickets(restarted, 1)).map(Ticket::id).doesNotHaveDuplicates();
    }
}
