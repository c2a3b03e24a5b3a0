package io.kay.scan;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.link.DomainCalls;
import io.kay.query.InvalidQueryException;
import io.kay.query.QuerySource;
import io.kay.route.RegisteredType;
import io.kay.scan.HeapBudget.Lease;

/** The queries of one domain: those that begin here, and the plans that other domains send. Any thread. */
public final class Queries {

    private static final Logger LOG = LoggerFactory.getLogger(Queries.class);

    private final QueryHost host;
    private final DomainCalls calls;
    private final ClaimLookup claims;
    private final Map<String, TypeQueries> types = new ConcurrentHashMap<>();

    public Queries(QueryHost host, DomainCalls calls, ClaimLookup claims) {
        this.claims = claims;
        this.host = host;
        this.calls = calls;
        calls.serve(QueryProtocol.SERVICE, this::answer);
    }

    public QueryHost host() {
        return host;
    }

    public QuerySource of(RegisteredType<?> type) {
        return queries(type);
    }

    /** A scan that reads nothing yet. */
    public BackgroundScan newScan(RegisteredType<?> type) {
        return queries(type).newScan();
    }

    private TypeQueries queries(RegisteredType<?> type) {
        return types.computeIfAbsent(type.name(), _ -> new TypeQueries(host, calls, claims, type));
    }

    /** It never waits for heap, as the asker may hold that of its own machine meanwhile. The asker tries again. */
    CompletableFuture<byte[]> answer(byte[] bytes) {
        List<?> request = ValueBytes.read(bytes);
        QueryProtocol.Terms terms = QueryProtocol.terms(request);
        Lease ofAsker = host.budget.find(terms.lease());
        Attempt attempt = new Attempt(ofAsker == null ? host.budget.open() : ofAsker, terms.serial());
        HeapAccount buffers = attempt.account();
        return CompletableFuture.completedFuture(request)
                .thenCompose(_ -> run(request, attempt, new ValueBytes(terms.responseBytes(), buffers)))
                .handle((response, wrapped) -> {
                    buffers.clear();
                    if (ofAsker == null) {
                        attempt.end();
                    }
                    return wrapped == null ? response : refusal(QueryRun.unwrapped(wrapped));
                });
    }

    private static byte[] refusal(Throwable failure) {
        if (!(failure instanceof KayException || failure instanceof InvalidQueryException
                || failure instanceof Shortage)) {
            LOG.error("A query of another domain failed", failure);
        }
        return QueryProtocol.response(failure);
    }

    private CompletableFuture<byte[]> run(List<?> request, Attempt attempt, ValueBytes out) {
        for (RegisteredType<?> type : host.registry.types()) {
            if (type.name().equals(QueryProtocol.type(request))) {
                try {
                    return queries(type).runHere(attempt, QueryProtocol.plan(queries(type).schema(), request))
                            .thenApply(part -> QueryProtocol.response(part, out));
                } catch (InvalidQueryException e) {
                    return CompletableFuture.failedFuture(new InspectionException("it has another version of "
                            + type.name() + ". " + e.getMessage() + ". Try again when all machines are updated"));
                }
            }
        }
        // A domain without the type has no instances of it.
        return CompletableFuture.completedFuture(QueryProtocol.nothingFound());
    }
}
