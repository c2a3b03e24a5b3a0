package io.kay.queues;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Fate;
import io.kay.Id;
import io.kay.PanicScope;
import io.kay.World;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.queues.Courier.Carry;
import io.kay.queues.Courier.Confirm;
import io.kay.queues.Courier.Hire;
import io.kay.queues.Courier.Last;
import io.kay.queues.Courier.Rush;

/** What waits is written once, and comes back after a crash. */
class CommittedQueuesTest {

    private static final int MANY = 5_000;
    /** Bytes of a commit with one small change. */
    private static final int SMALL = 500;

    @TempDir private Path directory;
    private Station station;
    private Id<Courier> courier;

    @BeforeEach
    void start() {
        station = new Station(directory.resolve("first"), builder -> builder.turnMessages(10));
        courier = station.system.spawn(new Hire(0));
        station.settle();
    }

    @AfterEach
    void stop() {
        station.close();
    }

    /** Has the courier do something when it gets the number -1. Whoever first gets -2 panics. */
    private void let(Consumer<World> action) {
        station.script = (_, number, world) -> {
            if (number == -1) {
                action.accept(world);
            } else if (number == -2 && Collections.frequency(station.handled, -2) == 1) {
                throw new IllegalStateException("planned");
            }
            return Fate.LIVE;
        };
        station.system.ask(courier, new Confirm(-1)).join();
    }

    private void assertLittleIsWritten() {
        station.settle();
        long before = station.commit();
        assertThat(station.commit()).as("unchanged").isEqualTo(before);
        station.system.send(courier, new Rush(0));
        station.settle();
        assertThat(station.commit() - before).isBetween(1L, (long) SMALL);
    }

    private List<Integer> handledAfterTwoCrashes() {
        station.script = (_, _, _) -> Fate.LIVE;
        station.crash();
        station.crash();
        station.system.resume().join();
        station.settle();
        return station.handled;
    }

    private static List<Integer> numbers(int from) {
        return IntStream.range(from, MANY).boxed().toList();
    }

    @Test
    void aCommitSaysOnlyHowFarABacklogWasRead() {
        let(world -> numbers(0).forEach(number -> world.send(courier, new Carry(number))));
        long before = station.commit();
        int read = station.handled.size();
        while (station.handled.size() == read) {
            station.simulation.step();
        }

        assertThat(station.commit() - before).isBetween(1L, (long) SMALL);
        List<Integer> rest = numbers(station.handled.getLast() + 1);
        assertThat(handledAfterTwoCrashes()).hasSizeGreaterThan(MANY / 2).isEqualTo(rest);
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void messagesBehindAPanicAreWrittenOnce(PanicScope scope) {
        station.settings = builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(scope);
        station.crash();
        station.script = (_, _, _) -> {
            throw new IllegalStateException("planned");
        };
        station.system.send(courier, new Carry(0));
        station.settle();
        station.script = (_, _, _) -> Fate.LIVE;
        station.system.sendAll(numbers(0), _ -> courier, Carry::new);

        assertLittleIsWritten();
        assertThat(handledAfterTwoCrashes()).isEqualTo(numbers(0));
    }

    @Test
    void theIdsOfASuspendedBroadcastAreWrittenOnce() {
        station.settings = builder -> builder.turnMessages(10).failurePolicy(FailurePolicy.PANIC);
        station.crash();
        let(world -> numbers(0).forEach(_ -> world.spawn(new Hire(0))));
        station.system.send(station.system.all(Courier.class), new Carry(-2));

        assertLittleIsWritten();
        assertThat(handledAfterTwoCrashes()).hasSize(MANY).containsOnly(-2);
    }

    @Test
    void anAwaitedReplyIsWrittenOnceAndFailsOnce() {
        Id<Courier> asked = courier;
        let(world -> numbers(0).forEach(number -> world.ask(asked, new Last()).orElseSend(asked, new Carry(number))));
        long before = station.commit();

        assertThat(station.commit()).isEqualTo(before);
        assertThat(handledAfterTwoCrashes()).isEqualTo(numbers(0));
    }

    @Test
    void anUnreadQuestionFromOutsideIsLeftOutUnlessSomethingAcknowledgedFollows() {
        long before = station.commit();
        numbers(0).forEach(number -> station.system.ask(courier, new Confirm(number)));
        assertThat(station.commit()).isEqualTo(before);

        station.system.send(courier, new Carry(MANY));

        assertThat(handledAfterTwoCrashes()).endsWith(MANY - 2, MANY - 1, MANY);
    }

    @Test
    void slotsOfTheDeadAreUsedAgainWithNewIdsAndThoseOfUnreadBirthsAreNot() {
        List<Id<Courier>> ids = new ArrayList<>();
        Consumer<World> hire = world -> IntStream.range(0, 1_000).forEach(_ -> ids.add(world.spawn(new Hire(0))));
        let(hire);
        station.system.snapshot().join(); // has some of them alive, and others unborn
        let(hire);
        station.script = (self, _, _) -> self.equals(courier) ? Fate.LIVE : Fate.DIE;
        station.system.send(station.system.all(Courier.class), new Carry(0));
        assertLittleIsWritten();
        let(hire);
        station.crash();
        let(hire);
        station.crash();
        let(hire);
        station.settle();

        assertThat(station.system.panics()).isEmpty();
        assertThat(station.system.actors(Courier.class).count()).isEqualTo(3_001);
        assertThat(ids.subList(2_000, 5_000)).allMatch(id -> station.simulation.instance(id).isPresent());
        assertThat(new HashSet<>(ids)).hasSize(5_000).allMatch(id -> Id.slot(id.bits()) < 3_600);
    }

    @Test
    void aTimerHasTheTimeLeftThatItHadAtTheLastCommit() {
        long minute = Duration.ofMinutes(1).toNanos();
        station.system.sendAfter(Duration.ofMinutes(10), courier, new Carry(1));
        advance(8 * minute);
        assertLittleIsWritten();
        station.crash();

        advance(minute);
        assertThat(station.handled).isEmpty();
        advance(2 * minute);
        assertThat(station.handled).containsExactly(1);
    }

    private void advance(long nanos) {
        long end = station.simulation.time() + nanos;
        do {
            station.settle();
        } while (station.simulation.moveToTimer(end));
    }
}
