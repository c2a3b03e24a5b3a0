package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.internal.guard.Quota;

class RemindersTest {

    private final Quota<List<Integer>> reminders = new Quota<>(1, GuestHost.REMINDER_NANOS, 0);

    @Test
    void eachPageIsDueOnceInAPeriod() {
        long now = GuestHost.REMINDER_NANOS;

        assertThat(reminders.enter(List.of(9000, 1), now)).isTrue();
        assertThat(reminders.enter(List.of(9000, 1), now + 1)).isFalse();
        assertThat(reminders.enter(List.of(9000, 2), now + 1)).isTrue();
        assertThat(reminders.enter(List.of(9001, 1), now + 1)).isTrue();
        assertThat(reminders.enter(List.of(9000, 1), now + GuestHost.REMINDER_NANOS)).isTrue();
    }
}
