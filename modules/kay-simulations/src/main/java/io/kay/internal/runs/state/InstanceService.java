package io.kay.internal.runs.state;

import java.util.concurrent.CompletableFuture;

import io.kay.internal.engine.DomainExtension;
import io.kay.internal.engine.DomainParts;

/** Has each domain answer the {@link Request}s of drivers. The engine finds this class by its service file. */
public final class InstanceService implements DomainExtension {

    static final String NAME = "kay.runs.instances";

    public InstanceService() {}

    @Override
    public void install(DomainParts domain) {
        LocalInstances instances = new LocalInstances(domain);
        domain.calls()
                .serve(NAME, request -> CompletableFuture.completedFuture(request)
                        .thenApply(Request::of)
                        .thenCompose(instances::answer)
                        .handle((content, failure) -> failure == null ? Response.of(content) : Response.of(failure)));
    }
}
