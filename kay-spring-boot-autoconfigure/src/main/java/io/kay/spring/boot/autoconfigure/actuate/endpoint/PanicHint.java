package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;

import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.ResumeAction;
import io.kay.spring.boot.actuate.endpoint.ClusterOperations;

/** Logs the request that resolves a panic. After that it is silent about that domain until somebody resolves one. */
final class PanicHint implements PanicListener {

    private static final Logger LOG = LoggerFactory.getLogger(PanicHint.class);
    private static final EndpointId ENDPOINT = EndpointId.of("kay");

    private final Supplier<@Nullable PathMappedEndpoints> endpoints;
    private final EndpointAccessResolver access;
    private final @Nullable ClusterOperations cluster;
    /** Whether the system parks messages. It then promises to lose none, so the request must not skip one. */
    private final BooleanSupplier parks;
    /** The paths of the systems whose request is in the log. */
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    PanicHint(Supplier<@Nullable PathMappedEndpoints> endpoints, EndpointAccessResolver access,
            @Nullable ClusterOperations cluster, BooleanSupplier parks) {
        this.endpoints = endpoints;
        this.access = access;
        this.cluster = cluster;
        this.parks = parks;
    }

    @Override
    public void onPanic(Panic panic) {
        PathMappedEndpoints served = endpoints.get();
        String root = served == null ? null : served.getPath(ENDPOINT);
        String path = root == null ? null : path(root, panic);
        if (path == null || !told.add(path)) {
            return;
        }
        if (access.accessFor(ENDPOINT, Access.READ_ONLY) != Access.UNRESTRICTED) {
            LOG.info("GET {}/panics/{} shows the evidence of panic {}; a POST there resolves it if"
                    + " management.endpoint.kay.access=unrestricted", path, panic.number(), panic.number());
        } else if (parks.getAsBoolean()) {
            LOG.info("To resolve panic {} once its cause is mended: POST {}/panics/{} with {\"action\":"
                    + " \"retry-message\"}. The actions roll-back-and-drop, skip-message and kill-instance give the"
                    + " message up", panic.number(), path, panic.number());
        } else {
            LOG.info("To resolve panic {}: POST {}/panics/{} with {\"action\": \"skip-message\"}, or retry-message, or"
                    + " kill-instance, or roll-back-and-drop",
                    panic.number(), path, panic.number());
        }
    }

    /** Each domain numbers its panics from 1, so a path without the domain could resolve another panic. */
    private @Nullable String path(String root, Panic panic) {
        return cluster == null ? root
                : cluster.domainOf(panic).map(domain -> root + "/cluster/domains/" + domain).orElse(null);
    }

    @Override
    public void onResume(Panic panic, ResumeAction action) {
        told.clear();
    }
}
