package io.kay.internal.turn.run;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Alarm;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.reply.AwaitedReplies;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.TimerRecipients;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.request.OwedAnswers;

/**
 * Keeps the instances of one partition from expiring while they wait for something that will come: an alarm or a timer
 * that fires once, or a reply. What repeats is never over, so it keeps nobody. An instance that somebody watches is not
 * idle either. Owner only.
 */
final class IdleExpiry {

    private static final Logger LOG = LoggerFactory.getLogger(Alarm.class);

    /** The idle times of watched instances start again so often in one idle time, but at most once a second. */
    private static final int RENEWALS = 16;
    private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);

    private final TurnState turn;
    private final InstanceStore store;
    private final AlarmRules rules;
    private final AwaitedReplies replies = new AwaitedReplies(this::renew);
    private final TimerRecipients timers;
    private final OwedAnswers owed;
    private final Timers clock;

    /** Those that have been watched since the last renewal. */
    private final Set<Long> watched = new LinkedHashSet<>();
    private boolean reportedRepeating;

    IdleExpiry(TurnState turn, PendingReplies pending, PartitionTimers own, OwedAnswers owed, Timers clock) {
        this.turn = turn;
        this.store = turn.store();
        this.rules = turn.alarms().rules();
        this.timers = new TimerRecipients(own, store);
        this.owed = owed;
        this.clock = clock;
        if (rules.expires()) {
            pending.listIn(replies);
            turn.emissions().onWatched(this::watch);
        }
    }

    /** Does a short part of the search that {@link #hasWork} needs for a row. Returns whether that is ready. */
    boolean prepare(int row) {
        if (timers.isRead() || awaitsAlarmOrReply(row)) {
            return true;
        }
        turn.spend(timers.readSome());
        return timers.isRead();
    }

    /** Whether the instance in a row is not idle although its time is over. */
    boolean hasWork(int row) {
        return awaitsAlarmOrReply(row) || watched.contains(store.id(row)) || timers.contains(store.id(row));
    }

    private boolean awaitsAlarmOrReply(int row) {
        return rules.firstSet(store.chunk(row), store.offset(row), false) != AlarmRules.NONE
                || replies.isWaiting(store.id(row));
    }

    private void watch(long id) {
        if (watched.add(id) && watched.size() == 1) {
            planRenewal();
        }
    }

    private void planRenewal() {
        Duration pause = turn.type().idleTime().orElseThrow().dividedBy(RENEWALS);
        clock.after(pause.compareTo(LEAST_PAUSE) < 0 ? LEAST_PAUSE : pause,
                () -> turn.mailbox().execute(this::renewWatched, _ -> {}));
    }

    /** The stored deadline stays far away, so a client has time to come back after a reload, a move or a restart. */
    private void renewWatched() {
        store.settle();
        watched.forEach(this::renew);
        watched.removeIf(id -> !turn.emissions().hasSubscribers(id));
        if (!watched.isEmpty()) {
            planRenewal();
        }
    }

    /** Also for a reply, whose message goes to the end of the inbox, where a tick may be ahead of it. */
    private void renew(long id) {
        int row = store.find(id);
        if (row != InstanceStore.NONE) {
            turn.watermark().raise();
            store.touch(row);
            turn.alarms().renew(row);
        }
    }

    /** Removes an instance that was idle. */
    void expire(int row) {
        int alarm = reportedRepeating ? AlarmRules.NONE : rules.firstSet(store.chunk(row), store.offset(row), true);
        if (alarm != AlarmRules.NONE) {
            reportedRepeating = true;
            LOG.warn("An idle {} has expired, and its repeating {} has ended with it. To keep such an instance, return"
                    + " Fate.LIVE from @OnAlarm(\"idle\"); cancel the alarm there if this is intended. Not logged again"
                    + " for this partition", turn.type().name(), rules.subject(alarm));
        }
        owed.expire(row);
    }

    /** A tick or a retry has ended. */
    void done() {
        timers.forget();
    }
}
