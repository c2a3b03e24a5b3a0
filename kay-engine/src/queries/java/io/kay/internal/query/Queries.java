package io.kay.internal.query;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.pass.ValueBytes;
import io.kay.internal.query.remote.FanOut;
import io.kay.internal.query.remote.GuestViews;
import io.kay.internal.query.result.Plan;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.DomainQueries;
import io.kay.internal.transaction.ReadView;
import io.kay.query.InvalidQueryException;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;

/** The queries of one domain: those that begin here, and the plans that other domains send. Any thread. */
public final class Queries implements DomainCalls.Service, FanOut.Neighbour {

    private static final Logger LOG = LoggerFactory.getLogger(Queries.class);

    private final QueryHost host;
    private final DomainCalls calls;
    private final GuestViews guests;
    final WriteCounts writes;
    /** Null if claims cannot be asked, as the system is read-only. */
    private final @Nullable ClaimLookup claims;
    private final Map<String, TypeQueries> types = new ConcurrentHashMap<>();

    public Queries(QueryHost host, DomainCalls calls, @Nullable ClaimLookup claims, BooleanSupplier trustsClaim) {
        this.claims = claims;
        this.host = host;
        this.calls = calls;
        this.guests = new GuestViews(host, calls);
        this.writes = new WriteCounts(host, calls, trustsClaim);
        calls.serve(QueryProtocol.SERVICE, this);
        calls.serve(QueryProtocol.SERVICE_OF_MACHINE, this);
    }

    /** Reads the instances that transactions have locked. */
    public DomainQueries.Rows lockedRows() {
        return new LockedRows(this);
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

    TypeQueries queries(RegisteredType<?> type) {
        return types.computeIfAbsent(type.name(), _ -> new TypeQueries(this, calls, claims, type));
    }

    /** It never waits for heap, as the asker may hold that of its own machine meanwhile. The asker tries again. */
    @Override
    public CompletableFuture<byte[]> answer(byte[] bytes) {
        List<?> request = ValueBytes.read(bytes);
        QueryProtocol.Terms terms = QueryProtocol.terms(request);
        Sight sight = QueryProtocol.sight(request, host.time.sequence());
        Lease used = guests.use(sight.view());
        // The heap of a cursor's page must return before its view ends.
        Lease ofView = sight.readsView() && sight.cost() != ReadView.Cost.OF_CURSOR ? used : null;
        Lease ofAsker = ofView != null ? ofView : host.budget.find(terms.lease());
        Attempt attempt = new Attempt(ofAsker == null ? host.budget.open() : ofAsker, terms.serial());
        HeapAccount buffers = attempt.account();
        List<Integer> domains = QueryProtocol.domains(request);
        return CompletableFuture.completedFuture(request)
                .thenCompose(_ -> run(request, domains, sight, attempt,
                        new ValueBytes(terms.responseBytes(), buffers)))
                .handle((response, wrapped) -> {
                    buffers.clear();
                    if (ofAsker == null) {
                        attempt.end();
                    }
                    if (wrapped == null) {
                        return response;
                    }
                    // A panic is known by its number in one domain.
                    return QueryRun.unwrapped(wrapped) instanceof PanickedException && domains.size() > 1
                            ? QueryProtocol.oneByOne()
                            : refusal(QueryRun.unwrapped(wrapped));
                });
    }

    static byte[] refusal(Throwable failure) {
        if (!(failure instanceof KayException || failure instanceof InvalidQueryException
                || failure instanceof Shortage)) {
            LOG.error("A query of another domain failed", failure);
        }
        return QueryProtocol.response(failure);
    }

    private CompletableFuture<byte[]> run(List<?> request, List<Integer> domains, Sight sight, Attempt attempt,
            ValueBytes out) {
        TypeQueries type = named(QueryProtocol.type(request));
        if (type == null) { // a domain without the type has no instances of it
            return CompletableFuture
                    .completedFuture(domains.size() > 1 ? QueryProtocol.oneByOne() : QueryProtocol.nothingFound());
        }
        byte[] ownFields = QueryProtocol.ifForOtherFields(request, type.rows().version().get());
        if (ownFields != null) {
            return CompletableFuture.completedFuture(ownFields);
        }
        try {
            Plan plan = QueryProtocol.plan(type.schema(), request);
            FanOut fanOut = type.passes().compile(attempt, plan, type.passes().accessOf(plan), sight);
            List<DomainRows> near = domains.stream().map(fanOut::near).filter(Objects::nonNull).toList();
            if (near.size() < domains.size()) {
                return CompletableFuture.completedFuture(QueryProtocol.oneByOne());
            }
            if (sight.step() == Sight.Step.OPEN) { // the views must outlast this request
                Attempt guest = guests.open(sight.view(), plan.scope().timeout());
                near.forEach(rows -> rows.openView(sight, guest));
            }
            return fanOut.run(domains)
                    .thenApply(part -> QueryProtocol.response(part, sight.report(host.time.sequence()), out));
        } catch (InvalidQueryException e) {
            return CompletableFuture.failedFuture(otherVersion(type.schema(), e));
        }
    }

    static InspectionException otherVersion(QuerySchema schema, InvalidQueryException mismatch) {
        return new InspectionException("it has another version of " + schema.type() + ". " + mismatch.getMessage()
                + ". Try again when all machines are updated");
    }

    /** Null if this domain lacks the type. */
    @Nullable
    TypeQueries named(String name) {
        TypeQueries known = types.get(name);
        return known != null ? known
                : host.registry.types()
                        .stream()
                        .filter(type -> type.name().equals(name))
                        .map(this::queries)
                        .findFirst()
                        .orElse(null);
    }

    @Override
    public @Nullable DomainRows rowsOf(String name) {
        TypeQueries type = named(name);
        return type == null ? null : type.rows();
    }
}
