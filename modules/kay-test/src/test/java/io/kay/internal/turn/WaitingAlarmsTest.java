package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;
import io.kay.internal.reply.Throttled;
import io.kay.test.ActorTestKit;

/** Alarms that meet a full queue. */
class WaitingAlarmsTest {

    private static final AtomicBoolean FULL = new AtomicBoolean();
    private static final AtomicInteger TRIES = new AtomicInteger();

    @ActorType(partitions = 1)
    @SuppressWarnings("kay") // the test counts the calls that are undone
    abstract static class Leaver implements Actor<Leaver> {

        record Born() implements Spawning<Leaver> {}

        abstract Alarm old();

        @Spawn
        void born(Born born) {
            old().after(Duration.ofSeconds(1));
        }

        @OnAlarm("old")
        Fate leave() {
            TRIES.incrementAndGet();
            if (FULL.get()) {
                throw new Throttled("The queue is full");
            }
            return Fate.DIE;
        }
    }

    private static void waitAndLeave(int count, Duration outage, int mostTries, Duration leaving) {
        FULL.set(true);
        TRIES.set(0);
        try (ActorTestKit kit = ActorTestKit.of(Leaver.class).inOrder()) {
            kit.allowFailures();
            IntStream.range(0, count).forEach(_ -> kit.system().spawn(new Leaver.Born()));
            kit.advance(outage);
            assertThat(kit.count(Leaver.class)).isEqualTo(count);
            assertThat(TRIES.get()).isBetween(count, mostTries);

            FULL.set(false);
            kit.advance(leaving);
            assertThat(kit.count(Leaver.class)).isZero();
        }
    }

    @Test
    void anAlarmFiresSoonAfterALongWait() {
        waitAndLeave(1, Duration.ofMinutes(10), 600, Duration.ofMillis(1200));
    }

    @Test
    void aThousandAlarmsTryInASecondHoweverManyWait() {
        waitAndLeave(3000, Duration.ofSeconds(7), 3000 + 5 * 1000 + 100, Duration.ofMillis(3200));
    }
}
