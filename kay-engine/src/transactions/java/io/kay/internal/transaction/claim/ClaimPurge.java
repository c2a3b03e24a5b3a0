package io.kay.internal.transaction.claim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateReader;
import io.kay.internal.transaction.AttemptProgress;
import io.kay.internal.transaction.Claim;
import io.kay.internal.transaction.Coordinator;
import io.kay.internal.transaction.Frame;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.Site;
import io.kay.internal.transaction.StoredEntries;
import io.kay.internal.transaction.UniqueValues;
import io.kay.internal.turn.Suspended;

/**
 * Removes the {@link Claim}s of former rules from one partition, as a digest would outlive the erasure of its value. A
 * claim does not know its rule, so a transaction asks its owners whether any present rule gives them its digest. Then
 * the partition stores a mark, which holds until the rules change. Owner only.
 */
public final class ClaimPurge {

    private static final int AT_ONCE = 64;
    /** Each takes two of a transaction's calls. */
    private static final int OWNERS_AT_ONCE = 100;
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final Site site;
    private final Coordinator coordinator;
    private final String rules;
    private final List<Check> failed = new ArrayList<>();
    private boolean due;
    private boolean hadOtherRules;
    /** Whether all domains have the same rules. Until then, some may still need the former claims, and add more. */
    private boolean agreed;
    private int nextSlot;
    private int open;
    private long retriedAt;

    public ClaimPurge(Site site, Coordinator coordinator) {
        this.site = site;
        this.coordinator = coordinator;
        this.rules = site.domain.rules.fingerprint;
        this.due = site.turn.type().type() == Claim.class;
        this.retriedAt = site.services.time().nanoTime() - Site.REPEAT_NANOS;
    }

    public boolean isDue() {
        return due;
    }

    public void cancel() {
        due = false;
    }

    /** Takes over a mark of an earlier process. */
    public void restore(String name) {
        hadOtherRules = !name.equals(rules);
        skip();
    }

    /** The partition has nothing to purge, unless it was stored under other rules. */
    public void skip() {
        if (due && !hadOtherRules) {
            mark();
        }
    }

    /** It is stored in the form of a rule's mark. */
    private void mark() {
        due = false;
        var _ = site.stored.add(StoredEntries.Delays.NOTHING, out -> {
            out.writeByte(StoredEntries.CLAIMED);
            out.writeUTF(rules);
            out.writeBoolean(true);
        });
    }

    public void advance() {
        if (!site.domain.lifeCycle.accepting()) {
            return;
        }
        if (site.now() - retriedAt >= Site.REPEAT_NANOS) {
            retriedAt = site.now();
            agreed = site.domain.rules.areAgreed();
            failed.forEach(check -> site.ready.add(check::begin));
            failed.clear();
        }
        while (agreed && open < AT_ONCE && nextSlot < site.store.slotLimit()) {
            int row = site.store.rowOfSlot(nextSlot++);
            if (row != InstanceStore.NONE) {
                open++;
                new Check(row).begin();
            }
        }
        if (agreed && open == 0) {
            mark();
            site.turn.watermark().raise();
        }
    }

    private final class Check implements Coordinator.Root {

        private final UUID digest;
        private final long age = site.domain.router.nextAge();
        private Frame frame = new Frame(site, AttemptProgress.NONE);
        private Coordinator.@Nullable Transaction transaction;
        private boolean hasMore;

        Check(int row) {
            InstanceStore store = site.store;
            digest = (UUID) StateReader.fields(store.layout(), store.chunk(row), store.offset(row), store.tails())
                    .apply(store.layout().fields().getFirst());
        }

        void begin() {
            transaction = coordinator.begin(this, age, false, PATIENCE_NANOS, PATIENCE_NANOS);
            frame = new Frame(site, AttemptProgress.NONE);
            run();
        }

        private void run() {
            Coordinator.Transaction own = Objects.requireNonNull(transaction);
            frame.rewind();
            try {
                removeFormerOwners();
            } catch (Suspended | RuntimeException | OutOfMemoryError _) { // a domain or memory may be missing
                Invocation call = frame.pending();
                if (call == null) {
                    coordinator.giveUp(own, Setback.busy("a claim"));
                } else {
                    coordinator.call(own, call);
                }
                return;
            }
            if (!coordinator.askForVotes(own, true)) {
                voted();
            }
        }

        private void removeFormerOwners() {
            hasMore = false;
            long[] owners = (long[]) UniqueValues.callIfAlive(frame, Claim.at(digest), new Claim.Owners());
            for (int i = 0; owners != null && i < Math.min(owners.length, OWNERS_AT_ONCE); i++) {
                Id<?> owner = new Id<>(owners[i]);
                // The owner in a domain that is not known here may be alive.
                if (owners[i] != Claim.UNLISTED && site.routing.registry().isReachable(owners[i])
                        && !owner.equals(UniqueValues.callIfAlive(frame, owner, new Invocation.Audit(rules, digest)))) {
                    UniqueValues.free(digest, owners[i], frame);
                    hasMore = owners.length > OWNERS_AT_ONCE;
                }
            }
        }

        @Override
        public void returned(Outcome outcome, AttemptProgress progress) {
            frame.answered(outcome, progress);
            run();
        }

        @Override
        public void voted() {
            coordinator.commit(Objects.requireNonNull(transaction));
            if (hasMore) {
                begin();
            } else {
                open--;
            }
        }

        @Override
        public void aborted(Setback setback) {
            failed.add(this);
        }

        @Override
        public boolean isMetered() {
            return false;
        }
    }
}
