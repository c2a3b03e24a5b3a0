package io.kay.turn.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.lifecycle.LogLimit;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;
import io.kay.turn.Suspended;

/**
 * Keeps the unique fields of one partition unique. At the end of each handler it calls the {@link Claim}s of the values
 * that have changed, as the handler itself could. Owner only.
 */
final class UniqueValues {

    private static final Logger LOG = LoggerFactory.getLogger(Unique.class);
    private static final LogLimit.Rule DUPLICATES = new LogLimit.Rule(20, Duration.ofMinutes(1), LOG::warn);

    private final Site site;
    private final List<UniqueRule> rules;

    UniqueValues(Site site) {
        this.site = site;
        this.rules = UniqueRule.of(site.turn.type().definition());
    }

    /** A handler has returned. */
    void update(int row, boolean dies, Supplier<Frame> frame) {
        for (int i = 0; i < rules.size(); i++) {
            UniqueRule rule = rules.get(i);
            if (dies || !rule.field().hasTail()
                    || site.store.tails().isChanged(site.store.chunk(row), site.store.offset(row), rule.field())) {
                update(rule, site.store.id(row), rule.valueBefore(site.turn, row),
                        dies ? "" : rule.value(site.store, row), frame);
            }
        }
    }

    private void update(UniqueRule rule, long owner, String before, String after, Supplier<Frame> frame) {
        if (before.equals(after)) {
            return;
        }
        UUID had = rule.digest(before);
        UUID has = rule.digest(after);
        if (has != null && !has.equals(had)) {
            rule.spelling().flaw(after).ifPresent(flaw -> {
                throw new RefusedException("The " + rule.field().name() + " " + flaw);
            });
            requireInForce(rule, frame.get());
            if (!claim(rule, has, owner, frame.get()).isNone()) {
                throw new RefusedException(new Taken(rule.field().name()));
            }
        }
        if (had != null && !had.equals(has)) {
            free(had, owner, frame.get());
        }
    }

    private void requireInForce(UniqueRule rule, Frame frame) {
        if (!site.domain.rules.isInForce(rule)) {
            frame.giveUp(Setback
                    .busy("all domains to claim their stored values of " + rule.name() + ", whose @Unique is new"));
            throw Suspended.SIGNAL;
        }
    }

    /**
     * Adds an owner to a claim, and returns another instance that has the value, if any. One that is only listed is
     * removed: it was killed after a panic, or has changed while the field was not unique.
     */
    private static Id<?> claim(UniqueRule rule, UUID digest, long owner, Frame frame) {
        while (true) {
            long[] others =
                    (long[]) Objects.requireNonNull(frame.call(new Claim.Open(digest), new Claim.Update(owner, true)));
            if (others.length == 0) {
                return Id.none();
            }
            Id<?> other = new Id<>(others[0]);
            if (other.equals(callIfAlive(frame, other, new Invocation.Audit(rule.name(), digest)))) {
                return other;
            }
            free(digest, other.bits(), frame);
        }
    }

    private static void free(UUID digest, long owner, Frame frame) {
        var _ = callIfAlive(frame, Claim.at(digest), new Claim.Update(owner, false));
    }

    private static @Nullable Object callIfAlive(Frame frame, Object to, Object question) {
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
        return rules.stream()
                .filter(rule -> rule.name().equals(audit.rule()))
                .allMatch(rule -> audit.digest().equals(rule.digest(rule.value(site.store, row))));
    }

    private void claimAll(int row, Frame frame) {
        Id<?> owner = new Id<>(site.store.id(row));
        Map<String, Id<?>> duplicates = new TreeMap<>();
        for (UniqueRule rule : rules) {
            UUID digest = rule.digest(rule.value(site.store, row));
            duplicates.put(rule.name(), digest == null ? Id.none() : claim(rule, digest, owner.bits(), frame));
        }
        duplicates.values().removeIf(Id::isNone);
        duplicates.forEach((rule, other) -> site.routing.logLimit()
                .write(DUPLICATES, "{} more instances share a value of " + rule,
                        () -> LOG.warn(
                                "{} is unique, but {} and {} had the same value before. Both keep it, and nobody else gets it; change one of them",
                                rule, other, owner)));
    }
}
