package io.kay.internal.query;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.ValueBytes;

/**
 * Tells whether the instances of a type may have changed, by the {@linkplain InstanceStore#writes writes} that their
 * partitions count. It wakes no worker, needs no statement, and makes one call to each other machine. Any thread.
 *
 * <p>It never fails. A domain that does not answer, does not run or may have lost its state counts as changed. The
 * query that follows knows how to wait for that domain, and how to fail.
 */
final class WriteCounts implements DomainCalls.Service {

    /** A request has the name of the type and some domains. The response has a {@link #count} for each of these. */
    private static final String SERVICE = "write-counts/1";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final QueryHost host;
    private final DomainCalls calls;
    private final BooleanSupplier trustsClaim;
    /** The counts begin anew when a domain restarts or moves, so they might reach an earlier value again. */
    private final long incarnation = ThreadLocalRandom.current().nextLong();

    /**
     * Serves the other domains from here on.
     *
     * @param trustsClaim whether this domain would know if another process had taken it over
     */
    WriteCounts(QueryHost host, DomainCalls calls, BooleanSupplier trustsClaim) {
        this.host = host;
        this.calls = calls;
        this.trustsClaim = trustsClaim;
        calls.serve(SERVICE, this);
    }

    /** A value that equals an earlier one only if no instance of the type has changed in these domains since then. */
    CompletableFuture<Object> of(String type, List<Integer> domains) {
        if (!isReliable()) {
            return CompletableFuture.completedFuture(new Object());
        }
        Map<Integer, @Nullable Object> here = new HashMap<>();
        Map<Object, List<Integer>> byMachine = new LinkedHashMap<>();
        for (int domain : domains) {
            WriteCounts near = near(domain);
            if (near != null) {
                here.put(domain, near.count(type));
            } else {
                String machine = calls.machineOf(domain);
                byMachine.computeIfAbsent(machine.isEmpty() ? (Object) domain : machine, _ -> new ArrayList<>())
                        .add(domain);
            }
        }
        CompletableFuture<Map<Integer, @Nullable Object>> all = CompletableFuture.completedFuture(here);
        for (List<Integer> together : byMachine.values()) {
            all = all.thenCombine(call(type, together), (counts, theirs) -> {
                for (int i = 0; i < together.size(); i++) {
                    counts.put(together.get(i), theirs == null ? null : ValueBytes.read(theirs).get(i));
                }
                return counts;
            });
        }
        return all.thenApply(counts -> counts.containsValue(null) ? new Object() : counts);
    }

    /** The response is null if there is none. It leaves the thread of the link, as a query may follow. */
    private CompletableFuture<byte @Nullable []> call(String type, List<Integer> domains) {
        return calls.call(domains.getFirst(), SERVICE, ValueBytes.of(List.of(type, domains)), PATIENCE)
                .handleAsync((response, _) -> response, host.callbacks::run);
    }

    @Override
    public CompletableFuture<byte[]> answer(byte[] bytes) {
        List<?> request = ValueBytes.read(bytes);
        List<@Nullable Object> counts = new ArrayList<>();
        for (Object domain : (List<?>) request.get(1)) {
            WriteCounts near = near((Integer) domain);
            counts.add(near == null ? null : near.count((String) request.getFirst()));
        }
        return CompletableFuture.completedFuture(ValueBytes.of(counts));
    }

    private @Nullable WriteCounts near(int domain) {
        return domain == host.registry.domain() ? this
                : calls.serviceHere(domain, SERVICE) instanceof WriteCounts other ? other : null;
    }

    private boolean isReliable() {
        return host.isRunning() && trustsClaim.getAsBoolean();
    }

    /** That of this domain; null if it cannot tell. */
    private @Nullable Object count(String name) {
        long writes = host.registry.types()
                .stream()
                .filter(type -> type.name().equals(name))
                .flatMap(type -> host.partitions.of(type).stream())
                .mapToLong(partition -> partition.store().writes())
                .sum();
        return isReliable() ? List.of(incarnation, writes) : null;
    }
}
