package io.kay.internal.query.remote;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.pass.TypeVersion;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;

/**
 * A plan on its way to another domain. Its request says for which {@link TypeVersion} it is meant. A domain with other
 * fields responds with its own, and is asked again in those. One thread at a time.
 */
public final class RemotePlan {

    private final DomainRows asker;
    private final Plan plan;
    private final Sight sight;
    private final QueryProtocol.Terms terms;
    private final List<Integer> domains;
    private @Nullable PlanTranslation translation;
    private byte[] request;

    public RemotePlan(DomainRows asker, Plan plan, Sight sight, QueryProtocol.Terms terms, List<Integer> domains) {
        this.asker = asker;
        this.plan = plan;
        this.sight = sight;
        this.terms = terms;
        this.domains = domains;
        request = QueryProtocol.request(asker.filters().schema().type(), plan, sight, terms, domains,
                asker.version().get().fingerprint());
    }

    public byte[] request() {
        return request;
    }

    /** What a domain has found; null if it must be asked again, with a new {@link #request}. Throws its failure. */
    public @Nullable
            Partial read(int domain, byte[] response, Sink sink) {
        TypeVersion theirs = QueryProtocol.versionIn(response);
        if (theirs == null) {
            PlanTranslation used = translation;
            return QueryProtocol.partial(domain, response, sink,
                    used == null ? sink::add : tuple -> used.add(tuple, sink),
                    report -> sight.heard(report, asker.host().time.sequence()));
        }
        translation = new PlanTranslation(asker, plan, theirs, domain);
        request = QueryProtocol.request(asker.filters().schema().type(), translation.plan, sight, terms, domains,
                theirs.fingerprint());
        return null;
    }
}
