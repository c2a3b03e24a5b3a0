package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.door.Lease;
import io.kay.internal.storage.remote.Pace;
import io.kay.remote.ClaimedDomain;

/**
 * One pod's connection to a simulated database. One statement at a time writes for all claims, in three steps: it is
 * sent, it is executed, and it returns. It may fail with or without having taken effect, and is then repeated.
 */
final class SteppedStore {

    private final DecisionSource decisions;
    private final Consumer<RoundEvent> seen;
    private final Lease.Clocks clocks;
    private final Runnable meanwhile;
    private final List<Claim> claims = new ArrayList<>();
    /** What other threads do when a claim is lost. */
    private final Queue<Runnable> notices = new ArrayDeque<>();
    private @Nullable Statement statement;
    private boolean roundWaits;
    private boolean failing;
    private boolean dead;
    private long answers;
    /** Whether statements stay where they are. A thread that blocks for one gets it all the same, as nothing else could run. */
    boolean hangs;
    /** The probability that a statement fails. */
    double failure;
    /** What happens to the next thin snapshot; null if nothing does. After a crash, its claim writes nothing more. */
    @Nullable RoundEvent thinFault;

    /** @param commit null if the claim is only checked */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(Claim claim, int head, byte @Nullable [] commit, long checks, boolean releases) {}

    private final class Statement {

        final boolean ofRound = roundWaits;
        final Lease.Moment sent = clocks.now();
        final List<Row> rows = claims.stream()
                .map(claim -> new Row(claim, claim.head, claim.commits.peek(), claim.checks, claim.releases))
                .toList();
        final boolean fails = decisions.happens(failure);
        final List<Row> passed = new ArrayList<>();
        boolean executed;

        void execute() {
            executed = true;
            if (fails && decisions.happens(1.0 / 2)) {
                seen.accept(RoundEvent.A_STATEMENT_FAILS_WITHOUT_EFFECT);
                return;
            }
            rows.stream().filter(row -> row.claim.isOwner()).forEach(passed::add);
            for (Row row : passed) {
                if (row.releases) {
                    row.claim.stored.releaseLease();
                }
                if (row.commit != null) {
                    row.claim.stored.append(row.head, row.commit);
                    if (fails) {
                        seen.accept(RoundEvent.A_STATEMENT_FAILS_AFTER_ITS_EFFECT);
                    } else if (ofRound && passed.size() < rows.size()) {
                        seen.accept(RoundEvent.ONE_FENCE_FAILS_AND_ANOTHER_DOMAIN_COMMITS);
                    }
                }
            }
        }

        void answer() {
            roundWaits &= !ofRound && !fails;
            failing = fails;
            answers++;
            if (!fails) {
                rows.forEach(row -> row.claim.answered(row, passed.contains(row), sent));
            }
        }
    }

    /** @param meanwhile what happens while a thread waits for a statement */
    SteppedStore(DecisionSource decisions, Consumer<RoundEvent> seen, Lease.Clocks clocks, Runnable meanwhile) {
        this.decisions = decisions;
        this.seen = seen;
        this.clocks = clocks;
        this.meanwhile = meanwhile;
    }

    /** As {@link io.kay.remote.DomainStore#claim}, into an empty cache. */
    ClaimedDomain claim(StoredDomain stored, Path cache, boolean usesLease) throws IOException {
        Claim claim = new Claim(stored, cache, usesLease);
        stored.download(cache);
        claims.add(claim);
        return claim;
    }

    /** As {@link io.kay.remote.DomainStore#together}, but the caller itself must wait while {@link #holdsRound}. */
    void together(Runnable appending) {
        appending.run();
        roundWaits = !failing;
    }

    boolean holdsRound() {
        return roundWaits;
    }

    boolean isExecutingRound() {
        return statement != null && statement.ofRound && statement.executed;
    }

    /** Whether the database has executed a statement whose answer has not arrived. */
    boolean awaitsAnswer() {
        return statement != null && statement.executed;
    }

    /** The number of statements that have returned. */
    long answers() {
        return answers;
    }

    /** The process is gone. The database may still execute a statement that was sent. */
    void kill() {
        if (statement != null && !statement.executed && decisions.happens(1.0 / 2)) {
            statement.execute();
        }
        dead = true;
    }

    void addPossible(List<Runnable> steps) {
        if (!hangs && (statement != null || roundWaits
                || claims.stream().anyMatch(claim -> !claim.hasPassed(claim.checks)))) {
            steps.add(this::step);
        }
        if (!notices.isEmpty()) {
            steps.add(() -> notices.remove().run());
        }
    }

    /** Sends a statement, has it executed, or takes its answer. */
    void step() {
        Statement current = statement;
        if (current == null) {
            statement = new Statement();
        } else if (!current.executed) {
            current.execute();
        } else {
            statement = null;
            current.answer();
        }
    }

    /** Its listeners run in steps, instead of on threads of their own. */
    private final class Loss extends CompletableFuture<SnapshotException> {

        @Override
        public CompletableFuture<Void> thenAcceptAsync(Consumer<? super SnapshotException> action, Executor thread) {
            return super.thenAcceptAsync(action, notices::add);
        }
    }

    private final class Claim implements ClaimedDomain {

        private final StoredDomain stored;
        private final Path cache;
        private final int epoch;
        private final Lease lease;
        private final Loss lost = new Loss();
        private final Queue<byte[]> commits = new ArrayDeque<>();
        private int head;
        private long checks;
        private long passedChecks;
        private long awaitedCheck;
        /** Whether the release of the lease has yet to be written. */
        private boolean releases;
        private LongConsumer onConfirmed = _ -> {};

        Claim(StoredDomain stored, Path cache, boolean usesLease) {
            this.stored = stored;
            this.cache = cache;
            this.epoch = stored.fence();
            this.head = stored.head();
            this.lease = new Lease(clocks, usesLease, stored.takeOverLease(usesLease));
        }

        boolean isOwner() {
            return !dead && stored.isOwnedIn(epoch);
        }

        void answered(Row row, boolean passed, Lease.Moment sent) {
            if (!passed) {
                lose();
                return;
            }
            lease.grant(sent);
            releases &= !row.releases;
            if (row.commit != null) {
                commits.remove();
                head++;
            }
            passedChecks = row.checks;
            onConfirmed.accept(passedChecks);
        }

        private void lose() {
            releases = false;
            close();
            lost.complete(new SnapshotException("The domain was taken over"));
        }

        boolean hasPassed(long check) {
            return commits.isEmpty() && passedChecks >= check;
        }

        private void await(long check) {
            while (!hasPassed(check)) {
                if (dead || !claims.contains(this)) {
                    lose();
                    throw lost.join();
                }
                step();
                meanwhile.run();
            }
        }

        @Override
        public Path directory() {
            return cache;
        }

        @Override
        public void requireCached() {
            assertThat(cache).exists();
        }

        @Override
        public CompletableFuture<SnapshotException> lost() {
            return lost;
        }

        @Override
        public Lease lease() {
            return lease;
        }

        @Override
        public void releaseLease() {
            releases = lease.end() && lease.delaysSuccessor() && claims.contains(this);
        }

        @Override
        public void append(ByteBuffer commit) {
            byte[] bytes = new byte[commit.remaining()];
            commit.get(bytes);
            commits.add(bytes);
        }

        @Override
        public void flush() {
            await(awaitedCheck);
        }

        @Override
        public void confirm() {
            await(++checks);
        }

        @Override
        public void confirmAtFlush() {
            awaitedCheck = ++checks;
        }

        @Override
        public LongSupplier confirmations(LongConsumer confirmed) {
            onConfirmed = confirmed;
            return () -> {
                seen.accept(RoundEvent.A_READ_ONLY_CONFIRMS_THE_CLAIM);
                return ++checks;
            };
        }

        @Override
        public boolean isFlushed() {
            return hasPassed(awaitedCheck);
        }

        @Override
        public long position() {
            return (long) head + commits.size();
        }

        @Override
        public void upload(Path snapshot, long position) {
            confirm();
            if (!isOwner()) {
                lose();
                throw lost.join();
            }
            try {
                stored.upload(snapshot, position);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean acceptsThin() {
            return true;
        }

        @Override
        public void upload(Path snapshot, long position, boolean thin, Pace pace) {
            if (!thin) {
                upload(snapshot, position);
                return;
            }
            RoundEvent fault = thinFault;
            thinFault = null;
            if (fault != RoundEvent.A_CRASH_BEFORE_A_THIN_SNAPSHOT_IS_STORED) {
                if (stored.isThin()) {
                    seen.accept(RoundEvent.A_THIN_SNAPSHOT_FOLLOWS_ANOTHER);
                }
                upload(snapshot, stored.position());
            }
            if (fault != null) {
                seen.accept(fault);
                if (fault != RoundEvent.A_THIN_SNAPSHOT_FAILS_AFTER_ITS_EFFECT) {
                    close();
                }
                throw new SnapshotException("The upload has got no answer");
            }
        }

        @Override
        public void saveIds(byte[] record) {
            if (isOwner()) {
                stored.saveIds(record);
            }
        }

        @Override
        public void saveLabel(String label) {
            throw new UnsupportedOperationException("Only a cluster saves labels");
        }

        @Override
        public void close() {
            while (releases && !dead) {
                step();
            }
            var _ = lease.end();
            claims.remove(this);
        }
    }
}
