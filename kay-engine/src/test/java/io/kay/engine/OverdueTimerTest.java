package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.internal.timer.Repeat;
import io.kay.internal.timer.StoredTimer;
import io.kay.internal.timer.TimerSpec;
import io.kay.test.ActorTestKit;
import io.kay.timer.Clockwork;

/** Snapshots of format 1 and 2 have no uptime, so the missed times of their timers lie before zero. */
class OverdueTimerTest {

    @Test
    void aFixedRateThatIsSeveralPeriodsBehindCatchesUpAndHoldsUpNoOtherTimer() {
        try (ActorTestKit kay = ActorTestKit.of(Clockwork.class).inOrder()) {
            Assembly parts = ((Engine) kay.system()).parts();
            Id<Clockwork> one = kay.findOrSpawn(new Clockwork.Make("one"));
            TimerSpec hourly = new TimerSpec(null, Repeat.CATCHING_UP, Duration.ofHours(1).toNanos(), one.bits(),
                    parts.registry.messages().of(new Clockwork.Hear(1)).tag(),
                    ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(1).array());
            parts.timers.restore(new StoredTimer(hourly, 0, 0, Duration.ofMinutes(150).toNanos(), 0, false), null);
            kay.system().sendAfter(Duration.ofMinutes(20), one, new Clockwork.Hear(2));

            kay.advance(Duration.ofMinutes(40));

            assertThat(kay.state(one)).containsEntry("heard", 11121L);
        }
    }
}
