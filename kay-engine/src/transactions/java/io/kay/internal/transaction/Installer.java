package io.kay.internal.transaction;

import java.util.Iterator;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.TurnSteps;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowView;
import io.kay.internal.row.StateBefore;
import io.kay.internal.timer.HandlerTimers;
import io.kay.internal.timer.TimerCommand;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.WaitingRetries;
import io.kay.message.Block;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/** Makes a write set real. It runs no user code, so nothing can contradict a decision. Owner only. */
public final class Installer {

    private final Site site;
    private final InstanceStore store;
    private final BirthWaitlist waitlist;
    private final Supplier<HandlerTimers> timers;

    public Installer(Site site, BirthWaitlist waitlist, Supplier<HandlerTimers> timers) {
        this.site = site;
        this.store = site.store;
        this.waitlist = waitlist;
        this.timers = timers;
    }

    /** Each step is whole or has no effect. So if memory runs out, the write set keeps exactly what is left to do. */
    void install(WriteSet writes, @Nullable BranchReports reports, @Nullable Step step, MissedBy missed) {
        TurnSteps steps = site.turn.steps();
        if (step != null && writes.hasBirth()) {
            steps.precedeBirth(step);
        }
        Step before = steps.current();
        steps.enter(step);
        try {
            installAndSend(writes, reports, missed);
        } finally {
            steps.enter(before);
        }
    }

    private void installAndSend(WriteSet writes, @Nullable BranchReports reports, MissedBy missed) {
        site.turn.watermark().raise();
        overtakeRetries(writes);
        installChanges(writes, reports, missed);
        Outbox outbox = site.turn.runner().outbox();
        TraceContext before = outbox.trace();
        try {
            for (; !writes.letters.isEmpty(); writes.letters.remove()) {
                Iterator<byte[]> letters = writes.letters.iterator();
                outbox.trace(reports == null ? null : reports.traceOf(writes.letters.element()));
                send(letters.next(), letters.hasNext() ? letters.next() : null);
            }
        } finally {
            outbox.trace(before);
        }
        while (!writes.actions.isEmpty()) {
            writes.actions.removeFirst().run();
        }
    }

    private void overtakeRetries(WriteSet writes) {
        WaitingRetries waiting = site.turn.retries();
        if (waiting == null) {
            return;
        }
        for (WriteSet.Change change : writes.changes) {
            int row = store.find(change.id());
            if (row != InstanceStore.NONE) {
                waiting.wrote(waiting.recipient(row));
            } else if (change.born() && store.keys() != null) {
                waiting.wrote(KeyFormat.hash(change.key()));
            }
        }
    }

    void installChanges(WriteSet writes, @Nullable BranchReports reports, MissedBy missed) {
        for (; !writes.changes.isEmpty(); writes.changes.remove()) {
            store.settle();
            store.tails().enter();
            try {
                install(writes.changes.element(), reports, missed);
            } finally {
                store.tails().leave();
            }
        }
    }

    private void install(WriteSet.Change change, @Nullable BranchReports reports, MissedBy missed) {
        int existing = change.born() ? InstanceStore.NONE : store.find(change.id());
        byte[] newKey = change.born() && store.keys() != null ? change.key() : null;
        site.changes.beforeInstall(change.id(), existing, newKey, missed);
        int row = change.born() ? create(change) : existing;
        if (row == InstanceStore.NONE) {
            return; // an operator has killed it to resolve a panic
        }
        if (!change.born()) {
            boolean reported = reports != null && reports.explains(change.id());
            // A call that came before the watch has no report.
            RowView before = reported ? null : site.turn.watches().before(change.id());
            update(row, change.state());
            site.turn.watches().changed(change.id(), "a call in a transaction", before, change.dies());
        }
        if (change.dies()) {
            store.remove(row);
        } else {
            store.alarms().include(row);
        }
    }

    private int create(WriteSet.Change change) {
        int row = store.spawn(change.id());
        KeyedRows keys = store.keys();
        try {
            restore(row, change.state());
            if (keys != null) {
                keys.put(row, change.key(), KeyFormat.hash(change.key()));
            }
        } catch (OutOfMemoryError | RefusedException e) {
            store.unspawn(row, false);
            throw e;
        }
        site.turn.alarms().renew(row);
        waitlist.born(change.id());
        return row;
    }

    private void update(int row, StateBefore.Image state) {
        store.touchForRollback(row);
        if (state.tailBytes() == 0) {
            restore(row, state);
        } else {
            StateBefore before = store.tails().kept().keep(store.chunk(row), store.offset(row));
            try {
                restore(row, state);
                store.tails().kept().forget(before);
            } catch (OutOfMemoryError e) {
                store.tails().kept().forget(before);
                restore(row, before.image());
                throw e;
            }
        }
        site.turn.alarms().renew(row);
    }

    private void restore(int row, StateBefore.Image state) {
        state.restore(store.chunk(row), store.offset(row), store.tails());
    }

    /** The next letter may be the follower of a birth, and then belongs into the same block. */
    private void send(byte[] letter, byte @Nullable [] next) {
        Block block = EncodedMessage.open(letter);
        byte kind = Envelope.kind(block, 0);
        if (TimerCommand.is(kind)) {
            timers.get().apply(block);
            return;
        }
        Registry registry = site.routing.registry();
        Outbox outbox = site.turn.runner().outbox();
        long to = Envelope.recipient(block, 0);
        EncodedMessage message = EncodedMessage.at(registry.messages().of(Envelope.tag(block, 0)), block, 0);
        if (kind == Envelope.MESSAGE) {
            outbox.send(BirthPair.isFollower(kind, to) ? BirthPair.in(Id.domain(home(to, message)), to) : to, message);
        } else if (KeySuffix.isNamedBy(to)) {
            Block follower = next == null ? null : EncodedMessage.open(next);
            if (follower != null && BirthPair.isFollower(Envelope.kind(follower, 0), Envelope.recipient(follower, 0))) {
                message = message.inLaneOf(registry.messages().of(Envelope.tag(follower, 0)));
                outbox.reservePair(registry.lane(home(to, message), message.type()),
                        letter.length + follower.capacity());
            }
            outbox.spawn(message, Envelope.SPAWN, Outbox.UNUSED);
        } else {
            outbox.put(kind, registry.lane(to, message.type()), to, message, Outbox.UNUSED, Outbox.UNUSED);
            site.turn.runner().publishSent();
            site.domain.promised.remove(to);
        }
    }

    /** The cluster may have grown since the letter was written. */
    private long home(long to, EncodedMessage keyed) {
        return Objects.requireNonNull(site.routing.registry().typeAnywhere(to)).keyed(keyed.payload());
    }
}
