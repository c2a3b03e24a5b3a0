package io.kay.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.kay.api.Internal;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.storage.copy.CopiedDomain;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.internal.storage.copy.StateWriter;
import io.kay.link.DomainIdentity;

/** Opens the domains of a {@link StateCopy}. What one of them has left unfinished, only all of them together can tell. */
@Internal
@SuppressWarnings("doclint:missing")
public final class Copies {

    private Copies() {}

    /** Prepares all domains of a copy for a read-only start. */
    public static void settle(List<Engine> domains) {
        Set<Object> decisions = domains.stream().flatMap(domain -> of(domain).decisions()).collect(Collectors.toSet());
        domains.forEach(domain -> of(domain).settle(decisions));
    }

    /** Gives a whole copy to a writer. Each domain is restored twice, so that only one is in memory at a time. */
    public static void write(StateCopy copy, Supplier<ActorSystemBuilder> builders, StateWriter writer) {
        Set<Object> decisions = new HashSet<>();
        Map<Integer, DomainStreams> receivers = new HashMap<>();
        if (copy.domains().size() > 1) {
            forEach(copy, builders, domain -> {
                of(domain).decisions().forEach(decisions::add);
                receivers.put(domain.domain(), domain.streams());
            });
        }
        forEach(copy, builders, domain -> of(domain).writeTo(writer, decisions, receivers));
    }

    private static void forEach(StateCopy copy, Supplier<ActorSystemBuilder> builders, Consumer<Engine> action) {
        for (int number : copy.domains()) {
            try (Engine domain = builders.get()
                    .store(copy)
                    .domain(new DomainIdentity(number, Integer.MAX_VALUE, 0, Map.of()))
                    .build()) {
                action.accept(domain);
            }
        }
    }

    private static CopiedDomain of(Engine domain) {
        Assembly parts = domain.parts();
        return new CopiedDomain(parts.partitions, parts.panics, parts.parking.lot(), parts.streams);
    }
}
