package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.SpentKeys;
import io.kay.internal.memory.Watermark;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.Origin;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.RunningSteps;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.CallContext;
import io.kay.internal.turn.CallReport;

/** Takes each call to one partition from its arrival, through its lock and its runs, to its return. Owner only. */
public final class IncomingCalls {

    private final Site site;
    private final InstanceStore store;
    private final RegisteredType<?> type;
    private final Locks locks;
    private final Callees callees;
    private final BirthWaitlist waitlist;
    private final IncomingReads reads;
    private final CallOrder order;
    private int awaitingBirths;

    public IncomingCalls(Site site, Locks locks, Callees callees, BirthWaitlist waitlist, CallOrder order) {
        this.site = site;
        this.store = site.store;
        this.type = site.turn.type();
        this.locks = locks;
        this.callees = callees;
        this.waitlist = waitlist;
        this.order = order;
        this.reads = new IncomingReads(site, locks, order);
    }

    /** Whether a call waits until the inbox has been read. */
    public boolean needsInbox() {
        return awaitingBirths > 0 || reads.needsInbox();
    }

    void arrive(Note.Call note, Branch branch) {
        assert branch.state == Branch.State.ACTIVE : Invariants.broken("A call meets a branch that is " + branch.state);
        if (note.invocation().read() != null) {
            reads.arrive(note, branch);
            return;
        }
        Incoming call = new Incoming(note, branch);
        EncodedMessage message = note.invocation().message();
        if (message != null && site.turn.probe().isOn()) {
            site.turn.probe().called(call.context, message);
        }
        branch.open.add(call);
        site.ready.add(call::follow);
    }

    private CallContext contextOf(Note.Call note) {
        long from = note.from();
        boolean lambda = note.source().lambda();
        int sender = lambda ? Origin.OUTSIDE
                : site.isHere(from) ? Origin.ofType(Id.type(from)) : Origin.ofDomain(Id.domain(from));
        return site.turn.probe()
                .context(sender, lambda ? -1 : Id.type(from), RunningSteps.withoutMark(note.source().trace()));
    }

    private final class Incoming implements Branch.OpenCall, Lock.Waiter {

        private final Note.Call note;
        private final Attempt attempt;
        private final Invocation invocation;
        private final Branch branch;
        private final Frame frame;
        private final CallContext context;
        private @Nullable CallReport report;
        private boolean hasEffects;
        private @Nullable Lock lock;
        private Callees.@Nullable Target target;
        private CallOrder.@Nullable Follower follower;
        private boolean queued;
        private boolean needsExclusive;
        private boolean inboxRead;
        private boolean hasRun;
        private boolean ended;

        Incoming(Note.Call note, Branch branch) {
            this.note = note;
            this.attempt = note.attempt();
            this.invocation = note.invocation();
            this.branch = branch;
            this.frame = new Frame(site, note.progress());
            this.context = contextOf(note);
            if (invocation.birth() != null && !invocation.isByKey()) {
                branch.ids = RareLists.with(branch.ids, invocation.to());
            }
        }

        @Override
        public int number() {
            return note.progress().calls();
        }

        @Override
        public long age() {
            return attempt.age();
        }

        @Override
        public boolean belongsTo(Attempt holder) {
            return attempt.equals(holder);
        }

        private Lock lock() {
            return Objects.requireNonNull(lock);
        }

        private long lockName() {
            return invocation.isByKey() ? invocation.keyHash() : locks.nameOfId(invocation.to());
        }

        /** An audit runs no handler, and nothing can have been sent to an instance that gets its id from the call. */
        void follow() {
            if (!ended && invocation.audit() == null && (invocation.birth() == null || invocation.isByKey())) {
                follower = order.follow(note, branch, this::lockName, this::begin);
            }
            if (follower == null) {
                begin();
            }
        }

        void begin() {
            if (ended) {
                return;
            }
            Lock wanted = locks.open(lockName());
            lock = wanted;
            boolean holds = wanted.holders.contains(attempt);
            if (holds && wanted.calling) {
                finish(cycle());
            } else if (holds || !awaitsBirth()) {
                if (!((holds || wanted.next() == null) && tryRun())) {
                    queued = true;
                    wanted.calls().add(this);
                }
            }
            locks.wake(wanted);
        }

        /** A handler gives up its unique values only when it ends, so the instance still has the one of an audit. */
        private Outcome cycle() {
            Callees.Target owner = invocation.birth() != null && invocation.question() == null ? find() : null;
            // A generated key may be that of the caller, and its creator then tries the next one.
            if (owner != null && Creation.declaredBy(site.turn.type().definition()).isPresent()) {
                return Outcome.id(Outcome.Kind.KEY_TAKEN, owner.id());
            }
            return invocation.audit() != null ? Outcome.id(Outcome.Kind.ID, invocation.to())
                    : Outcome.text(Outcome.Kind.ILLEGAL, "A call has come back to the " + type.name()
                            + " that is waiting for it. Pass what the callee needs as an argument, call the instance's own method directly, or send");
        }

        /** Unlike a message, a call does not come through the inbox, in which the birth of its recipient may still lie. */
        private boolean awaitsBirth() {
            if (invocation.isByKey() || invocation.birth() != null || !store.unborn(invocation.to())) {
                return false;
            }
            Attempt parent = site.domain.promised.get(invocation.to());
            if (lock().firstJob() != null || (parent != null && !parent.equals(attempt))) {
                restart(Setback.busy("the birth of " + type.name() + " " + new Id<>(invocation.to())));
                return true;
            }
            if (inboxRead) {
                return false;
            }
            waitlist.afterInbox(() -> {
                awaitingBirths--;
                inboxRead = true;
                site.ready.add(this::begin);
            });
            awaitingBirths++;
            return true;
        }

        /** Only a run shows whether a handler reads or writes. So one may be in vain while others read. */
        @Override
        public boolean tryRun() {
            boolean shared = lock().isHeldByOthers(attempt);
            if (shared && (lock().exclusive || needsExclusive)) {
                return false;
            }
            Callees.Result result = start();
            needsExclusive = result != null && (result.outcome() == null || result.writes() != null);
            if (shared && needsExclusive) {
                frame.undoEffects();
                frame.rewind();
                return false;
            }
            leaveQueue();
            take(needsExclusive);
            if (result != null) {
                proceed(result);
            }
            return true;
        }

        private void take(boolean exclusive) {
            if (locks.take(lock(), attempt, exclusive, site.now())) {
                branch.locks.add(lock());
            }
            if (target != null && target.born()) {
                locks.alias(lock(), target.id());
            }
        }

        private void leaveQueue() {
            if (queued) {
                queued = false;
                lock().calls().remove(this);
            }
        }

        /** The first run; null if the call has been passed on. */
        private Callees.@Nullable Result start() {
            report = null;
            SpentKeys spent = invocation.birth() == null ? null : type.spentKeys();
            long number = spent == null ? 0 : KeyFormat.number(invocation.key());
            if (spent != null && invocation.generated() && number > 0 && number <= spent.limit()) {
                return new Callees.Result(Outcome.spent(spent.limit()), null);
            }
            target = find();
            if (target == null && passOn()) {
                return null;
            }
            if (target != null && invocation.birth() != null && invocation.question() == null) {
                return new Callees.Result(Outcome.id(Outcome.Kind.KEY_TAKEN, target.id()), null);
            }
            if (target == null && invocation.birth() != null) {
                if (type.type() == Claim.class && !site.domain.rules.mayOpenClaims()) {
                    frame.giveUp(Setback.busy("all domains to hear that one was given up"));
                    return new Callees.Result(null, null);
                }
                if (spent != null && invocation.generated()) {
                    spent.generated(number);
                } else if (spent != null) {
                    spent.chosen(number);
                }
                target = new Callees.Target(invocation.isByKey() ? newId() : invocation.to(),
                        invocation.isByKey() ? invocation.key() : Bytes.NONE, true, null);
            }
            return run();
        }

        private long newId() {
            long id = site.turn.runner().outbox().ids().of(type, invocation.keyHash()).next();
            branch.ids = RareLists.with(branch.ids, id);
            return id;
        }

        /** The recipient as this attempt sees it; null if it is not alive. */
        private Callees.@Nullable Target find() {
            WriteSet.Change earlier = branch.lastChange(lock(), invocation, frame.progress.undone());
            if (earlier != null) {
                return earlier.dies() ? null
                        : new Callees.Target(earlier.id(), earlier.key(), earlier.born(), earlier.state());
            }
            if (invocation.isByKey()) {
                byte[] key = invocation.key();
                int row = Objects.requireNonNull(store.keys())
                        .find(MemorySegment.ofArray(key), 0, key.length, invocation.keyHash());
                return row == InstanceStore.NONE ? null : new Callees.Target(store.id(row), key, false, null);
            }
            int row = store.find(invocation.to());
            KeyFormat format = type.keyFormat();
            return row == InstanceStore.NONE ? null
                    : new Callees.Target(invocation.to(), format == null ? Bytes.NONE
                            : format.read(store.chunk(row), store.offset(row), store.tails()), false, null);
        }

        /** Passes the call on to the domain that has taken its key over, if there is one. */
        private boolean passOn() {
            byte[] suffix = invocation.suffix();
            int next = invocation.isByKey() ? site.routing.registry()
                    .homes()
                    .next(type.shardHash(MemorySegment.ofArray(suffix), suffix.length), site.turn.mailbox().lane())
                    : KeyHomes.NONE;
            if (next != KeyHomes.NONE) {
                long to = type.keyedIn(next, invocation.keyHash());
                close();
                site.send(to, note.with(frame.progress, invocation.at(to)));
            }
            return next != KeyHomes.NONE;
        }

        private Callees.Result run() {
            Callees.Target found = target;
            if (found == null || (!found.born() && store.find(found.id()) == InstanceStore.NONE)) {
                return new Callees.Result(Outcome.text(Outcome.Kind.NO_INSTANCE, whyMissing()), null);
            }
            if (type.isPaused() && !site.domain.lifeCycle.accepting()) {
                frame.giveUp(Setback.busy(site.describe(site.address) + ", which is stopping"));
                return new Callees.Result(null, null);
            }
            Outcome obstacle = invocation.audit() == null ? obstacle(found) : null;
            if (obstacle != null) {
                return new Callees.Result(obstacle, null);
            }
            site.turn.probe().resumeCallee(context, hasRun);
            hasRun = true;
            store.tails().pinLayout(lock().hasKeptRun());
            Callees.Result result = callees.run(invocation, found, frame, attempt.readOnly(), !note.source().lambda());
            store.tails().pinLayout(false);
            site.turn.probe().endReading();
            CallReport ofRun = site.turn.run().takeReport();
            report = ofRun == null ? report : ofRun;
            return result;
        }

        private String whyMissing() {
            return invocation.isByKey() ? "No " + type.name() + " has the key that was called"
                    : type.name() + " " + new Id<>(invocation.to()) + (store.unborn(invocation.to())
                            ? " is not born. What a transaction spawns is born after its end; to call it, create it by world.call(birth)"
                            : " is dead and cannot be called");
        }

        private @Nullable Outcome obstacle(Callees.Target found) {
            MessageType message = Objects.requireNonNull(invocation.message()).type();
            if (!type.undoes()) {
                return Outcome.text(Outcome.Kind.ILLEGAL, type.needsUndo("is called in a transaction"));
            }
            if (!type.understands(message)) {
                return Outcome.text(Outcome.Kind.ILLEGAL, type.name() + " has no handler for " + message.codec().name()
                        + "; call an instance of another type");
            }
            return type.isPaused() || site.turn.paused().reason(found.id()) != null
                    ? Outcome.text(Outcome.Kind.UNAVAILABLE,
                            "The " + type.name()
                                    + " that was called is paused by a panic; try again when that is resolved")
                    : null;
        }

        private void proceed(Callees.Result result) {
            assert !ended && !queued && lock().holders.contains(attempt)
                    : Invariants.broken("A callee has run without its lock");
            WriteSet writes = result.writes();
            Outcome outcome = result.outcome();
            if (writes != null) {
                try {
                    keep(writes);
                } catch (OutOfMemoryError noRoom) {
                    writes = null;
                    outcome = Outcome.unavailable(noRoom);
                }
            }
            if (writes == null) {
                frame.undoEffects();
            }
            lock().calling = outcome == null;
            Setback setback = frame.setback();
            if (outcome != null) {
                site.turn.counters().handled++;
                finish(outcome);
            } else if (setback != null) {
                restart(setback);
            } else {
                Invocation next = Objects.requireNonNull(frame.pending());
                site.send(next.to(), new Note.Call(attempt, site.address, number(), frame.progress.withCall(), next,
                        CallSource.ofHandler(context, branch.step, note.source().precedence())));
            }
        }

        private void keep(WriteSet writes) {
            assert lock().exclusive : Invariants.broken("A callee has written under a shared lock");
            long bytes = writes.bytes();
            WriteSet.Change change = writes.changes.peek();
            site.domain.reserve(bytes, site.services.storage(),
                    change != null && change.dies() ? Watermark.OWN_WORK : Watermark.DEATHS);
            branch.reservedBytes += bytes;
            branch.versions.add(new Branch.Version(number(), lock(), writes));
            writes.forEachPromised(id -> site.domain.promised.put(id, attempt));
            branch.sendIn(context.inner(), writes, site);
            hasEffects = !writes.isEmpty();
            frame.progress = frame.progress.withWrite();
            if (report != null) {
                report.sent().addLetters(writes.letters, type.number(), site.routing.registry());
            }
        }

        private void restart(Setback setback) {
            site.send(attempt.root(), new Note.Restart(attempt, site.address, setback));
        }

        @Override
        public void resume(Note.Return back) {
            frame.answered(back.outcome(), back.progress());
            site.ready.add(() -> {
                if (!ended) {
                    proceed(run());
                }
            });
        }

        /** A call may fail although its handler has returned, as when the memory has no room for its change. */
        private void report(Outcome outcome) {
            Throwable failure = outcome.isSuccess() ? null
                    : UserCode.call(() -> outcome.get(site.routing.registry(), site.blocks(), invocation)).failure();
            context.end(failure);
            if (report != null) {
                branch.reportsFor(site)
                        .add(number(), hasEffects,
                                failure != null && report.thrown() == null ? report.undone(failure) : report);
            }
        }

        private void finish(Outcome outcome) {
            if (report != null || context.span() != null) {
                report(outcome);
            }
            close();
            site.send(note.from(),
                    note.end(outcome, outcome.isSuccess() ? frame.progress : frame.progress.undoneFrom(number())));
        }

        private void close() {
            assert !ended : Invariants.broken("A call ends twice");
            context.end(null);
            ended = true;
            branch.open.remove(this);
            frame.close();
        }

        /** The call never returns now, so the attempt cannot commit. Its coordinator does not know all who must learn that. */
        @Override
        public void cancel() {
            if (follower != null) {
                follower.cancel();
            }
            if (queued) {
                leaveQueue();
                locks.wake(lock());
            }
            close();
            releaseOthers();
        }

        private void releaseOthers() {
            Invocation next = frame.pending();
            if (next != null) {
                site.send(next.to(), new Note.Release(attempt));
            }
            for (long other : frame.progress.sites()) {
                if (other != site.address) {
                    site.send(other, new Note.Release(attempt));
                }
            }
        }
    }
}
