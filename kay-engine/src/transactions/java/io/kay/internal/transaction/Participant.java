package io.kay.internal.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Invariants;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.transaction.Transactions;

/** Takes the branches of one partition from their first call, through their vote, to their end. Owner only. */
public final class Participant {

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final LogLimit.Rule WARNING = new LogLimit.Rule(1, Duration.ofMinutes(1), LOG::warn);
    private static final int MANY_WAITERS = 8;

    private final Site site;
    private final Locks locks;
    private final IncomingCalls calls;
    private final Installer installer;
    private final Map<Attempt, Branch> branches = new LinkedHashMap<>();
    private final List<Branch> restored = new ArrayList<>();
    private final List<UniqueRule> rules;
    private boolean installing;

    public Participant(Site site, Locks locks, IncomingCalls calls, Installer installer) {
        this.site = site;
        this.locks = locks;
        this.calls = calls;
        this.installer = installer;
        this.rules = UniqueRule.of(site.turn.type().definition());
    }

    public boolean isIdle() {
        return branches.isEmpty();
    }

    /** Whether changes from before a start or a lost domain have yet to be installed or dropped. */
    public boolean hasRestored() {
        restored.removeIf(branch -> branch.state == Branch.State.ENDED);
        return !restored.isEmpty();
    }

    /** Counts the present branches as restored. Their claims may be lost, and their births are in no row yet. */
    public void restoreAll() {
        restored.addAll(branches.values());
    }

    public boolean isPrepared(Attempt attempt) {
        Branch branch = branches.get(attempt);
        return branch != null && branch.state == Branch.State.PREPARED;
    }

    public void called(Note.Call call) {
        Attempt attempt = call.attempt();
        if (Id.slot(call.invocation().to()) == Id.ALL_SLOTS) { // a birth without a key, whose id chooses its partition
            long id = site.turn.runner().outbox().ids().of(site.turn.type()).next();
            site.send(id, call.with(call.progress(), call.invocation().at(id)));
            return;
        }
        if (call.invocation().read() instanceof Read.OfBranches && hasRestored()) { // guards are not stored
            turnAway(call,
                    Setback.busy(
                            "the decision of a transaction that " + site.describe(site.address) + " has restored"));
            return;
        }
        Branch branch = branches.get(attempt);
        boolean known = call.progress().sites().contains(site.address);
        if (branch != null) {
            calls.arrive(call, branch);
        } else if (known) {
            turnAway(call, Setback.LOST_LOCKS);
        } else if (!site.isHere(attempt.root()) && !site.domain.lifeCycle.accepting()) {
            turnAway(call, Setback.busy(site.describe(site.address) + ", which is stopping"));
        } else if (call.invocation().birth() != null && call.invocation().question() == null && awaitsRules()) {
            turnAway(call, Setback.busy("all domains to confirm the @Unique of " + site.turn.type().name()));
        } else {
            join(call);
        }
    }

    /** A birth would find that out only after its run, and would then run again. It asks about all rules at once. */
    private boolean awaitsRules() {
        boolean pending = false;
        for (UniqueRule rule : rules) {
            pending |= site.domain.rules.isPending(rule);
        }
        return pending;
    }

    private void join(Note.Call call) {
        Branch branch = new Branch(call.attempt(), site.now() + Site.REPEAT_NANOS);
        branches.put(branch.attempt, branch);
        branch.step = site.turn.steps().waits(site.routing.registry().steps().of(call.source().trace()));
        calls.arrive(call.with(call.progress().joinedBy(site.address), call.invocation()), branch);
    }

    private void turnAway(Note.Call call, Setback setback) {
        site.send(call.attempt().root(), new Note.Restart(call.attempt(), site.address, setback));
    }

    /** Returns whether a callee has waited for it. */
    public boolean returned(Note.Return back) {
        Branch branch = branches.get(back.attempt());
        if (branch == null || branch.open.isEmpty() || branch.open.getLast().number() != back.caller()) {
            return false;
        }
        branch.open.getLast().resume(back);
        return true;
    }

    public void prepare(Note.Prepare prepare) {
        Attempt attempt = prepare.attempt();
        Branch branch = branches.get(attempt);
        if (branch == null) {
            site.send(attempt.root(), new Note.Vote(attempt, site.address, Note.Verdict.LOST_LOCKS, Set.of()));
            return;
        }
        assert branch.state == Branch.State.ACTIVE : Invariants.broken("a branch is prepared once");
        branch.settle(prepare.undone());
        // The next holder of a guard queries without locks, so it must not get the guard before the decision.
        boolean guards = !prepare.undone().get(Note.ROOT) && branch.locks.stream().anyMatch(lock -> lock.guardsQueries);
        // Actions, such as the cancellation of a timer, are not stored, but they too must wait for the decision.
        if (branch.writes.isEmpty() && branch.writes.actions.isEmpty() && !guards) {
            end(branch);
            voteAsReader(attempt);
        } else {
            branch.moveTo(Branch.State.PREPARED);
            store(branch);
            site.turn.watermark().raise();
            vote(branch);
        }
    }

    private void voteAsReader(Attempt attempt) {
        Note.Vote vote = new Note.Vote(attempt, site.address, Note.Verdict.ONLY_READ, site.views().fixed());
        if (site.readsByLease(attempt)) {
            site.sendAfterRead(attempt.root(), vote);
        } else {
            site.sendAfterCommit(attempt.root(), vote);
        }
    }

    private void vote(Branch branch) {
        branch.due = site.now() + Site.REPEAT_NANOS;
        site.sendAfterCommit(branch.attempt.root(),
                new Note.Vote(branch.attempt, site.address, Note.Verdict.PREPARED, site.views().fixed()));
    }

    private void store(Branch branch) {
        if (branch.entry == null) {
            branch.entry = site.stored.add(StoredEntries.Delays.of(branch.writes.hasBirth()), branch::write);
        } else {
            site.stored.rewrite(branch.entry);
        }
    }

    public void commit(Note.Commit decision) {
        Branch branch = decide(decision);
        long root = decision.attempt().root();
        if (!site.isHere(root)) {
            site.sendAfterCommit(root, new Note.Done(decision.attempt(), site.address));
            if (branch != null) {
                branch.locks.forEach(lock -> warnIfContended(lock, branch));
            }
        }
        if (branch != null) {
            install(branch);
        }
    }

    private @Nullable Branch decide(Note.Commit decision) {
        Branch branch = branches.get(decision.attempt());
        if (branch != null) {
            if (branch.state == Branch.State.ACTIVE) {
                branch.settle(decision.undone());
            }
            branch.missed = decision.missed();
            site.views().fix(branch.missed.views());
            branch.moveTo(Branch.State.COMMITTED);
        }
        return branch;
    }

    /** At a cut: it has the change of a root in this domain, so it must have the rest, which this partition has not yet heard of. */
    public void storeUnread(Note.Commit decision) {
        Branch branch = site.isHere(decision.attempt().root()) ? decide(decision) : null;
        if (branch != null && branch.entry == null && !branch.writes.isEmpty()) {
            store(branch);
        }
    }

    /** Installs what a lambda itself has sent, in the turn of its decision. The attempt has no branch yet. */
    public void commitSends(Attempt attempt, WriteSet writes) {
        Branch branch = new Branch(attempt, site.now());
        branch.moveTo(Branch.State.COMMITTED);
        branch.writes = writes;
        branch.sendIn(site.turn.runner().outbox().trace(), writes, site);
        branches.put(attempt, branch);
        install(branch);
    }

    public boolean isInstalling() {
        return installing;
    }

    private void install(Branch branch) {
        assert branch.state == Branch.State.COMMITTED : Invariants.broken("only what is committed is installed");
        installing = true;
        try {
            installer.install(branch.writes, branch.reports, branch.step, branch.missed);
            end(branch);
        } catch (OutOfMemoryError | RuntimeException e) {
            store(branch);
            branch.due = site.now() + Site.REPEAT_NANOS;
            site.routing.logLimit()
                    .write(WARNING, "{} more tries to install a transaction have failed",
                            () -> LOG.error(
                                    "A committed transaction cannot be installed in {}. Its instances stay locked, and kay tries again",
                                    site.describe(site.address), e));
        } finally {
            installing = false;
        }
    }

    private void warnIfContended(Lock lock, Branch branch) {
        if (lock.exclusive && lock.waiters() >= MANY_WAITERS) {
            lock.contended = true;
            String type = site.turn.type().name();
            branch.writes.changes.stream()
                    .filter(change -> nameOf(change) == lock.name)
                    .findFirst()
                    .ifPresent(change -> site.routing.logLimit()
                            .write(WARNING,
                                    "{} more transactions of other domains have kept many waiting for a " + type,
                                    () -> LOG.warn(
                                            "{} {} is busy: {} wait for it, while transactions of other domains lock it for two commits each."
                                                    + " Place it with its callers by @ShardKey, or replace the calls by world.send or by a booking",
                                            type, new Id<>(change.id()), lock.waiters())));
        }
    }

    private long nameOf(WriteSet.Change change) {
        return site.store.keys() == null ? change.id() : KeyFormat.hash(change.key());
    }

    public void abort(Attempt attempt) {
        Branch branch = branches.get(attempt);
        if (branch != null && branch.state != Branch.State.COMMITTED) {
            end(branch);
        }
    }

    public void release(Attempt attempt) {
        if (!isPrepared(attempt)) {
            abort(attempt);
        }
    }

    /** Drops what has not been installed. */
    private void end(Branch branch) {
        assert branch.state != Branch.State.COMMITTED || branch.writes.isEmpty()
                : Invariants.broken("nothing that is committed is dropped");
        branches.remove(branch.attempt);
        branch.moveTo(Branch.State.ENDED);
        site.turn.steps().done(branch.step);
        while (!branch.open.isEmpty()) {
            branch.open.getLast().cancel();
        }
        branch.forEachUnusedId(id -> WriteSet.retire(site, id));
        site.domain.unreserve(branch.reservedBytes);
        if (branch.entry != null) {
            site.stored.remove(branch.entry);
            site.turn.watermark().raise();
        }
        for (Lock lock : branch.locks) {
            locks.release(lock, branch.attempt);
        }
    }

    /** Repeats what may have been lost. */
    public void sweep() {
        for (Branch branch : branches.values().stream().filter(each -> site.now() - each.due >= 0).toList()) {
            switch (branch.state) {
                case ACTIVE -> inquire(branch);
                case PREPARED -> voteAgain(branch);
                case COMMITTED -> install(branch);
                case ENDED -> throw new IllegalStateException("A branch that has ended is still listed");
            }
        }
    }

    /** A domain that was given up never decides, and the branch's locks would hold up {@code ClaimPass} for ever. */
    private void voteAgain(Branch branch) {
        if (site.routing.registry().homes().lost().contains(Id.domain(branch.attempt.root()))) {
            end(branch);
        } else {
            vote(branch);
        }
    }

    /** A branch in the domain of its root has no vote that could say that it has ended, so it waits for the answer. */
    private void inquire(Branch branch) {
        if (!site.isHere(branch.attempt.root())
                && ++branch.inquiries * Site.REPEAT_NANOS > Durations.nanos(site.domain.options.timeout())) {
            end(branch);
            return;
        }
        branch.due = site.now() + Site.REPEAT_NANOS;
        site.send(branch.attempt.root(), new Note.Inquiry(branch.attempt, site.address));
    }

    /** Takes over a branch of an earlier process. Before the first turn. */
    public void restore(Attempt attempt, Branch.State state, WriteSet writes) {
        long now = site.services.time().nanoTime();
        Branch branch = new Branch(attempt, now);
        branch.moveTo(state);
        branch.writes = writes;
        for (WriteSet.Change change : writes.changes) {
            Lock lock = locks.open(nameOf(change));
            if (locks.take(lock, attempt, true, now)) {
                branch.locks.add(lock);
            }
            locks.alias(lock, change.id());
        }
        writes.forEachPromised(id -> site.domain.promised.put(id, attempt));
        branches.put(attempt, branch);
        restored.add(branch);
        store(branch);
    }

    /** See {@link PartitionTransactions#settle}. A decision outlasts the votes for it, so a vote without one counts as aborted. */
    public void settle(Set<Object> decisions, MessageVisitor sent) {
        for (Branch branch : restored) {
            if (branch.state == Branch.State.COMMITTED || decisions.contains(branch.attempt)) {
                installer.installChanges(branch.writes, null, MissedBy.NONE);
                branch.writes.letters.forEach(sent::visitAll);
            }
            site.stored.remove(Objects.requireNonNull(branch.entry));
        }
        restored.clear();
        branches.clear();
    }
}
