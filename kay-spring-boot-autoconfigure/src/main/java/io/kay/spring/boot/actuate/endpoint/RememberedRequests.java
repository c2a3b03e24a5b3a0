package io.kay.spring.boot.actuate.endpoint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.link.DomainCallException;
import io.kay.spring.boot.actuate.upload.Importer;

/** Asks the domains of some instances whether these remember a request id. Any thread. */
record RememberedRequests(KayEndpoint own) implements Importer.Remembered {

    static final String NAME = "the endpoint kay, remembered requests/1";

    record Call(List<String> ids, String requestId) {}

    /** The answer for each id, or why a domain has none. */
    record Part(Map<String, Boolean> remembered, @Nullable ProblemDescriptor problem) {}

    @Override
    public Map<Id<?>, Boolean> by(List<Id<?>> instances, String requestId) {
        List<Supplier<Part>> asked = new ArrayList<>();
        instances.stream()
                .collect(Collectors.groupingBy(id -> Id.domain(id.bits()),
                        Collectors.mapping(Id::toString, Collectors.toList())))
                .forEach((domain, ids) -> asked.add(ask(domain, new Call(ids, requestId))));
        Map<Id<?>, Boolean> all = new HashMap<>();
        for (Supplier<Part> answer : asked) {
            Part part = answer.get();
            if (part.problem != null) {
                throw part.problem.toException();
            }
            part.remembered.forEach((id, remembers) -> all.put(Id.parse(id), remembers));
        }
        return all;
    }

    private Supplier<Part> ask(int domain, Call call) {
        if (!own.isClustered()) {
            return () -> read(own.instanceOperations(), call);
        }
        CompletableFuture<byte[]> response = own.requireCluster()
                .views()
                .call(domain, NAME, Json.of(call), own.timeout().plus(DomainViews.BRIEFLY))
                .exceptionallyCompose(failure -> isUnsupported(failure)
                        ? CompletableFuture.completedFuture(Json.of(new Part(Map.of(), null)))
                        : CompletableFuture.failedFuture(failure));
        return () -> Json.MAPPER.readValue(RemoteViews.await(response), Part.class);
    }

    /** A pod without the endpoint cannot answer, but its instances can be corrected. */
    private static boolean isUnsupported(Throwable failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure) instanceof DomainCallException failed
                && failed.reason() == DomainCallException.Reason.UNSUPPORTED;
    }

    /** Answers a call over the links. */
    byte[] serve(Engine system, byte[] request) {
        return Json.of(read(own.of(system).instanceOperations(), Json.MAPPER.readValue(request, Call.class)));
    }

    private static Part read(InstanceOperations instances, Call call) {
        Map<String, CompletableFuture<Boolean>> looks = new HashMap<>();
        call.ids.forEach(id -> looks.put(id, instances.inspector().remembers(Id.parse(id), call.requestId)));
        try {
            Map<String, Boolean> remembered = new HashMap<>();
            looks.forEach((id, look) -> remembered.put(id, instances.waiting().await(look)));
            return new Part(remembered, null);
        } catch (KayEndpointException e) {
            return new Part(Map.of(), ProblemDescriptor.of(e));
        }
    }
}
