package io.kay.internal.transaction;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.request.RequestHash;

/** Knows which rules are in force: all domains have claimed the values that they had stored without the rule. Any thread. */
public final class UniqueRules {

    private static final String SERVICE = "unique/1";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final byte[] YES = {1};

    private final Registry registry;
    private final DomainCalls calls;
    private final boolean inCluster;
    private final Map<String, State> states = new HashMap<>();

    /** Names all rules of this build together. It is in force once all domains have exactly these. */
    public final String fingerprint;

    private static final class State {

        final AtomicInteger unclaimedPartitions;
        final AtomicBoolean asking = new AtomicBoolean();
        /** Volatile: set by whoever hears the last answer, and never cleared. */
        volatile boolean everywhere;
        /** Whether the other domains have answered, or failed to, at least once. Volatile like the flag above. */
        volatile boolean asked;

        State(int partitions) {
            unclaimedPartitions = new AtomicInteger(partitions);
        }
    }

    UniqueRules(Registry registry, DomainCalls calls, boolean inCluster) {
        this.registry = registry;
        this.calls = calls;
        this.inCluster = inCluster;
        for (RegisteredType<?> type : registry.types()) {
            UniqueRule.of(type.definition())
                    .forEach(rule -> states.put(rule.name(), new State(type.mailboxes().size())));
        }
        fingerprint =
                states.isEmpty() ? "#" : "#" + RequestHash.digest(String.join("\0", new TreeSet<>(states.keySet())));
        states.put(fingerprint, new State(0));
        calls.serve(SERVICE, name -> {
            State state = states.get(new String(name, StandardCharsets.UTF_8));
            return CompletableFuture
                    .completedFuture(state != null && state.unclaimedPartitions.get() == 0 ? YES : Bytes.NONE);
        });
    }

    private State state(UniqueRule rule) {
        return Objects.requireNonNull(states.get(rule.name()));
    }

    /** One more partition has claimed its values, and no crash can undo that. */
    public void claimed(UniqueRule rule, boolean everywhere) {
        State state = state(rule);
        if (everywhere) {
            state.everywhere = true;
        }
        state.unclaimedPartitions.decrementAndGet();
    }

    public KeyedRecipient claimOf(UUID digest) {
        return registry.recipient(Claim.at(digest));
    }

    public boolean isKnownEverywhere(UniqueRule rule) {
        return state(rule).everywhere;
    }

    /** If that is not known, it asks the other domains, so that a later call may know. */
    public boolean isInForce(UniqueRule rule) {
        return isInForce(rule.name());
    }

    public boolean isInForce(String rule) {
        State state = Objects.requireNonNull(states.get(rule));
        if (state.unclaimedPartitions.get() > 0) {
            return false;
        }
        if (inCluster && !state.everywhere) {
            ask(rule, state);
        }
        return !inCluster || state.everywhere;
    }

    /** Whether the first answers of the other domains are on their way, which mostly put the rule in force. */
    boolean isPending(UniqueRule rule) {
        State state = state(rule);
        return !state.asked && !isInForce(rule) && state.asking.get();
    }

    private void ask(String rule, State state) {
        List<Integer> domains = registry.homes().all();
        if (domains.isEmpty() || state.asking.getAndSet(true)) {
            return;
        }
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (int domain : domains) {
            if (domain != registry.domain()) {
                all = all.thenCombine(
                        calls.callBriefly(domain, SERVICE, rule.getBytes(StandardCharsets.UTF_8), TIMEOUT),
                        (others, answer) -> others && answer.length > 0);
            }
        }
        var _ = all.whenComplete((claimed, failure) -> {
            if (failure == null && claimed) {
                state.everywhere = true;
            }
            state.asked = true;
            state.asking.set(false);
        });
    }
}
