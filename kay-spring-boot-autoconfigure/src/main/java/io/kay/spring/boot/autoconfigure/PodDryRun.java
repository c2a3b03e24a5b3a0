package io.kay.spring.boot.autoconfigure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.storage.migration.Rollout;
import io.kay.link.DomainIdentity;
import io.kay.remote.DomainStore;

/** The dry run of a pod. It joins no cluster and claims nothing, so it may run beside the pods that serve. */
final class PodDryRun {

    private PodDryRun() {}

    /** Opens one domain at a time. What concerns the rollout comes last, and once for all domains. */
    static List<String> of(DomainStore store, Supplier<ActorSystemBuilder> builders) {
        Set<Integer> domains = store.domains();
        if (domains.isEmpty()) {
            return List.of("There is no snapshot");
        }
        List<String> report = new ArrayList<>();
        Set<String> rollout = new LinkedHashSet<>();
        for (int domain : domains) {
            DomainIdentity identity = new DomainIdentity(domain, Integer.MAX_VALUE, 0, Map.of());
            for (String line : builders.get().store(store).domain(identity).dryRun()) {
                if (Rollout.isItsLine(line)) {
                    rollout.add(line);
                } else if (!line.endsWith(": 0 instances unchanged")) {
                    report.add("Domain " + domain + ": " + line);
                }
            }
        }
        report.addAll(Rollout.ofAllDomains(rollout));
        return Collections.unmodifiableList(report);
    }
}
