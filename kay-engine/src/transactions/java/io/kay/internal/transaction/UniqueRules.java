package io.kay.internal.transaction;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.request.RequestHash;

/**
 * Knows which rules are in force: all domains have claimed the values that they had stored without the rule. A domain
 * that is given up takes claims with it, so after each such loss a rule counts as a new one. Any thread.
 */
public final class UniqueRules {

    /** Stands between the name of a rule and its {@link #losses}. */
    public static final String AFTER_LOSS = "\0";

    /** A rule without values, which is in force once all domains know the same losses. */
    private static final String HEARD = "";
    private static final String SERVICE = "unique/1";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final byte[] YES = {1};

    private final Registry registry;
    private final DomainCalls calls;
    private final boolean inCluster;
    /** By the name of a rule, followed by the losses. */
    private final Map<String, State> states = new ConcurrentHashMap<>();

    /** The answers that were asked for last. Volatile: any thread may ask, and any partition may wait. */
    private volatile CompletableFuture<Boolean> answers = CompletableFuture.completedFuture(false);

    /** Names all rules of this build together. It is in force once all domains have exactly these. */
    public final String fingerprint;

    private static final class State {

        final int partitions;
        final AtomicInteger unclaimedPartitions;
        final AtomicBoolean asking = new AtomicBoolean();
        /** Volatile: set by whoever hears the last answer, and never cleared. */
        volatile boolean everywhere;
        /** Whether the other domains have answered, or failed to, at least once. Volatile like the flag above. */
        volatile boolean asked;

        State(int partitions) {
            this.partitions = partitions;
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
        states.put(HEARD, new State(0));
        calls.serve(SERVICE, request -> {
            String name = new String(request, StandardCharsets.UTF_8);
            State state = states.get(name.equals(losses()) ? HEARD : name);
            return CompletableFuture
                    .completedFuture(state != null && state.unclaimedPartitions.get() == 0 ? YES : Bytes.NONE);
        });
    }

    /** Names the domains that were given up, as a suffix for the name of a rule. Empty if there are none. */
    public String losses() {
        List<Integer> lost = registry.homes().lost();
        return lost.isEmpty() ? "" : AFTER_LOSS + lost;
    }

    private State state(String rule, String losses) {
        State first = Objects.requireNonNull(states.get(rule));
        return losses.isEmpty() ? first : states.computeIfAbsent(rule + losses, _ -> new State(first.partitions));
    }

    /** One more partition has claimed its values, and no crash can undo that. */
    public void claimed(UniqueRule rule, String losses, boolean everywhere) {
        State state = state(rule.name(), losses);
        if (everywhere) {
            state.everywhere = true;
            state(HEARD, losses).everywhere = true;
        }
        state.unclaimedPartitions.decrementAndGet();
    }

    public KeyedRecipient claimOf(UUID digest) {
        return registry.recipient(Claim.at(digest));
    }

    public boolean isKnownEverywhere(UniqueRule rule, String losses) {
        return state(rule.name(), losses).everywhere;
    }

    /** A domain that has not heard of a loss would conclude from a new claim that its value was free. */
    boolean mayOpenClaims() {
        String losses = losses();
        return losses.isEmpty() || isInForce(HEARD, losses);
    }

    /** If that is not known, it asks the other domains, so that a later call may know. */
    public boolean isInForce(UniqueRule rule) {
        return isInForce(rule.name(), losses());
    }

    /** Whether all domains have exactly the rules of this build. It asks them as {@link #isInForce} does. */
    public boolean areAgreed() {
        return isInForce(fingerprint, "");
    }

    private boolean isInForce(String rule, String losses) {
        State state = state(rule, losses);
        if (state.unclaimedPartitions.get() > 0) {
            return false;
        }
        if (inCluster && !state.everywhere) {
            ask(rule + losses, state);
        }
        return !inCluster || state.everywhere;
    }

    /** Whether the first answers of the other domains are on their way, which mostly put the rule in force. */
    boolean isPending(UniqueRule rule) {
        State state = state(rule.name(), losses());
        return !state.asked && !isInForce(rule) && state.asking.get();
    }

    /** Has a partition run a task if answers of the other domains are on their way, and then put a rule in force. */
    void whenConfirmed(Mailbox partition, Runnable task) {
        CompletableFuture<Boolean> awaited = answers;
        if (!awaited.isDone()) {
            var _ = awaited.thenAccept(claimed -> {
                if (claimed) {
                    partition.execute(task, _ -> {
                    }, true);
                }
            });
        }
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
        answers = all.whenComplete((claimed, failure) -> {
            if (failure == null && claimed) {
                state.everywhere = true;
            }
            state.asked = true;
            state.asking.set(false);
        });
    }
}
