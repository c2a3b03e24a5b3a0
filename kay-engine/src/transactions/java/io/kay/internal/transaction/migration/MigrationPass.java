package io.kay.internal.transaction.migration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Thrown;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowAccess;
import io.kay.internal.transaction.AttemptProgress;
import io.kay.internal.transaction.Coordinator;
import io.kay.internal.transaction.Divergence;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.Site;
import io.kay.internal.transaction.migration.MigrationProgress.Failure;
import io.kay.internal.transaction.migration.MigrationProgress.State;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.Bytes;

/**
 * Runs one online migration on the marked instances of one partition, each in a transaction of its own. That
 * transaction also clears the mark, so the migration takes effect once, and this class stores nothing. It goes over the
 * slots in rounds until it finds no mark, and so keeps no list of failed instances either. Owner only.
 */
public final class MigrationPass {

    private static final Logger LOG = LoggerFactory.getLogger(OnlineMigration.class);
    private static final LogLimit.Rule FAILED = new LogLimit.Rule(1, Duration.ofMinutes(1), LOG::warn);
    private static final Pauses RETRIES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));
    private static final Duration POLL = Duration.ofNanos(Site.REPEAT_NANOS);
    private static final int SLOTS_OF_TURN = 16_384;
    private static final int MAX_AT_ONCE = 128;
    private static final long SLOW_NANOS = 200_000_000;
    private static final long MIN_PATIENCE_NANOS = 1_000_000_000;
    private static final long MAX_PATIENCE_NANOS = 10_000_000_000L;
    private static final int MAX_TEXT = 500;

    private enum Phase {
        COUNTING,
        /** For other pods or an earlier migration, or until the next round. */
        WAITING,
        /** Calls overtake the inbox, whose stored messages should reach their instances before those may die. */
        READING_INBOX, MIGRATING, ENDED
    }

    /** What has gone wrong in one round. */
    private static final class Round {
        final List<Failure> failures = new ArrayList<>();
        long failed;
    }

    private final Site site;
    private final InstanceStore store;
    private final Coordinator coordinator;
    private final BirthWaitlist waitlist;
    private final DomainMigrations.Step step;
    private final MessageType message;
    private final long markDistance;

    private Phase phase = Phase.COUNTING;
    private int nextSlot;
    private long counted;
    private long remaining;
    private long migrated;
    private int open;
    private int atOnce = 1;
    /** When a call to another domain counts as lost. The traffic of its instance waits that long, so it adapts. */
    private long patience = MIN_PATIENCE_NANOS;
    private Round round = new Round();
    private Round lastRound = round;
    private int fruitlessRounds;
    private long notBefore;
    private String obstacle = "";
    /** Volatile: set by any thread before it schedules the partition, and read after the partition is released. */
    private volatile boolean woken;
    /** Volatile: set by the owner, and cleared by the clock. */
    private volatile boolean wakePlanned;

    public MigrationPass(Site site, Coordinator coordinator, BirthWaitlist waitlist, DomainMigrations.Step step) {
        this.site = site;
        this.store = site.store;
        this.coordinator = coordinator;
        this.waitlist = waitlist;
        this.step = step;
        this.message = site.routing.registry().messages().of(step.migration.call());
        this.markDistance = step.migration.distanceOfMark(store.layout());
        this.notBefore = site.services.time().nanoTime();
    }

    /** The partition is empty before its first turn. */
    public void skip() {
        phase = Phase.ENDED;
        report(progress(State.FINISHED));
    }

    /** The state is a copy, on which nothing runs. */
    public void cancel() {
        phase = Phase.ENDED;
        while (nextSlot < store.slotLimit()) {
            remaining += nextMarked() == InstanceStore.NONE ? 0 : 1;
        }
        obstacle = remaining == 0 ? "" : "a start that is not read-only";
        report(progress(remaining == 0 ? State.FINISHED : State.WAITING));
    }

    /** Whether it needs turns for which nothing will wake it. */
    public boolean isBusy() {
        return phase == Phase.COUNTING || phase == Phase.MIGRATING;
    }

    /** Any thread. */
    public boolean isWoken() {
        return woken;
    }

    /** Does a bounded part of the work, and returns whether more can be done at once. */
    public boolean advance() {
        boolean wasWoken = woken;
        if (wasWoken) {
            woken = false;
        }
        if (!site.domain.lifeCycle.accepting()) {
            return false;
        }
        return switch (phase) {
            case COUNTING -> count();
            case WAITING -> wasWoken && beginRound();
            case MIGRATING -> migrate();
            case READING_INBOX, ENDED -> false;
        };
    }

    /** The row of the next slot if it is marked. Unlike its row, the slot of an instance never changes. */
    private int nextMarked() {
        int row = store.rowOfSlot(nextSlot++);
        return row != InstanceStore.NONE && store.chunk(row).get(RowAccess.BYTE, store.offset(row) + markDistance) != 0
                ? row
                : InstanceStore.NONE;
    }

    private boolean count() {
        for (int left = SLOTS_OF_TURN; left > 0 && nextSlot < store.slotLimit(); left--) {
            counted += nextMarked() == InstanceStore.NONE ? 0 : 1;
        }
        if (nextSlot < store.slotLimit()) {
            return true;
        }
        remaining = counted;
        if (remaining == 0) {
            phase = Phase.ENDED;
            obstacle = "";
            lastRound = round = new Round();
            MigrationProgress finished = progress(State.FINISHED);
            site.afterCommit(() -> report(finished));
            return false;
        }
        if (fruitlessRounds == 0) { // Only the first count follows no round.
            step.join(this::wake);
        }
        phase = Phase.WAITING;
        return beginRound();
    }

    private boolean beginRound() {
        long pause = notBefore - site.now();
        if (pause > 0) {
            wakeAfter(Duration.ofNanos(pause));
        } else {
            obstacle = site.services.sender().isReadEverywhere(message) ? step.obstacle() : "the update of all pods";
            if (obstacle.isEmpty()) {
                phase = Phase.READING_INBOX;
                round = new Round();
                nextSlot = 0;
                waitlist.afterInbox(() -> {
                    phase = Phase.MIGRATING;
                    wake();
                });
            } else if (site.domain.options.inCluster()) {
                wakeAfter(POLL);
            }
        }
        report(progress(phase == Phase.WAITING ? State.WAITING : State.RUNNING));
        return phase != Phase.WAITING;
    }

    private boolean migrate() {
        for (int left = SLOTS_OF_TURN; left > 0 && open < atOnce && nextSlot < store.slotLimit(); left--) {
            int row = nextMarked();
            if (row != InstanceStore.NONE) {
                open++;
                new Migrating(store.id(row)).begin();
            }
        }
        if (open == 0 && nextSlot >= store.slotLimit()) {
            phase = Phase.COUNTING;
            nextSlot = 0;
            counted = 0;
            lastRound = round;
            notBefore = site.now() + RETRIES.after(++fruitlessRounds).toNanos();
        }
        report(progress(State.RUNNING));
        return phase == Phase.COUNTING || (open < atOnce && nextSlot < store.slotLimit());
    }

    private void wakeAfter(Duration delay) {
        if (!wakePlanned) {
            wakePlanned = true;
            site.services.timers().after(delay, () -> {
                wakePlanned = false;
                wake();
            });
        }
    }

    private void wake() {
        woken = true;
        site.turn.mailbox().schedule(site.services.time().nanoTime());
    }

    private MigrationProgress progress(State state) {
        Round shown = round.failed > lastRound.failed ? round : lastRound;
        return new MigrationProgress(step.type, step.migration.number(), step.migration.method(),
                shown.failed > 0 ? State.FAILING : state, remaining, migrated, Math.min(shown.failed, remaining),
                List.copyOf(shown.failures), obstacle);
    }

    private void report(MigrationProgress progress) {
        step.report(site.turn.mailbox().index(), progress);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "…";
    }

    /** The transaction of one instance. */
    private final class Migrating implements Coordinator.Root {

        private final Invocation call;
        private final long age = site.domain.router.nextAge();
        private final long since = site.now();
        private Coordinator.@Nullable Transaction transaction;

        Migrating(long id) {
            call = new Invocation(id, Bytes.NONE, null,
                    EncodedMessage.keyed(site.blocks(), message, step.migration.call(), Bytes.NONE), null, null, true);
        }

        void begin() {
            transaction = coordinator.begin(this, age, false,
                    Math.max(MAX_PATIENCE_NANOS, Durations.nanos(site.domain.options.timeout())), patience);
            coordinator.call(transaction, call);
        }

        @Override
        public void returned(Outcome outcome, AttemptProgress progress) {
            Coordinator.Transaction own = Objects.requireNonNull(transaction);
            if (outcome.kind() == Outcome.Kind.ANSWER) {
                if (!coordinator.askForVotes(own, true)) {
                    voted();
                }
                return;
            }
            coordinator.abort(own);
            switch (outcome.kind()) {
                case NO_INSTANCE, ID -> remaining--; // It has died, or lost its mark, while the call has waited.
                case UNAVAILABLE, THROTTLED -> obstacle = "another try. " + shortened(outcome.text());
                default -> fail(Objects.requireNonNull(
                        UserCode.call(() -> outcome.get(site.routing.registry(), site.blocks(), call)).failure()));
            }
            end();
        }

        @Override
        public void voted() {
            coordinator.commit(Objects.requireNonNull(transaction));
            remaining--;
            migrated++;
            fruitlessRounds = 0;
            end();
        }

        @Override
        public void aborted(Setback setback) {
            if (setback.kind() == Setback.Kind.CONFLICT) {
                begin();
                return;
            }
            if (setback.kind() == Setback.Kind.DIVERGED) {
                fail(new IllegalStateException(setback.reason() + " cannot be repeated. " + Divergence.WAY_OUT));
            } else {
                obstacle = shortened(setback.reason());
            }
            end();
        }

        private void fail(Throwable thrown) {
            Throwable cause = thrown instanceof HandlerFailedException failed ? failed.panic().cause() : thrown;
            Thrown shown = Thrown.of(cause);
            Failure failure =
                    new Failure(call.to(), shown.className(), shortened(Objects.toString(shown.message(), "")));
            if (round.failed++ < MigrationProgress.MAX_FAILURES) {
                round.failures.add(failure);
            }
            site.routing.logLimit()
                    .write(FAILED, "The migration " + step.name() + " has failed {} more times",
                            () -> LOG.warn("The migration {} has failed for {}, which is unchanged and will be tried"
                                    + " again. Correct its state or the method. {}: {}", step.name(),
                                    new Id<>(call.to()), failure.exception(), failure.message()));
        }

        /** Slow transactions queue for locks, where the traffic would wait behind them. So fewer run then. */
        private void end() {
            open--;
            long took = site.now() - since;
            patience = Math.clamp(2 * took, MIN_PATIENCE_NANOS, MAX_PATIENCE_NANOS);
            atOnce = Math.clamp(took > SLOW_NANOS ? atOnce - 1L : atOnce + 1L, 1, MAX_AT_ONCE);
        }
    }
}
