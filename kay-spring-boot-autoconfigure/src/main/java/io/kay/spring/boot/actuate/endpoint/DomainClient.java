package io.kay.spring.boot.actuate.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.spring.boot.actuate.endpoint.DataRequest.Masked;

/**
 * Asks the {@link DomainService} of one domain on behalf of a viewer, on whatever machine. Any thread.
 *
 * @param machine the one that runs it, null outside a cluster
 */
record DomainClient(DomainService local, int domain, @Nullable String machine, Viewer viewer) {

    /**
     * Sends a request at once, if it has to travel.
     *
     * @return waits for the answer, and throws what the service has thrown
     */
    <H> Supplier<Packet<H>> ask(DataRequest<H> request, Class<H> header) {
        KayEndpoint own = local.own();
        if (!own.isClustered()) {
            return () -> {
                Packet<?> answer = local.answer(own, request, viewer);
                return new Packet<>(header.cast(answer.header()), answer.bytes());
            };
        }
        CompletableFuture<byte[]> call = own.requireCluster()
                .views()
                .call(domain, DomainService.NAME, Json.of(new DomainService.Call(request, viewer)),
                        own.timeout().plus(DomainViews.BRIEFLY));
        return () -> {
            Packet<DomainService.Outcome> answer = Packet.decode(RemoteViews.await(call), DomainService.Outcome.class);
            ProblemDescriptor problem = answer.header().problem();
            if (problem != null) {
                throw problem.toException();
            }
            return new Packet<>(Json.MAPPER.convertValue(answer.header().header(), header), answer.bytes());
        };
    }

    /** The masked fields of a type in each of some domains, by their numbers. All must answer. */
    static Map<Integer, Set<String>> masks(List<DomainClient> domains, String type) {
        Map<Integer, Supplier<Packet<Masked>>> asked = new HashMap<>();
        domains.forEach(one -> asked.put(one.domain, one.ask(new DataRequest.Masks(type), Masked.class)));
        Map<Integer, Set<String>> masks = new HashMap<>();
        asked.forEach((domain, answer) -> masks.put(domain, answer.get().header().fields()));
        return masks;
    }
}
