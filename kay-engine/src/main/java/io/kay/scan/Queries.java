package io.kay.scan;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.AnswerPage;
import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.link.DomainCalls;
import io.kay.query.InvalidQueryException;
import io.kay.query.QuerySource;
import io.kay.route.RegisteredType;

/** The queries of one domain: those that begin here, and the plans that other domains send. Any thread. */
public final class Queries {

    private static final Logger LOG = LoggerFactory.getLogger(Queries.class);

    private final QueryHost host;
    private final DomainCalls calls;
    private final Map<String, TypeQueries> types = new ConcurrentHashMap<>();

    public Queries(QueryHost host, DomainCalls calls) {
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

    private TypeQueries queries(RegisteredType<?> type) {
        return types.computeIfAbsent(type.name(), _ -> new TypeQueries(host, calls, type));
    }

    private CompletableFuture<byte[]> answer(byte[] request) {
        return run(ValueBytes.read(request)).thenApply(QueryProtocol::response).exceptionally(wrapped -> {
            Throwable failure = Objects.requireNonNullElse(wrapped.getCause(), wrapped);
            if (!(failure instanceof KayException || failure instanceof InvalidQueryException)) {
                LOG.error("A query of another domain failed", failure);
            }
            return QueryProtocol.response(failure);
        });
    }

    private CompletableFuture<Partial> run(List<?> request) {
        for (RegisteredType<?> type : host.registry.types()) {
            if (type.name().equals(QueryProtocol.type(request))) {
                try {
                    return queries(type).runHere(QueryProtocol.plan(queries(type).schema(), request));
                } catch (InvalidQueryException e) {
                    return CompletableFuture.failedFuture(new InspectionException("it has another version of "
                            + type.name() + ". " + e.getMessage() + ". Try again when all machines are updated"));
                }
            }
        }
        // A domain without the type has no instances of it.
        return CompletableFuture.completedFuture(new Partial(0, List.of(), AnswerPage.END));
    }
}
