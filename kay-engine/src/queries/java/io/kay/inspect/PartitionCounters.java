package io.kay.inspect;

import java.time.Duration;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.Counters;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.worker.Activity;
import io.kay.internal.worker.Worker;
import io.kay.internal.worker.Workers;

/** Reads what partitions have published, without their owners. Any thread. */
record PartitionCounters(Workers workers, TimeSource time) {

    TypeView.Counters of(RegisteredType<?> type) {
        return type.mailboxes().stream().map(this::of).reduce(TypeView.Counters.NONE, TypeView.Counters::plus);
    }

    TypeView.Counters of(Mailbox mailbox) {
        long messages = mailbox.shownMessages();
        long bytes = mailbox.user().bytes() + mailbox.essential().bytes();
        Counters counters = mailbox.counters();
        return new TypeView.Counters(counters.instances(), messages, bytes, Duration.ofNanos(oldestAge(mailbox)),
                counters.handled(), counters.dead(), counters.rejected(), counters.refusedBirths(), counters.panics(),
                counters.storeBytes(), counters.turns(), Duration.ofNanos(counters.turnNanos()));
    }

    /** The owner updates the time only after a turn. Messages of a running turn have waited at least since it began. */
    private long oldestAge(Mailbox mailbox) {
        long oldest = age(mailbox.oldest());
        if (mailbox.isScheduled() && mailbox.messages() > 0) {
            for (Worker worker : workers.all()) {
                Activity activity = worker.activity();
                if (activity != null && activity.lane() == mailbox.lane()) {
                    return Math.max(oldest, age(activity.since()));
                }
            }
        }
        return oldest;
    }

    private long age(long since) {
        return since == 0 ? 0 : Math.max(0, time.nanoTime() - since);
    }
}
