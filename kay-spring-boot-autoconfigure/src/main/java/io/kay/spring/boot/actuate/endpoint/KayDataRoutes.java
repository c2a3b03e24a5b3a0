package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.context.SmartLifecycle;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.inspect.ColumnSweep;
import io.kay.inspect.RowReader;
import io.kay.query.Query;
import io.kay.spring.boot.actuate.repair.Audit;
import io.kay.spring.boot.actuate.repair.Timelines;
import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.actuate.upload.Importer;
import io.kay.text.QueryText;

/**
 * The routes of {@link KayEndpoint} that read whole populations: queries, columns, streams and exports. An operation of
 * an endpoint cannot stream, so {@link WebMvcDataMapping} and {@link WebFluxDataMapping} serve them, below the
 * endpoint's path. Needs Jackson 3. Any thread.
 */
@Internal
public final class KayDataRoutes implements SmartInitializingSingleton, SmartLifecycle {

    /** What a caller may do, who answers, the number of each type in ids, and the field that is its key. */
    record AccessDescriptor(boolean values, boolean write, int domain, @Nullable String machine,
            Map<String, Integer> types, Map<String, String> keys, List<String> histories) {}

    private final KayEndpoint own;
    private final Show showValues;
    private final Set<String> roles;
    private final boolean writable;
    private final WriteRoles writeRoles;
    private final DomainService service;
    private final KeysOfIds keys;
    private final Rankings rankings;
    private final HistoryRoute history;
    private final SharedSweeps<Picture> pictures = new SharedSweeps<>(System::nanoTime, Picture::nanos, Picture::size);
    private final SharedSweeps<byte[]> results = new SharedSweeps<>(System::nanoTime, _ -> 0, json -> json.length);
    private final OpenStreams streams = new OpenStreams(this::isRunning);
    /** Volatile: set by the thread that stops the application, read by streams. */
    private volatile boolean stopped;

    /**
     * Creates the routes of an endpoint.
     *
     * @param endpoint that of this machine
     * @param showValues when to show values of state
     * @param roles roles that are authorized to see values; if empty, all authenticated users are
     * @param writable whether the endpoint's access is unrestricted
     * @param writeRoles who may change state
     * @param timelines null if no type has a history
     */
    public KayDataRoutes(KayEndpoint endpoint, Show showValues, Set<String> roles, boolean writable,
            WriteRoles writeRoles, @Nullable Timelines timelines) {
        this.history = new HistoryRoute(endpoint, timelines);
        this.own = endpoint;
        this.showValues = showValues;
        this.roles = Set.copyOf(roles);
        this.writable = writable;
        this.writeRoles = writeRoles;
        this.service = new DomainService(endpoint, viewer -> viewer.sees(showValues, roles));
        this.keys = new KeysOfIds(endpoint, viewer -> viewer.sees(showValues, roles));
        this.rankings = new Rankings(endpoint, viewer -> viewer.sees(showValues, roles));
    }

    /** In a cluster, begins to answer the other machines. */
    @Override
    public void afterSingletonsInstantiated() {
        if (own.isClustered()) {
            own.requireCluster().views().offer(DomainService.NAME, service::serve);
            own.requireCluster().views().offer(KeysOfIds.NAME, keys::serve);
            own.requireCluster().views().offer(Rankings.NAME, rankings::serve);
            own.requireCluster().views().offer(RememberedRequests.NAME, new RememberedRequests(own)::serve);
        }
    }

    @Override
    public void start() {
        stopped = false;
    }

    /** Ends the streams, before the web server begins to wait for its requests. */
    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public boolean isRunning() {
        return !stopped;
    }

    boolean isWritable() {
        return writable;
    }

    /** A correction also needs the roles that see values, as nobody should change what they may not read. */
    void requireRoles(SecurityContext user, Importer.Kind kind) {
        if (!writeRoles.allow(user)) {
            throw KayEndpointException.forbidden(writeRoles.refusal());
        }
        if (kind == Importer.Kind.CORRECTION && !roles.isEmpty() && !Show.WHEN_AUTHORIZED.isShown(user, roles)) {
            throw KayEndpointException.forbidden("A correction needs one of the roles " + roles
                    + " of management.endpoint.kay.roles; sign in as a user who has one");
        }
    }

    void requireType(String type) {
        own.requireType(type);
    }

    int openStreams() {
        return streams.count();
    }

    /** Waits for the first part of the answer. The caller must close its body. */
    StreamedAnswer answer(DataTarget target, Parameters parameters, SecurityContext user) {
        try {
            return route(target, parameters, user);
        } catch (KayEndpointException e) {
            return StreamedAnswer.json(ProblemDescriptor.of(e));
        } catch (IllegalArgumentException e) {
            return StreamedAnswer.json(ProblemDescriptor.of(e));
        }
    }

    private StreamedAnswer route(DataTarget target, Parameters parameters, SecurityContext user) {
        Viewer viewer = Viewer.of(user, showValues, roles);
        if (!target.type().isEmpty()) {
            own.requireType(target.type());
        }
        KnownParameters.require(target.route(), parameters.all().keySet());
        List<DomainClient> domains = domains(target, viewer);
        QueryOperations queries = new QueryOperations(own.instanceOperations(), domains, target, parameters);
        return switch (target.route()) {
            case ACCESS -> StreamedAnswer.json(new AccessDescriptor(viewer.shown(), writable && writeRoles.allow(user),
                    ownDomain(), own.isClustered() ? own.requireCluster().machine() : null, typeNumbers(),
                    keys.fields(), history.types()));
            case HISTORY -> StreamedAnswer.json(history.read(target.type(), parameters, viewer.shown()));
            case KEYS -> StreamedAnswer.json(keys.find(domains, parameters));
            case FIND -> result(queries, queries::find);
            case CONDITIONS ->
                StreamedAnswer.json(ConditionFields.of(own.instanceOperations(), domains, target.type()));
            case GROUPS -> result(queries, queries::groups);
            case RANKING -> StreamedAnswer.json(rankings.answer(domains, target, parameters));
            case COLUMN -> StreamedAnswer.whole(200, "application/octet-stream",
                    picture(domains, column(target, parameters, parameters.flag("shared", true))).encode());
            case COLUMN_EVENTS -> {
                Picture.Request column = column(target, parameters, true);
                yield streams.events(new ColumnStream(() -> picture(domains(target, viewer), column),
                        parameters.number("interval", 1, 60, 1)));
            }
            case INSTANCE_EVENTS -> watch(domains, target.type(), Id.parse(String.valueOf(target.name())));
            case KEY_EVENTS ->
                watch(domains, target.type(), own.idWithKey(target.type(), String.valueOf(target.name())));
            case CSV -> export(queries, ExportFormat.csv(parameters));
            case JSON_LINES -> export(queries, ExportFormat.JSON_LINES);
        };
    }

    private StreamedAnswer result(QueryOperations request, Supplier<Object> query) {
        return StreamedAnswer.whole(200, "application/json",
                results.get(request, request.parameters().flag("shared", false), _ -> Json.of(query.get())));
    }

    private Map<String, Integer> typeNumbers() {
        Map<String, Integer> numbers = new TreeMap<>();
        own.instanceOperations().handles().forEach(type -> numbers.put(type.name(), Id.type(type.all().bits())));
        return numbers;
    }

    private int ownDomain() {
        return own.instanceOperations().system().domain();
    }

    private List<DomainClient> domains(DataTarget target, Viewer viewer) {
        if (!own.isClustered() && target.domain() == null) {
            return List.of(new DomainClient(service, ownDomain(), null, viewer));
        }
        return own.requireCluster()
                .owners(target.domain())
                .entrySet()
                .stream()
                .map(domain -> new DomainClient(service, domain.getKey(), domain.getValue(), viewer))
                .toList();
    }

    private Picture.Request column(DataTarget target, Parameters parameters, boolean shared) {
        String field = target.field();
        String where = parameters.text("where");
        RowReader reader = new RowReader(own.instanceOperations().inspector(), target.type());
        var _ = QueryOperations.query(own.instanceOperations(), target.type(), where); // tells the place of a mistake
        if (field != null && where != null) {
            throw new IllegalArgumentException("A column shows a field or the matches of where; leave one of them out");
        }
        Double from = parameters.finite("from");
        Double to = parameters.finite("to");
        if (from != null && to != null && from > to) {
            throw new IllegalArgumentException("from must not be above to");
        }
        return new Picture.Request(target.type(), field, where,
                field != null && ColumnSweep.hasRange(reader.withColumn(field)), from, to,
                parameters.flag("trim", false), shared);
    }

    /** The domains name the viewer, so only those with the same rights share a picture. */
    private Picture picture(List<DomainClient> domains, Picture.Request request) {
        return pictures.get(List.of(domains, request), request.shared(),
                before -> Picture.take(domains, request, before));
    }

    private StreamedAnswer watch(List<DomainClient> domains, String type, Id<?> id) {
        return streams.events(new WatchStream(domains.stream()
                .filter(one -> one.domain() == Id.domain(id.bits()))
                .findFirst()
                .orElseThrow(KayEndpointException::dead), type, id));
    }

    private StreamedAnswer export(QueryOperations queries, ExportFormat format) {
        return streams.export(queries.target().type(), format, queries.export(format));
    }

    /** What a request with a file says, checked as the other routes would. */
    Importer.Request uploadRequest(String type, Parameters parameters, SecurityContext user) {
        Viewer viewer = Viewer.of(user, showValues, roles);
        InstanceOperations instances = own.instanceOperations();
        Optional<Query<?>> search = Optional.ofNullable(parameters.text("where"))
                .map(where -> QueryText.where(Query.from(instances.handles(type).findFirst().orElseThrow()), where));
        search.ifPresent(query -> DomainClient
                .masks(domains(new DataTarget(null, type, DataTarget.Route.FIND, null), viewer), type)
                .values()
                .forEach(masked -> FieldMasks.requireShown(QueryOperations.compared(query), masked)));
        BinaryOperator<String> mask = mask(user);
        return new Importer.Request(type, parameters.all(), Audit.user(user), instances.namedBy(type, parameters),
                search, text -> mask.apply(type + ".failure.exceptionMessage", text), new RememberedRequests(own),
                this::incarnation);
    }

    /** A system that resumes from an older state, or from none, gives the ids that it has lost to others. */
    private String incarnation() {
        return own.isClustered() ? own.requireCluster().incarnations()
                : own.instanceOperations().inspector().system().started().toString();
    }

    /** Returns a function from a key and a text to what the user may see of that text. */
    BinaryOperator<String> mask(SecurityContext user) {
        boolean shown = showValues.isShown(user, roles);
        return (key, text) -> String.valueOf(own.instanceOperations().sanitizer().sanitize(key, text, shown));
    }
}
