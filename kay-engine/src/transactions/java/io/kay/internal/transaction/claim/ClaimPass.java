package io.kay.internal.transaction.claim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.transaction.AttemptProgress;
import io.kay.internal.transaction.Coordinator;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.Site;
import io.kay.internal.transaction.StoredEntries;
import io.kay.internal.transaction.UniqueRules;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.Bytes;
import io.kay.transaction.Unique;

/**
 * Claims the values that one partition has stored without their rule, each instance in a transaction of its own. Then it
 * stores a mark. A build without the rule drops that, as it changes the values without their claims. The pass begins
 * again after a domain is given up, as the claims that lived there are gone. Owner only.
 */
public final class ClaimPass {

    private static final Logger LOG = LoggerFactory.getLogger(Unique.class);
    private static final LogLimit.Rule DELAYED = new LogLimit.Rule(1, Duration.ofMinutes(1), LOG::warn);
    private static final int AT_ONCE = 256;
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final Site site;
    private final Coordinator coordinator;
    private final List<UniqueRule> rules;
    private final List<UniqueRule> unclaimed;
    private final List<StoredEntries.Entry> marks = new ArrayList<>();
    /** The marks that do not yet say that their rule is in force, which spares the next start from asking all domains. */
    private final Map<UniqueRule, StoredEntries.Entry> provisional = new LinkedHashMap<>();
    private final List<Claiming> failed = new ArrayList<>();
    /** The {@link UniqueRules#losses} that the pass and its marks make up for. */
    private String losses = "";
    private int nextSlot;
    private int open;
    private long retriedAt;

    public ClaimPass(Site site, Coordinator coordinator) {
        this.site = site;
        this.coordinator = coordinator;
        this.rules = new ArrayList<>(UniqueRule.of(site.turn.type().definition()));
        this.unclaimed = new ArrayList<>(rules);
        this.retriedAt = site.services.time().nanoTime();
    }

    public List<UniqueRule> unclaimed() {
        return unclaimed;
    }

    public void cancel() {
        rules.clear();
        unclaimed.clear();
    }

    /** Drops the marks if a domain was given up since they were made, and returns whether it has. */
    public boolean beginsAgain() {
        if (rules.isEmpty() || open > 0 || losses.equals(site.domain.rules.losses())) {
            return false;
        }
        losses = site.domain.rules.losses();
        marks.forEach(site.stored::remove);
        marks.clear();
        provisional.clear();
        unclaimed.clear();
        unclaimed.addAll(rules);
        nextSlot = 0;
        return true;
    }

    /** Takes over a mark of an earlier process. */
    public void restore(String mark, boolean everywhere) {
        String name = mark.split(UniqueRules.AFTER_LOSS, -1)[0];
        unclaimed.stream().filter(rule -> rule.name().equals(name)).findFirst().ifPresent(rule -> {
            losses = mark.substring(name.length());
            mark(rule);
            site.domain.rules.claimed(rule, losses, everywhere);
        });
    }

    /** The partition is empty before its first turn. */
    public void skip() {
        List.copyOf(unclaimed).forEach(rule -> restore(rule.name() + losses, false));
    }

    private void mark(UniqueRule rule) {
        unclaimed.remove(rule);
        StoredEntries.Entry entry = site.stored.add(StoredEntries.Delays.NOTHING, out -> {
            out.writeByte(StoredEntries.CLAIMED);
            out.writeUTF(rule.name() + losses);
            out.writeBoolean(site.domain.rules.isKnownEverywhere(rule, losses));
        });
        marks.add(entry);
        if (site.domain.options.inCluster()) {
            provisional.put(rule, entry);
        }
    }

    public void updateMarks() {
        if (!provisional.isEmpty()) {
            for (UniqueRule rule : List.copyOf(provisional.keySet())) {
                if (site.domain.rules.isKnownEverywhere(rule, losses)) {
                    site.stored.rewrite(Objects.requireNonNull(provisional.remove(rule)));
                }
            }
        }
    }

    /** No handler can set a value meanwhile, so one pass over the slots finds all. */
    public void advance() {
        if (unclaimed.isEmpty() || !site.domain.lifeCycle.accepting()) {
            return;
        }
        if (site.now() - retriedAt >= Site.REPEAT_NANOS) {
            retriedAt = site.now();
            failed.forEach(Claiming::begin);
            failed.clear();
        }
        while (open < AT_ONCE && nextSlot < site.store.slotLimit()) {
            int row = site.store.rowOfSlot(nextSlot++);
            if (row != InstanceStore.NONE) {
                open++;
                new Claiming(site.store.id(row)).begin();
            }
        }
        if (open == 0) {
            String madeUp = losses;
            for (UniqueRule rule : List.copyOf(unclaimed)) {
                mark(rule);
                site.afterCommit(() -> site.domain.rules.claimed(rule, madeUp, false));
            }
            site.turn.watermark().raise();
        }
    }

    private final class Claiming implements Coordinator.Root {

        private final long id;
        private final long age = site.domain.router.nextAge();
        private Coordinator.@Nullable Transaction transaction;

        Claiming(long id) {
            this.id = id;
        }

        void begin() {
            transaction = coordinator.begin(this, age, false, PATIENCE_NANOS, PATIENCE_NANOS);
            coordinator.call(transaction, new Invocation(id, Bytes.NONE, null, null, Invocation.Audit.CLAIM_ALL));
        }

        @Override
        public void returned(Outcome outcome, AttemptProgress progress) {
            Coordinator.Transaction own = Objects.requireNonNull(transaction);
            if (!outcome.isSuccess() && outcome.kind() != Outcome.Kind.NO_INSTANCE) {
                site.routing.logLimit()
                        .write(DELAYED, "{} more tries to claim a stored value have failed",
                                () -> LOG.warn(
                                        "A stored value of {} cannot be claimed yet, so its unique fields cannot be set. {}",
                                        site.turn.type().name(), outcome.text()));
                coordinator.giveUp(own, Setback.busy("a claim"));
            } else if (!coordinator.askForVotes(own, true)) {
                voted();
            }
        }

        @Override
        public boolean isMetered() {
            return false;
        }

        @Override
        public void voted() {
            coordinator.commit(Objects.requireNonNull(transaction));
            open--;
        }

        @Override
        public void aborted(Setback setback) {
            if (setback.kind() == Setback.Kind.CONFLICT) {
                begin();
            } else {
                failed.add(this);
            }
        }
    }
}
