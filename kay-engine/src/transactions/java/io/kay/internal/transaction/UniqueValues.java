package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.form.ConverterTrial;
import io.kay.internal.transaction.rule.UniquePart;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.run.FirstUse;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;

/**
 * Keeps the unique fields of one partition unique. At the end of each handler it calls the {@link Claim}s of the values
 * that have changed, as the handler itself could. Owner only.
 *
 * <p>If an entry lists another owner, it also asks that instance whether it has the value. So an entry that is out of
 * date blocks nothing. {@code ClaimPass} registers stored values under a new rule, and {@code UniqueRules} knows when
 * all domains have. {@code ClaimPurge} removes the entries of former rules.
 *
 * <p>Claiming a value does not make a handler run again. A callee claims after its write set is made. If a root has
 * called nobody, {@code KeptRuns} saves its state, effects and answer, and restores them instead of running it again. A
 * later attempt reuses them too, unless another transaction has changed the instance.
 */
public final class UniqueValues {

    private static final Logger LOG = LoggerFactory.getLogger(Unique.class);
    private static final LogLimit.Rule DUPLICATES = new LogLimit.Rule(20, Duration.ofMinutes(1), LOG::warn);

    /** Most stored instances may have a blank or a zero. Each further owner would make the claim slower for all. */
    private static final int LISTED_ZEROS = 100;

    private final Site site;
    private final FirstUse firstUse;
    private final List<UniqueRule> rules;
    private final boolean changesInRow;

    public UniqueValues(Site site, FirstUse firstUse) {
        this.firstUse = firstUse;
        this.site = site;
        this.rules = UniqueRule.of(site.turn.type().definition());
        rules.forEach(rule -> rule.converters().forEach(ConverterTrial::watch));
        this.changesInRow = rules.stream().flatMap(rule -> rule.parts().stream()).anyMatch(UniquePart::changesInRow);
    }

    /** What a handler has made of the value of one rule, as digests. */
    record Change(UniqueRule rule, long owner, List<UUID> had, List<UUID> has) {}

    boolean exist() {
        return !rules.isEmpty();
    }

    /** The birth at a first use has only initial values, which are the same for all. So its call claims in its place. */
    void update(int row, boolean dies, Supplier<Frame> frame) {
        boolean isBirth = site.turn.run().isBirth();
        if (!exist() || (isBirth && firstUse.awaitsCall())) {
            return;
        }
        List<Change> changes = changes(row, isBirth || firstUse.keeps(site.store.id(row)), dies);
        if (!changes.isEmpty()) {
            claim(changes, frame.get());
        }
    }

    /** The changes of the handler that has just returned. It refuses a text that cannot be unique. */
    List<Change> changes(int row, boolean born, boolean dies) {
        if (rules.isEmpty()) {
            return List.of();
        }
        List<Change> changes = new ArrayList<>(0);
        MemorySegment chunk = site.store.chunk(row);
        long offset = site.store.offset(row);
        byte[] before = changesInRow ? site.turn.rowBefore(row) : Bytes.NONE;
        byte[] after = changesInRow ? site.store.layout().copy(chunk, offset) : Bytes.NONE;
        for (int i = 0; i < rules.size(); i++) {
            if (born || dies || isWritten(rules.get(i), row, before, after)) {
                compare(rules.get(i), row, born, dies, changes);
            }
        }
        return Collections.unmodifiableList(changes);
    }

    /** Spares most handlers the reading of values. */
    private boolean isWritten(UniqueRule rule, int row, byte[] before, byte[] after) {
        for (int i = 0; i < rule.parts().size(); i++) {
            UniquePart part = rule.parts().get(i);
            if ((part.changesInRow() && part.differs(before, after)) || (part.field().hasTail()
                    && site.store.tails().isChanged(site.store.chunk(row), site.store.offset(row), part.field()))) {
                return true;
            }
        }
        return false;
    }

    private void compare(UniqueRule rule, int row, boolean born, boolean dies, List<Change> changes) {
        InstanceStore store = site.store;
        long owner = store.id(row);
        Function<StateField, ?> before =
                StateReader.fieldsBefore(site.turn.rowBefore(row), store.chunk(row), store.offset(row), store.tails());
        Function<StateField, ?> after =
                StateReader.fields(store.layout(), store.chunk(row), store.offset(row), store.tails());
        if (!born && !dies && rule.areIdentical(before, after)) {
            return;
        }
        List<UUID> had = born ? List.of() : rule.digests(before);
        List<UUID> has = dies ? List.of() : rule.digests(after);
        // A text of an exempt instance is checked too, as another field may end the exemption.
        if (!dies && !rule.ofZeros() && (has.isEmpty() || !has.equals(had))) {
            rule.requireFlawless(before, after);
        }
        if (!has.equals(had)) {
            if (!has.isEmpty()) {
                rule.converters().forEach(each -> ConverterTrial.requireSteady(each, "the @Unique of " + rule.label()));
            }
            changes.add(new Change(rule, owner, had, has));
        }
    }

    /** Takes the new values and frees the old ones. Like a handler, it is suspended at each new call, and may refuse. */
    void claim(List<Change> changes, Frame frame) {
        for (int i = 0; i < changes.size(); i++) {
            update(changes.get(i), frame);
        }
    }

    private void update(Change change, Frame frame) {
        for (UUID digest : change.has) {
            requireInForce(change.rule, frame);
            if (claim(change.rule, digest, change.owner, frame) != null) {
                throw new RefusedException(new Taken(String.join(", ", change.rule.members())));
            }
        }
        for (UUID digest : change.had) {
            if (!change.has.contains(digest)) {
                free(digest, change.owner, frame);
            }
        }
    }

    private void requireInForce(UniqueRule rule, Frame frame) {
        if (!site.domain.rules.isInForce(rule)) {
            frame.giveUp(Setback.busy("all domains to claim their stored values of " + rule.label()
                    + ", as its @Unique is new or a domain was given up"));
            throw Suspended.SIGNAL;
        }
    }

    /**
     * Adds an owner to a claim, and returns another instance that has the value, if any. One that is only listed is
     * removed: it was killed after a panic, or has changed while the field was not unique.
     */
    private static @Nullable Id<?> claim(UniqueRule rule, UUID digest, long owner, Frame frame) {
        while (true) {
            long[] others =
                    (long[]) Objects.requireNonNull(frame.call(new Claim.Open(digest), new Claim.Update(owner, true)));
            if (others.length == 0) {
                return null;
            }
            Id<?> other = new Id<>(others[0]);
            if (others[0] == Claim.UNLISTED
                    || other.equals(callIfAlive(frame, other, new Invocation.Audit(rule.name(), digest)))) {
                return other;
            }
            free(digest, other.bits(), frame);
        }
    }

    public static void free(UUID digest, long owner, Frame frame) {
        var _ = callIfAlive(frame, Claim.at(digest), new Claim.Update(owner, false));
    }

    public static @Nullable Object callIfAlive(Frame frame, Object to, Object question) {
        try {
            return frame.call(to, question);
        } catch (NoSuchInstanceException _) {
            return null;
        }
    }

    /** Carries out an audit of the instance in a row. Under the rule of another build, it is taken to have the value. */
    boolean audit(int row, Invocation.Audit audit, Frame frame) {
        if (audit.equals(Invocation.Audit.CLAIM_ALL)) {
            claimAll(row, frame);
        }
        if (audit.rule().equals(site.domain.rules.fingerprint)) {
            return rules.stream().anyMatch(rule -> rule.digests(site.store, row).contains(audit.digest()));
        }
        return rules.stream()
                .filter(rule -> rule.name().equals(audit.rule()))
                .allMatch(rule -> rule.digests(site.store, row).contains(audit.digest()));
    }

    /** Whether a claim lists no more owners. It then notes that it has others. */
    private static boolean isCrowded(UUID digest, Frame frame) {
        if (!(callIfAlive(frame, Claim.at(digest), new Claim.Owners()) instanceof long[] owners)) {
            return false;
        }
        boolean noted = LongStream.of(owners).anyMatch(owner -> owner == Claim.UNLISTED);
        if (!noted && owners.length >= LISTED_ZEROS) {
            var _ = frame.call(Claim.at(digest), new Claim.Update(Claim.UNLISTED, true));
        }
        return noted || owners.length >= LISTED_ZEROS;
    }

    private void claimAll(int row, Frame frame) {
        Id<?> owner = new Id<>(site.store.id(row));
        Map<String, Id<?>> duplicates = new TreeMap<>();
        for (UniqueRule rule : rules) {
            for (UUID digest : rule.digests(site.store, row)) {
                Id<?> other =
                        rule.ofZeros() && isCrowded(digest, frame) ? null : claim(rule, digest, owner.bits(), frame);
                if (other != null) {
                    duplicates.put(rule.label(), other);
                }
            }
        }
        duplicates.forEach((rule, other) -> site.routing.logLimit()
                .write(DUPLICATES, "{} more instances share a value of " + rule,
                        () -> LOG.warn(
                                "{} is unique, but {} and {} had the same value before. Both keep it, and nobody else gets it; change one of them",
                                rule, other, owner)));
    }
}
