package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Commits;
import io.kay.internal.storage.save.CommitRound;
import io.kay.internal.storage.save.Committer;

/** The commits of one pod as steps: those of its {@link CommitRound}, of its store, and of each domain's own thread. */
final class SteppedPod implements StepSource {

    private static final int LONGEST_HANDLER_STEPS = 200;

    final ProcessClocks clocks;
    final SteppedStore store;
    private final Schedule schedule;
    private final Consumer<RoundEvent> seen;
    private final CommitRound round = new CommitRound(this::write);
    private final SteppedLoop rounds;
    private final List<Member> members = new ArrayList<>();
    private boolean inRoundStep;
    /** Whether the process stands still. */
    boolean frozen;

    // Of the round under way
    private int steps;
    private boolean written;
    private boolean published;

    /** One run of a domain on this pod. */
    final class Member {

        private final SteppedExecution execution;
        private final Committer committer;
        private final Commits commits;
        private final SteppedLoop own;
        /** The last commit that a round has cut. */
        private long cutInRound;
        /** The step at which a slow handler returns. Its own thread would wait for that in a cut, so it makes no step. */
        private long slowUntil;
        private boolean leftBehind;

        private Member(SteppedExecution execution, Committer committer, Commits commits) {
            this.execution = execution;
            this.committer = committer;
            this.commits = commits;
            this.own = new SteppedLoop(schedule.time(), committer::delay, this::ownStep);
        }

        private boolean ownStep() {
            long open = commits.open();
            boolean continues = committer.step();
            if (leftBehind && commits.open() > open) {
                leftBehind = false;
                seen.accept(RoundEvent.A_DOMAIN_THAT_WAS_LEFT_BEHIND_CUTS_ITSELF);
            }
            return continues;
        }

        void beSlow() {
            slowUntil = schedule.steps() + 1 + schedule.decisions().below(LONGEST_HANDLER_STEPS);
        }

        private boolean isSlow() {
            return schedule.steps() < slowUntil;
        }

        boolean isBetweenCutAndPublication() {
            return rounds.isUnderWay() && cutInRound > commits.durable();
        }

        boolean awaitsCommit() {
            return commits.isWanted();
        }

        long durableCommit() {
            return commits.durable();
        }
    }

    SteppedPod(Schedule schedule, Consumer<RoundEvent> seen) {
        this.schedule = schedule;
        this.seen = seen;
        this.clocks = new ProcessClocks(schedule.time());
        this.store = new SteppedStore(schedule.decisions(), seen, clocks, this::whileADomainWaits);
        this.rounds = new SteppedLoop(schedule.time(), round::delay, this::roundStep);
        schedule.add(this);
    }

    /** As {@link io.kay.internal.storage.save.PodCommits#add}, and the start of the domain's own thread. */
    Member add(SteppedExecution execution, Committer committer, Commits commits) {
        Member member = new Member(execution, committer, commits);
        committer.joinRounds(rounds::wake);
        round.add(committer);
        commits.wakeBy(member.own::wake);
        members.add(member);
        return member;
    }

    void remove(Member member) {
        members.remove(member);
    }

    /** Nothing of this pod makes a further step. */
    void crash() {
        schedule.remove(this);
        store.kill();
        members.forEach(member -> member.execution.halt());
    }

    /** What a crash would be at present; null unless it would hit a step of a round that commits something. */
    @Nullable
    RoundEvent crashPoint() {
        if (!rounds.isUnderWay()) {
            return null;
        }
        if (steps == 0) {
            return RoundEvent.A_CRASH_BEFORE_THE_CUTS;
        }
        if (members.stream().noneMatch(Member::isBetweenCutAndPublication)) {
            return null;
        }
        if (!written) {
            return steps < members.size() ? RoundEvent.A_CRASH_BETWEEN_CUTS : RoundEvent.A_CRASH_BEFORE_THE_STATEMENT;
        }
        if (store.holdsRound()) {
            return store.isExecutingRound() ? RoundEvent.A_CRASH_DURING_THE_STATEMENT : null;
        }
        return published ? RoundEvent.A_CRASH_BETWEEN_PUBLICATIONS : RoundEvent.A_CRASH_AFTER_THE_STATEMENT;
    }

    @Override
    public void addPossible(List<Runnable> possible) {
        if (frozen) {
            return;
        }
        store.addPossible(possible);
        if (roundCanStep()) {
            possible.add(this::stepRounds);
        }
        members.stream()
                .filter(member -> member.own.isAwake() && !member.isSlow())
                .forEach(member -> possible.add(member.own::step));
    }

    @Override
    public void addHeldBack(List<Runnable> possible) {
        members.stream().filter(Member::isSlow).forEach(member -> possible.add(() -> member.slowUntil = 0));
    }

    private boolean roundCanStep() {
        return rounds.isAwake() && !store.holdsRound() && !inRoundStep;
    }

    /** The domain holds its lock, which only another thread finds taken. This one waits, so the seed still decides all. */
    private void whileADomainWaits() {
        while (roundCanStep() && schedule.decisions().happens(1.0 / 2)) {
            if (rounds.isUnderWay()) {
                seen.accept(RoundEvent.A_ROUND_GOES_ON_WHILE_A_DOMAIN_WAITS_FOR_THE_STORE);
            }
            CompletableFuture.runAsync(this::stepRounds, Thread::startVirtualThread).join();
        }
    }

    private void stepRounds() {
        for (Member member : members) {
            // After a cut, busy workers are owed as much real time as it took. That must not decide what the step does.
            while (member.execution.safepoint().owedNanos(System.nanoTime()) > 0) {
                Thread.onSpinWait();
            }
            member.execution.late(member.isSlow());
        }
        inRoundStep = true;
        try {
            rounds.step();
        } finally {
            inRoundStep = false;
            members.forEach(member -> member.execution.late(false));
        }
    }

    private boolean roundStep() {
        List<Before> before = members.stream()
                .map(member -> new Before(member, member.commits.open(), member.commits.durable(),
                        member.execution.missedCuts()))
                .toList();
        boolean continues = round.step();
        before.forEach(this::observe);
        steps = continues ? steps + 1 : 0;
        written &= continues;
        published &= continues;
        return continues;
    }

    private record Before(Member member, long open, long durable, long missedCuts) {}

    private void observe(Before before) {
        Member member = before.member;
        if (member.commits.open() > before.open) {
            member.cutInRound = before.open;
            member.leftBehind = false;
        }
        member.leftBehind |= member.execution.missedCuts() > before.missedCuts;
        if (member.commits.durable() > before.durable) {
            published = true;
            if (members.stream().anyMatch(other -> other.leftBehind && other.isSlow() && other.awaitsCommit())) {
                seen.accept(RoundEvent.A_ROUND_PUBLISHES_WHILE_A_DOMAIN_IS_LEFT_BEHIND);
            }
        }
    }

    private void write(Runnable appending) {
        written = true;
        store.together(appending);
    }
}
