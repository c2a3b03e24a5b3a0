package io.kay.internal.runs;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.kay.internal.engine.DomainParts;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.Registry;
import io.kay.internal.runs.Protocol.Envelope;
import io.kay.internal.runs.Protocol.Out;
import io.kay.internal.runs.Protocol.Reply;

/** The machines of a run, as this process sees and reaches them. Any thread. */
final class Machines {

    /** For a request that takes no work. */
    static final Duration BRIEF = Duration.ofSeconds(20);

    private static final long LOOK_MILLIS = 100;

    private final DomainParts parts;
    private final Registry registry;
    private final Pieces pieces;
    private final boolean alone;

    Machines(DomainParts parts, Pieces pieces, boolean local) {
        this.parts = parts;
        this.registry = parts.host().ingress().routing().registry();
        this.pieces = pieces;
        this.alone = local || registry.isAlone();
    }

    /** Whether the run has only this process, for good. */
    boolean isAlone() {
        return alone;
    }

    /** The name of this machine; empty while the cluster has no place for it. */
    String name() {
        return alone ? Roster.THIS_PROCESS : parts.calls().machineOf(parts.domain());
    }

    Roster roster() {
        if (alone) {
            return Roster.ALONE;
        }
        SortedMap<Integer, String> domains = new TreeMap<>();
        all().forEach(domain -> domains.put(domain, parts.calls().machineOf(domain)));
        domains.entrySet().removeIf(entry -> entry.getValue().isEmpty() && isFront(entry.getKey()));
        return new Roster(domains, isFront(parts.domain()));
    }

    private Stream<Integer> all() {
        return Stream.concat(Stream.of(parts.domain()), registry.others().all().stream());
    }

    private boolean isFront(int domain) {
        return registry.fronts().contains(domain);
    }

    /** An object for each domain of this process. A domain that has restarted, or was away, has another. */
    List<DomainCalls> domainsHere() {
        return alone ? List.of() : all().map(parts.calls()::here).filter(Objects::nonNull).toList();
    }

    /**
     * Sends a request to another machine, and waits for the reply.
     *
     * @param roster ends the wait by changing
     * @param giveUp ends the wait too
     * @return {@link Out} if there is none
     */
    Reply call(String machine, Roster roster, Envelope envelope, Duration timeout, BooleanSupplier giveUp) {
        byte[] request = Wire.write(envelope);
        // Only the domain or front that the application uses has the service, and the roster does not say which that is.
        for (int domain : roster.domainsOf(machine).reversed()) {
            try {
                Reply reply = Wire
                        .read(pieces.send(request, piece -> await(parts.call(domain, Protocol.SERVICE, piece, timeout),
                                () -> giveUp.getAsBoolean() || !roster.equals(roster()))), Reply.class);
                if (!(reply instanceof Protocol.Absent)) {
                    return reply;
                }
            } catch (DomainCallException e) {
                if (e.reason() != DomainCallException.Reason.UNSUPPORTED) {
                    return new Out("Machine " + machine + " does not answer: " + e.getMessage());
                }
            }
        }
        return new Out("Machine " + machine + " has not started the run");
    }

    private static byte[] await(CompletableFuture<byte[]> response, BooleanSupplier giveUp) {
        while (true) {
            try {
                return response.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof DomainCallException known ? known
                        : new DomainCallException(DomainCallException.Reason.FAILED, String.valueOf(e.getCause()));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new DomainCallException(DomainCallException.Reason.FAILED, "the caller was interrupted");
            } catch (TimeoutException _) {
                if (giveUp.getAsBoolean()) {
                    response.cancel(false);
                    throw new DomainCallException(DomainCallException.Reason.FAILED,
                            "the cluster has changed, or this machine leaves");
                }
            }
        }
    }
}
