package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.guard.Invariants;

/**
 * Decides the transactions whose roots are on one partition. Participants in its domain need no vote, as they share its
 * commits. It stores only decisions to commit, so an attempt that it does not know has been aborted. Owner only.
 */
public final class Coordinator {

    /** How long a call waits until its transaction is taken to be in a deadlock. */
    private static final long DEADLOCK_NANOS = 250_000_000;

    private final Site site;
    private final Map<Attempt, Transaction> open = new LinkedHashMap<>();
    private final Map<Attempt, Decision> decisions = new LinkedHashMap<>();
    private long numbers;

    /** Makes the calls of an attempt. None of these methods may run a handler at once. */
    public interface Root {

        void returned(Outcome outcome, AttemptProgress progress);

        /** All participants have agreed. */
        void voted();

        void aborted(Setback setback);

        default CallSource source() {
            return CallSource.HOUSEKEEPING;
        }

        /** Whether it cannot begin again, and so gives way to an older transaction only in a deadlock. */
        default boolean givesWayLate() {
            return false;
        }

        /** Whether it is the application's work, and not kay's housekeeping. */
        default boolean isMetered() {
            return true;
        }
    }

    /** One attempt that is not decided. */
    public static final class Transaction {

        public final Attempt attempt;
        private final Root root;
        private final long deadline;
        private final long patience;
        private List<Long> voters = List.of();
        private List<Long> prepared = List.of();
        private AttemptProgress progress = AttemptProgress.NONE;
        /** The read views that its voters have fixed. */
        private Set<Long> views = Set.of();
        private @Nullable Invocation call;
        private boolean voting;
        /** Whether an older transaction waits for it, and it has not given way. */
        private boolean wounded;
        /** Whether a younger one waits for it, and whether its call waits for a younger one. Both may mean a deadlock. */
        private boolean awaited;
        private boolean behindYounger;
        private long waitingSince;

        private Transaction(Attempt attempt, Root root, long deadline, long patience) {
            this.attempt = attempt;
            this.root = root;
            this.deadline = deadline;
            this.patience = patience;
        }
    }

    /** A decision to commit, until all prepared participants have stored it. */
    private static final class Decision {

        final List<Long> uninformed;
        final StoredEntries.Entry entry;
        final MissedBy missed;
        long due;

        Decision(Site site, Attempt attempt, List<Long> prepared, MissedBy missed, long due) {
            this.missed = missed;
            this.uninformed = prepared;
            this.due = due;
            this.entry = site.stored.add(StoredEntries.Delays.NOTHING, out -> {
                out.writeByte(StoredEntries.DECISION);
                attempt.write(out);
                for (long participant : prepared) {
                    out.writeLong(participant);
                }
            });
        }
    }

    public Coordinator(Site site) {
        this.site = site;
    }

    public boolean isIdle() {
        return open.isEmpty() && decisions.isEmpty();
    }

    public Transaction begin(Root root, long age, boolean readOnly, long nanosLeft, long patience) {
        Attempt attempt = new Attempt(site.address, site.services.firstAsk(), ++numbers, age, readOnly);
        Transaction transaction = new Transaction(attempt, root, site.now() + nanosLeft, patience);
        open.put(attempt, transaction);
        return transaction;
    }

    public void call(Transaction transaction, Invocation call) {
        assert transaction.call == null && !transaction.voting
                : Invariants.broken("an attempt makes one call at a time, and none after asking for votes");
        transaction.call = call;
        transaction.waitingSince = site.now();
        site.send(call.to(),
                new Note.Call(transaction.attempt, site.address, Note.ROOT, transaction.progress.withCall(), call,
                        transaction.root.source()));
    }

    /** Returns whether a root has waited for it. */
    public boolean returned(Note.Return back) {
        Transaction transaction = open.get(back.attempt());
        if (transaction != null) {
            transaction.call = null;
            transaction.behindYounger = false;
            transaction.progress = back.progress();
            transaction.root.returned(back.outcome(), back.progress());
        }
        return transaction != null;
    }

    /**
     * Asks the participants in other domains for their votes. A root that keeps nothing needs them too: what it has read
     * may not be committed yet, or its locks may have been lost.
     *
     * @return whether there are any, so that the root must wait
     */
    public boolean askForVotes(Transaction transaction, boolean keepsChanges) {
        transaction.voting = true;
        transaction.waitingSince = site.now();
        if (!keepsChanges) {
            transaction.progress = transaction.progress.undoneFrom(Note.ROOT);
        }
        for (long participant : transaction.progress.sites()) {
            if (!site.isHere(participant) || site.readsByLease(transaction.attempt)) {
                transaction.voters = RareLists.with(transaction.voters, participant);
                site.send(participant, new Note.Prepare(transaction.attempt, transaction.progress.undone()));
            }
        }
        return !transaction.voters.isEmpty();
    }

    public void voted(Note.Vote vote) {
        Transaction transaction = open.get(vote.attempt());
        if (transaction == null) {
            if (decisions.containsKey(vote.attempt())) {
                tellDecision(vote.attempt(), vote.from());
            } else if (vote.verdict() == Note.Verdict.PREPARED) {
                site.sendAfterCommit(vote.from(), new Note.Abort(vote.attempt()));
            }
        } else if (vote.verdict() == Note.Verdict.LOST_LOCKS) {
            giveUp(transaction, Setback.LOST_LOCKS);
        } else if (!transaction.voters.isEmpty() && transaction.voters.remove((Long) vote.from())) {
            transaction.views = ReadViews.union(transaction.views, vote.views());
            if (vote.verdict() == Note.Verdict.PREPARED) {
                transaction.prepared = RareLists.with(transaction.prepared, vote.from());
            }
            if (transaction.voters.isEmpty()) {
                transaction.root.voted();
            }
        }
    }

    /** No cut may fall between the change of the root and this. Returns the read views that miss the transaction. */
    public MissedBy commit(Transaction transaction) {
        assert transaction.voting && transaction.voters.isEmpty() : Invariants.broken("a commit has all votes");
        Attempt attempt = transaction.attempt;
        close(transaction);
        if (transaction.root.isMetered() && !transaction.progress.undone().get(Note.ROOT)) {
            site.domain.counts.commits.increment();
        }
        if (site.readsByLease(attempt)) {
            return MissedBy.NONE; // all its branches have ended with their votes
        }
        site.views().fix(transaction.views);
        MissedBy missed = new MissedBy(site.views(), transaction.views);
        DomainQueries.of(site.domain)
                .announce(site, transaction.progress.sites(),
                        new Note.Commit(attempt, transaction.progress.undone(), missed));
        var _ = missed.views(); // settles them, before the root's lock is free
        if (!transaction.prepared.isEmpty()) {
            remember(attempt, transaction.prepared, missed, site.now() + Site.REPEAT_NANOS);
            transaction.prepared.forEach(participant -> tellDecision(attempt, participant));
        }
        return missed;
    }

    /** Takes over a decision of an earlier process. */
    public void restore(DataInputStream in) throws IOException {
        Attempt attempt = Attempt.read(in);
        List<Long> prepared = new ArrayList<>();
        while (in.available() > 0) {
            prepared.add(in.readLong());
        }
        remember(attempt, prepared, MissedBy.UNKNOWN, site.services.time().nanoTime());
    }

    private void remember(Attempt attempt, List<Long> prepared, MissedBy missed, long due) {
        decisions.put(attempt, new Decision(site, attempt, prepared, missed, due));
    }

    private void tellDecision(Attempt attempt, long participant) {
        MissedBy missed = Objects.requireNonNull(decisions.get(attempt)).missed;
        site.sendAfterCommit(participant, new Note.Commit(attempt, AttemptProgress.NONE.undone(), missed));
    }

    public void done(Note.Done done) {
        Decision decision = decisions.get(done.attempt());
        if (decision != null && decision.uninformed.remove((Long) done.from()) && decision.uninformed.isEmpty()) {
            decisions.remove(done.attempt());
            site.stored.remove(decision.entry);
        }
    }

    /** Only this process could have committed the attempt, so the participants may hear it at once. */
    public void abort(Transaction transaction) {
        close(transaction);
        Note.Abort abort = new Note.Abort(transaction.attempt);
        transaction.progress.sites().forEach(participant -> site.send(participant, abort));
        if (transaction.call != null) {
            site.send(transaction.call.to(), abort);
        }
    }

    /** What the root answers depends on other partitions, so it needs the open commit even if it has changed nothing. */
    private void close(Transaction transaction) {
        assert open.containsKey(transaction.attempt) : Invariants.broken("an attempt is decided once");
        open.remove(transaction.attempt);
        if (!site.readsByLease(transaction.attempt)) {
            site.turn.watermark().raise();
        }
    }

    public void giveUp(Transaction transaction, Setback setback) {
        abort(transaction);
        if (transaction.root.isMetered()) {
            site.domain.counts.restarted(setback.kind());
        }
        transaction.root.aborted(setback);
    }

    public void inquired(Attempt attempt, long from) {
        if (!open.containsKey(attempt)) {
            site.send(from, new Note.Release(attempt));
        }
    }

    /**
     * A transaction that is voting waits for no lock, so it need not give way. Each deadlock has a wounded member whose
     * call does not return, so one that gives way late is left to {@link #sweep}, unless the clock stands still.
     */
    public void restart(Note.Restart restart) {
        Transaction transaction = open.get(restart.attempt());
        if (transaction != null && !transaction.voting) {
            Setback setback = restart.setback();
            if (setback.equals(Setback.AWAITED) || setback.equals(Setback.TOO_OLD)) {
                transaction.awaited |= setback.equals(Setback.AWAITED);
                transaction.behindYounger |= setback.equals(Setback.TOO_OLD);
                if (transaction.awaited && transaction.behindYounger) {
                    giveWay(transaction, Setback.TOO_OLD);
                }
            } else if (setback.equals(Setback.WOUNDED)) {
                giveWay(transaction, setback);
            } else {
                giveUp(transaction, setback);
            }
        }
        inquired(restart.attempt(), restart.from());
    }

    private void giveWay(Transaction transaction, Setback setback) {
        if (transaction.root.givesWayLate() && !site.services.time().isVirtual()) {
            transaction.wounded = true;
        } else {
            giveUp(transaction, setback);
        }
    }

    /** Ends what takes too long, and repeats what may have been lost. */
    public void sweep() {
        long now = site.now();
        for (Transaction transaction : List.copyOf(open.values())) {
            boolean waits = transaction.call != null || !transaction.voters.isEmpty();
            if (now - transaction.deadline >= 0 && site.services.time().timesOut()) {
                giveUp(transaction, new Setback(Setback.Kind.TIMEOUT, awaitedBy(transaction)));
            } else if (transaction.wounded && transaction.call != null
                    && now - transaction.waitingSince >= DEADLOCK_NANOS) {
                giveUp(transaction, Setback.WOUNDED);
            } else if (waits && site.domain.options.inCluster()
                    && now - transaction.waitingSince >= transaction.patience) {
                giveUp(transaction, new Setback(Setback.Kind.STALLED, awaitedBy(transaction)));
            }
        }
        decisions.forEach((attempt, decision) -> {
            if (now - decision.due >= 0) {
                decision.due = now + Site.REPEAT_NANOS;
                decision.uninformed.forEach(participant -> tellDecision(attempt, participant));
            }
        });
    }

    private String awaitedBy(Transaction transaction) {
        return transaction.call != null ? "a call of " + site.describe(transaction.call.to())
                : transaction.voters.isEmpty() ? "its own code"
                        : "a commit of domain " + Id.domain(transaction.voters.getFirst());
    }

    /** A view of the attempts whose decisions are kept. */
    public Set<Attempt> decided() {
        return decisions.keySet();
    }
}
