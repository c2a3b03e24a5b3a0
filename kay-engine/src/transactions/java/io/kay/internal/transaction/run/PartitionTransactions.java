package io.kay.internal.transaction.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.commit.StoredQueues;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.Operation;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.transaction.Attempt;
import io.kay.internal.transaction.Barriers;
import io.kay.internal.transaction.Branch;
import io.kay.internal.transaction.CallOrder;
import io.kay.internal.transaction.Callees;
import io.kay.internal.transaction.Coordinator;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.IncomingCalls;
import io.kay.internal.transaction.Installer;
import io.kay.internal.transaction.Lock;
import io.kay.internal.transaction.Locks;
import io.kay.internal.transaction.Note;
import io.kay.internal.transaction.Participant;
import io.kay.internal.transaction.Roots;
import io.kay.internal.transaction.RunningRoot;
import io.kay.internal.transaction.Site;
import io.kay.internal.transaction.StoredEntries;
import io.kay.internal.transaction.UniqueValues;
import io.kay.internal.transaction.WaitingMessages;
import io.kay.internal.transaction.WriteSet;
import io.kay.internal.transaction.claim.ClaimPass;
import io.kay.internal.transaction.claim.ClaimPurge;
import io.kay.internal.transaction.lambda.LambdaRoots;
import io.kay.internal.transaction.migration.DomainMigrations;
import io.kay.internal.transaction.migration.MigrationPass;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.Job;
import io.kay.internal.turn.LockView;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.TransactionHooks;
import io.kay.internal.turn.TransactionLocks;
import io.kay.internal.turn.TransactionWork;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.UndoneBirth;
import io.kay.internal.turn.request.Requests;
import io.kay.internal.turn.run.FirstUse;
import io.kay.internal.turn.run.TurnParts;
import io.kay.message.Block;

/**
 * Connects the transactions of one partition with its turns and its storage. Until the partition calls or is called, a
 * turn only looks at an empty queue here. Owner only, unless a method says otherwise.
 */
public final class PartitionTransactions implements TransactionWork, TransactionLocks {

    private static final Duration SWEEP_PERIOD = Duration.ofMillis(50);
    /** Beyond these, messages stay in the inbox, which is outside the heap. */
    private static final int MAX_JOBS = 4096;
    private static final long MAX_WAITING_BYTES = 4 << 20;
    private static final int STEPS_OF_TURN = 1024;

    private final Site site;
    private final TurnState turn;
    private final Queue<Note> notes;
    private final BirthWaitlist waitlist;
    private final Requests requests;
    private final RunningRoot root;
    private final FirstUse firstUse;
    private final Locks locks;
    private final WaitingMessages waiting;
    private final Coordinator coordinator;
    private final Roots roots;
    final LambdaRoots lambdas;
    private final Callees callees;
    private final CallOrder order;
    private final IncomingCalls calls;
    private final Participant participant;
    private final ClaimPass claims;
    private final ClaimPurge purge;
    private final MigrationPass[] migrations;
    private final Barriers barriers;
    private int lockedBefore;
    private boolean sweepPlanned;
    /** Volatile: set by the clock before it schedules the partition, and read after the partition is released. */
    private volatile boolean sweepDue;

    /** Any thread: it only connects the parts, and reads no state. */
    PartitionTransactions(TurnParts parts, DomainTransactions domain, DomainMigrations ofDomain) {
        this.turn = parts.turn();
        this.site = new Site(turn, parts.services(), domain);
        this.notes = domain.router.inbox(turn.mailbox());
        this.waitlist = parts.waitlist();
        this.requests = parts.requests();
        UniqueValues unique = new UniqueValues(site, parts.firstUse());
        this.locks = new Locks(site);
        this.coordinator = new Coordinator(site);
        this.roots = new Roots(site, locks, coordinator, unique, parts);
        this.root = roots.current;
        this.firstUse = parts.firstUse();
        this.waiting = roots.waiting;
        this.callees = new Callees(site, parts, unique);
        this.order = new CallOrder(site, locks, parts.isInBroadcast());
        this.calls = new IncomingCalls(site, locks, callees, waitlist, order);
        this.participant = new Participant(site, locks, calls, new Installer(site, waitlist, parts.timers()));
        this.lambdas = new LambdaRoots(site, coordinator, participant);
        this.claims = new ClaimPass(site, coordinator);
        this.purge = new ClaimPurge(site, coordinator);
        this.migrations = ofDomain.of(turn.type().name())
                .stream()
                .map(step -> new MigrationPass(site, coordinator, waitlist, step))
                .toArray(MigrationPass[]::new);
        this.barriers = new Barriers(site);
    }

    @Override
    public void begin() {
        root.begin();
        if (site.domain.options.inCluster() && site.domain.options.resumes()) {
            // A query that is under way may have read another domain before a transaction of the former owner.
            turn.transactionChanges(site.services.time().sequence());
        }
        if (site.store.count() == 0 && !participant.hasRestored()) {
            claims.skip();
            purge.skip();
            Stream.of(migrations).forEach(MigrationPass::skip);
        }
        if (root.calling || purge.isDue()) {
            turn.enlist();
        }
    }

    // Turns

    @Override
    public boolean hasNotes() {
        return sweepDue || !notes.isEmpty() || site.changes.mayBeReleased() || anyMigration(MigrationPass::isWoken);
    }

    private boolean anyMigration(Predicate<MigrationPass> test) {
        for (MigrationPass pass : migrations) {
            if (test.test(pass)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void receive() {
        for (Note note; (note = notes.poll()) != null;) {
            turn.enlist();
            switch (note) {
                case Note.Call call -> participant.called(call);
                case Note.Return back -> deliver(back);
                case Note.Prepare prepare -> participant.prepare(prepare);
                case Note.Vote vote -> coordinator.voted(vote);
                case Note.Commit commit -> participant.commit(commit);
                case Note.Done done -> coordinator.done(done);
                case Note.Abort abort -> participant.abort(abort.attempt());
                case Note.Release release -> participant.release(release.attempt());
                case Note.Inquiry inquiry -> coordinator.inquired(inquiry.attempt(), inquiry.from());
                case Note.Restart restart -> coordinator.restart(restart);
            }
        }
    }

    private void deliver(Note.Return back) {
        if (!(back.caller() == Note.ROOT ? coordinator.returned(back) : participant.returned(back))) {
            back.progress().sites().forEach(orphan -> site.send(orphan, new Note.Release(back.attempt())));
        }
    }

    @Override
    public boolean work() {
        receive();
        if (sweepDue) {
            sweepDue = false;
            sweepPlanned = false;
            coordinator.sweep();
            participant.sweep();
            roots.sweep();
            roots.checkProgress();
            claims.updateMarks();
        }
        order.review();
        for (int steps = 0; steps < STEPS_OF_TURN && !site.ready.isEmpty() && !site.changes.holdsCalls(); steps++) {
            turn.runner().standIfWanted();
            site.ready.remove().run();
            receive();
        }
        if (claims.beginsAgain()) {
            participant.restoreAll();
        }
        if (!claims.unclaimed().isEmpty() && !participant.hasRestored()) {
            claims.advance();
        }
        if (purge.isDue() && !participant.hasRestored()) {
            purge.advance();
        }
        boolean migrates = false;
        if (migrations.length > 0 && claims.unclaimed().isEmpty() && !participant.hasRestored()) {
            for (MigrationPass pass : migrations) {
                migrates |= pass.advance();
            }
        }
        if (roots.isImpatient()) {
            roots.sweep();
        }
        barriers.releaseQueries();
        planSweep();
        return migrates || (!site.ready.isEmpty() && !site.changes.holdsCalls());
    }

    private void planSweep() {
        if (!sweepPlanned && !isIdle()) {
            sweepPlanned = true;
            site.services.timers().after(SWEEP_PERIOD, () -> {
                sweepDue = true;
                turn.mailbox().schedule(site.services.time().nanoTime());
            });
        }
    }

    @Override
    public boolean isIdle() {
        return locks.isEmpty() && coordinator.isIdle() && participant.isIdle() && barriers.isIdle()
                && claims.unclaimed().isEmpty() && !purge.isDue() && !anyMigration(MigrationPass::isBusy);
    }

    @Override
    public void endTurn() {
        site.endTurn();
        int locked = locks.all().size();
        if (locked != lockedBefore) {
            site.domain.locked.add(locked - lockedBefore);
            lockedBefore = locked;
        }
    }

    @Override
    public boolean blocksInbox() {
        return (roots.jobs() >= MAX_JOBS || waiting.bytes() >= MAX_WAITING_BYTES || roots.isSaturated()
                || barriers.blocksInbox()) && !needsInbox();
    }

    /** The jobs that block the inbox may wait for the locks of a call that waits for the inbox. */
    private boolean needsInbox() {
        return calls.needsInbox() || (order.awaitsInbox() && roots.isAtStandstill());
    }

    @Override
    public boolean awaitsFewMessages() {
        return order.awaitsFewMessages();
    }

    @Override
    public boolean isHeldByViews() {
        return site.changes.holdsMessages();
    }

    // Work that meets a lock

    @Override
    public boolean isCalling() {
        return root.calling;
    }

    @Override
    public boolean isCalling(int handler) {
        return root.isCalling(handler);
    }

    @Override
    public int unlocked(int first, int count) {
        return locks.unlocked(first, count);
    }

    @Override
    public boolean hasLocks() {
        return !locks.isEmpty();
    }

    @Override
    public boolean isLocked(int row) {
        return locks.ofRow(row) != null;
    }

    @Override
    public boolean isHeld(int row) {
        Lock lock = locks.ofRow(row);
        return lock != null && !lock.holders.isEmpty();
    }

    @Override
    public boolean mustWait(Block block, int offset, boolean essential) {
        byte kind = Envelope.kind(block, offset);
        if (locks.isEmpty() || !Envelope.isFromUser(kind) || locks.find(locks.nameOfRecipient(block, offset)) == null) {
            return false;
        }
        int asked = essential && BirthPair.isAt(block, offset) ? offset + Envelope.length(block, offset) : offset;
        return !essential || Envelope.kind(block, asked) != Envelope.QUESTION
                || requests.takes(turn.type().handler(Envelope.tag(block, asked)))
                || new NamedRecipients(site.store).row(block, asked) == InstanceStore.NONE;
    }

    @Override
    public void queue(Block block, int offset) {
        turn.enlist();
        Lock lock = locks.open(locks.nameOfRecipient(block, offset));
        if (site.store.keys() == null && Envelope.isSpawn(Envelope.kind(block, offset))) {
            roots.addBirth(lock, waiting.add(block, offset));
        } else {
            roots.add(lock, waiting.add(block, offset));
        }
    }

    @Override
    public void queue(int row, Job job) {
        roots.add(locks.open(locks.nameOfRow(row)), job);
    }

    @Override
    public boolean isPromised(long id) {
        return site.domain.promised.containsKey(id);
    }

    @Override
    public boolean delaysQueries() {
        return !notes.isEmpty() || barriers.delaysQueries();
    }

    @Override
    public void delay(Operation query) {
        receive();
        barriers.delay(query);
    }

    @Override
    public boolean delaysBroadcast() {
        return barriers.delaysBroadcast(!(needsInbox() || awaitsFewMessages()));
    }

    // The running handler

    @Override
    public TransactionHooks hooks() {
        return root;
    }

    @Override
    public TransactionLocks locks() {
        return this;
    }

    @Override
    public boolean isInstalling() {
        return participant.isInstalling();
    }

    @Override
    public @Nullable Class<?> runningCallee() {
        return callees.runningMessage();
    }

    @Override
    public void suspend(long instance, Block block, int suspended) {
        Lock lock = locks.open(locks.nameOfRecipient(block, suspended));
        boolean repeatable = root.undo(instance);
        UndoneBirth birth = firstUse.suspend();
        int offset = birth == null ? suspended : firstUse.offset();
        boolean unborn = Envelope.isSpawn(Envelope.kind(block, offset));
        if (unborn) { // first, so that the job counts as a birth, for which broadcasts wait
            site.store.unspawn(site.store.find(instance), true);
        }
        if (root.running != null && root.running.job instanceof WaitingMessages.Waiting message) {
            message.continueAt(block, offset);
        }
        Roots.Queued job = roots.suspend(lock, () -> waiting.add(block, offset), repeatable);
        if (birth != null) {
            job.birth = birth;
        }
        if (unborn) {
            waitlist.born(instance); // what has overtaken the birth waits at the lock from now on
            if (!lock.holders.isEmpty()) {
                locks.alias(lock, instance);
            }
        }
    }

    @Override
    public void suspend(long instance, Supplier<Job> job) {
        var _ = roots.suspend(locks.open(locks.nameOfId(instance)), job, root.undo(instance));
    }

    @Override
    public boolean cutCalleeShort() {
        return callees.cutShort();
    }

    // Storage

    @Override
    public void commit(@Nullable Edits edits) {
        storeDecided();
        site.stored.commit(edits);
    }

    @Override
    public Map<Long, byte[]> image() {
        storeDecided();
        return site.stored.image();
    }

    private void storeDecided() {
        for (Note note : notes) {
            if (note instanceof Note.Commit decision) {
                participant.storeUnread(decision);
            }
        }
    }

    /** Whether an entry is a message with its envelope, which follows its first byte. */
    public static boolean isMessage(byte[] entry) {
        return entry[0] == StoredEntries.MESSAGE;
    }

    /** Whether other instances depend on an entry, so that it cannot be discarded with its type. */
    public static boolean isUnfinished(byte[] entry) {
        return !isMessage(entry) && entry[0] != StoredEntries.CLAIMED;
    }

    /**
     * Takes over an entry of an earlier process, other than a message. Before the first turn.
     *
     * @param unborn is told the ids that it reserves
     */
    public void restore(byte[] entry, WriteSet.Conversion conversion, LongConsumer unborn) {
        turn.enlist();
        sweepDue = true;
        var _ = Bytes.parse(entry, in -> {
            byte kind = in.readByte();
            switch (kind) {
                case StoredEntries.PREPARED, StoredEntries.COMMITTED -> {
                    Attempt attempt = Attempt.read(in);
                    WriteSet writes = WriteSet.read(in, conversion);
                    writes.forEachUnborn(unborn);
                    participant.restore(attempt,
                            kind == StoredEntries.PREPARED ? Branch.State.PREPARED : Branch.State.COMMITTED, writes);
                }
                case StoredEntries.DECISION -> coordinator.restore(in);
                case StoredEntries.CLAIMED -> {
                    String rule = in.readUTF();
                    claims.restore(rule, in.readBoolean());
                    purge.restore(rule);
                }
                default -> throw StoredQueues.mismatch("has an entry of a transaction with the unknown kind " + kind);
            }
            return true;
        });
    }

    /** The rules whose stored values have yet to be claimed. */
    public List<UniqueRule> unclaimed() {
        return claims.unclaimed();
    }

    @Override
    public LongStream lockedKeys() {
        return locks.all().stream().mapToLong(lock -> lock.name);
    }

    @Override
    public Set<?> decisions() {
        return coordinator.decided();
    }

    @Override
    public void settle(Set<Object> decisions, MessageVisitor sent, MessageVisitor queued) {
        for (Job job : locks.all().stream().flatMap(Roots::jobsOf).toList()) {
            var _ = InboxReader.walk(((WaitingMessages.Waiting) job).shown(), queued);
            job.end();
        }
        participant.settle(decisions, sent);
        coordinator.decided().clear();
        claims.cancel();
        purge.cancel();
        Stream.of(migrations).forEach(MigrationPass::cancel);
        locks.all().clear();
        roots.forgetJobs();
        site.ready.clear();
    }

    // Looking

    @Override
    public int locked() {
        return lockedBefore;
    }

    @Override
    public long waitingMessages() {
        return waiting.count();
    }

    @Override
    public Stream<Block> waitingFor(long id) {
        return Optional.ofNullable(locks.find(locks.nameOfId(id)))
                .stream()
                .flatMap(Roots::jobsOf)
                .flatMap(job -> job instanceof WaitingMessages.Waiting message ? Stream.of(message.shown())
                        : Stream.empty());
    }

    @Override
    public @Nullable LockView lockOf(long id, byte @Nullable [] key) {
        Lock lock = locks.find(key == null ? locks.nameOfId(id) : KeyFormat.hash(key));
        TimeSource time = site.services.time();
        return lock == null || lock.holders.isEmpty() ? null
                : new LockView(lock.holders.stream().map(holder -> site.describe(holder.root())).toList(),
                        time.now().minusNanos(time.nanoTime() - lock.since),
                        lock.exclusive, lock.holders.stream().anyMatch(participant::isPrepared), lock.waiters(),
                        lock.contended);
    }

    @Override
    public void abandon(Throwable reason, List<Runnable> abandonments) {
        locks.all().stream().flatMap(Roots::jobsOf).forEach(job -> abandonments.add(() -> job.abandon(reason)));
        barriers.abandon(reason, abandonments);
        lambdas.abandon();
    }
}
