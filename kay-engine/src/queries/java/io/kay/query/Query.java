package io.kay.query;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Actors;
import io.kay.Id;
import io.kay.api.Internal;
import io.kay.index.Explanation;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.Durations;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.query.QuerySource.Scope;
import io.kay.stale.StaleReads;

/**
 * A query over the instances of one actor type, on all machines. Immutable; any thread may run it, any number of times.
 *
 * {@snippet :
 * Query.from(products).where(STOCK.greaterThan(0)).orderBy(PRICE.descending()).limit(20).list(Offer.class)
 * }
 *
 * <p>It reads each instance between two of its messages, and sees each transaction whole or not at all. A wrong name or value throws
 * an {@link InvalidQueryException} at once. A result is whole, or fails: with a {@link io.kay.PanickedException} if
 * the type is paused, and with an {@link io.kay.InspectionException} if the time is over or a domain does not answer.
 * A single paused instance is read as it was before the handler that threw.
 *
 * <p>All queries of a process share a budget of heap. A query waits while others have it, and fails with an
 * {@link InvalidQueryException} if it alone needs too much.
 *
 * <h2>What a query sees</h2>
 *
 * <ul>
 * <li>It shows the instances as they all were at one moment. So it has a transaction whole or not at all, and no effect
 *     without its cause. This does not hold if it {@linkplain #mayBeStale may be stale} or is {@link #inspecting}.
 * <li>Messages that have reached their domain before the query are handled first. What their handlers send may not be.
 *     A query waits a second at most for messages that a lock holds up, and within a
 *     transaction not at all.
 * <li>It sees each transaction that was answered before it. If a transaction on the queried type is undecided because
 *     another domain is down, the query waits, and may time out. A query that names only other keys or ids does not
 *     wait.
 * <li>Writers wait only while its moment is agreed. Messages that change rows faster than it reads them, as a broadcast
 *     does, also wait until their partition is read.
 * <li>What a result refers to is read afterwards, so it may be newer than the result.
 * <li>With commits, the result waits until all that it read is durable, so no crash contradicts it.
 * <li>An instance that a panic pauses is read as it was before the handler, without later essential messages. If its
 *     birth threw, it is left out. A paused type or system fails the query with a {@code PanickedException}.
 * <li>A domain that moves, fails or is cut off is asked again until the timeout. Then an {@code InspectionException}
 *     names it: no result is partial. You get the same exception if two processes have versions of a field that cannot
 *     be merged.
 * </ul>
 *
 * <h2>In a transaction</h2>
 *
 * <p>If the condition lists keys, ids or unique values, the query locks them, also absent ones, and sees the changes of
 * its transaction. Any other query reads what is committed, and first makes the locks of its transaction exclusive
 * unless that only reads. Either blocks, and returns a future that is complete.
 *
 * <p>A query that reads what is committed throws an {@link IllegalStateException} if its transaction has changed,
 * spawned or sent to an instance of that type, unless it {@linkplain #mayBeStale may be stale}.
 *
 * <p>kay logs once for each place in your code:
 *
 * <ul>
 * <li>a query without locks, if its transaction has locked nothing yet;
 * <li>a locking query that is only read committed: beyond 256 keys, ids and values in one transaction, for a type
 *     without the policy {@code undo}, or for a paused instance;
 * <li>a query in a handler, and a repository's {@code Mono}, {@code Flux} or {@code Stream} that is read outside its
 *     transaction. These are outside the transaction.
 * </ul>
 *
 * <h2>Speed</h2>
 *
 * <p>Messages come first: beside them, all queries together take about a fifth of a worker's time. While asks arrive
 * from outside, a query uses half of the workers, and yields the processor between its slices. On two cores, a running
 * query still delays some asks. A query by id, key or index that reads up to 64 instances of each partition is not
 * throttled, and scans make room for it as for an ask.
 *
 * <p>A row that does not match becomes no object, unless the condition reads a decimal of more than 16 digits or in
 * an element, a bounded list of records, or keys of a map that are stored as texts.
 *
 * <h2>Heap</h2>
 *
 * <p>The budget is a third of the heap, or the size in the system property {@code io.kay.query.heap}. The sizes of
 * results are estimates. A result leaves the budget when it is returned, so results that the application keeps need
 * heap of their own. The instances that a result refers to may take as much heap again.
 * <ul>
 * <li>Queries that need up to a sixteenth of the budget run side by side in a quarter of it. Larger ones run one at a
 *     time in the other three quarters.
 * <li>A query that has waited for heap until its timeout fails with an {@code InspectionException}. The first query
 *     that does not fit even alone is logged.
 * <li>Of the rows that {@link #skip} leaves out, only the sort keys are read. If those do not fit, the query takes up
 *     to 100 shorter passes.
 * <li>One pass returns up to 2,000,000 rows, or 100,000 if it asks another process, and fewer if the heap is small.
 *     Another pass continues after the last row. An instance whose place in the order changes between passes may repeat
 *     or be missed.
 * <li>A page of a cursor, stream or export ends at 1/64 of the budget, so a slow consumer holds little.
 * </ul>
 *
 * <h2>Where a query goes</h2>
 *
 * <table class="striped">
 * <caption>What a query reads</caption>
 * <tr><th>its condition lists</th> <th>it reads</th></tr>
 * <tr><td>ids, keys, or all components of keys</td> <td>the partitions of those instances</td></tr>
 * <tr><td>unique values</td> <td>their entries, and then the partitions of their owners</td></tr>
 * <tr><td>values of the shard key</td> <td>the domains of those values</td></tr>
 * <tr><td>none of these</td> <td>all domains, by one call to each other pod</td></tr>
 * </table>
 *
 * <h2>Beside transactions</h2>
 *
 * <p>While transactions change a type, its queries take longer. They wait twice for each partition, and call each other
 * pod three times instead of once. An instance that a transaction changes meanwhile is copied for the query, within the
 * query's heap. If the copies do not fit, the query fails with an {@code InvalidQueryException}. If a domain moves or
 * restarts, the query begins again, until its timeout.
 *
 * <p>Within a transaction, a query blocks, never reads a stale copy, and never waits for the transaction's own locks.
 * What its result refers to is read by a locking query. Once its transaction has a lock, a query may overtake a message
 * that was sent but not answered, as a call may.
 *
 * @param <A> the actor type
 */
public final class Query<A> {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The most rows in a page of an ordered cursor. */
    private static final int CURSOR_WINDOW = 20_000;

    private final QuerySource source;
    private final Scope scope;
    private final List<String> selected;
    private final List<Ordering<?>> order;
    private final long skip;
    private final long limit;
    /** Whether its condition has a time that a text has named as {@code now}. */
    private final boolean namesNow;

    private Query(QuerySource source, Scope scope, List<String> selected, List<Ordering<?>> order, long skip,
            long limit, boolean namesNow) {
        this.namesNow = namesNow;
        this.source = source;
        this.scope = scope;
        this.selected = selected;
        this.order = order;
        this.skip = skip;
        this.limit = limit;
    }

    /**
     * {@return the query for all fields of all instances}
     *
     * @param <A> the actor type
     * @param actors of a system or a test kit
     */
    public static <A> Query<A> from(Actors<A> actors) {
        if (!(actors instanceof QuerySource.Provider provider)) {
            throw new IllegalArgumentException(actors.getClass().getName()
                    + " has no rows to query; use the Actors of an ActorSystem or of the test kit");
        }
        QuerySource source = provider.querySource();
        return new Query<>(source, new Scope(Condition.always(), Id.EVERYWHERE, false, TIMEOUT),
                source.schema().stored(), List.of(), 0, Long.MAX_VALUE, false);
    }

    /** {@return the names that it may use} */
    @Internal
    public QuerySchema schema() {
        return source.schema();
    }

    /** {@return the time of day by the clock of its system} */
    @Internal
    public Instant now() {
        return source.now();
    }

    /** {@return the names of the fields in its rows} */
    public List<String> selected() {
        return selected;
    }

    /** {@return what its conditions and its order read} A result reveals these, even if they are not selected. */
    @Internal
    public List<FieldPath> compared() {
        return Stream.concat(scope.where().fields(), order.stream().map(Ordering::field))
                .distinct()
                .flatMap(schema()::revealedBy)
                .toList();
    }

    /** {@return all its conditions as one} */
    @SuppressWarnings("unchecked") // only conditions of this type get in
    public Condition<A> condition() {
        return (Condition<A>) scope.where();
    }

    /**
     * {@return this query with one more condition}
     *
     * @param condition must hold too
     */
    public Query<A> where(Condition<A> condition) {
        return with(new Scope(condition().and(schema().checked(condition)), scope.domain(), scope.inspecting(),
                scope.timeout()));
    }

    /**
     * {@return this query for some instances only}
     *
     * @param keys their keys or ids
     */
    @Internal
    public Query<A> withKeys(Collection<?> keys) {
        Condition<A> ids = Referent.among(null, List.of(QuerySchema.INSTANCE_ID),
                keys.stream().filter(Id.class::isInstance).toList());
        List<?> others = keys.stream().filter(one -> !(one instanceof Id)).toList();
        if (others.isEmpty()) {
            return where(ids);
        }
        KeyDefinition key = schema().definition.key();
        if (key == null) {
            throw new IllegalArgumentException(schema().type() + " has no key; annotate one with @Key");
        }
        for (Object one : others) {
            if (!key.type().isInstance(one) && !(one instanceof Integer && key.type() == Long.class)) {
                throw new IllegalArgumentException("The key of " + schema().type() + " is of type "
                        + key.type().getSimpleName() + ", but the given one is of type "
                        + one.getClass().getSimpleName());
            }
        }
        Condition<A> listed = Referent.among(key,
                KeyFormat.fields(schema().definition.layout(), key.name()).stream().map(StateField::name).toList(),
                others);
        return where(others.size() == keys.size() ? listed : listed.or(ids));
    }

    /**
     * {@return this query with more keys of its order} Ties are in the order of their ids.
     *
     * @param keys the most important first
     */
    @SafeVarargs
    public final Query<A> orderBy(Ordering<A>... keys) {
        List<Ordering<?>> longer = new ArrayList<>(order);
        for (Ordering<A> key : keys) {
            FieldPath path = schema().single(key.field());
            path.requireOrder();
            String field = path.name();
            if (longer.stream().noneMatch(earlier -> earlier.field().equals(field))) {
                longer.add(key);
            }
        }
        return new Query<>(source, scope, selected, List.copyOf(longer), skip, limit, namesNow);
    }

    /**
     * {@return this query with only some fields in its rows}
     *
     * @param fields their names; that of a record stands for its components
     */
    public Query<A> select(List<String> fields) {
        Set<String> names = new LinkedHashSet<>();
        for (String name : fields) {
            names.addAll(schema().selected(name));
        }
        return new Query<>(source, scope, List.copyOf(names), order, skip, limit, namesNow);
    }

    /**
     * {@return this query without its first rows} Counts and groups ignore it.
     *
     * @param rows 0 or more
     */
    public Query<A> skip(long rows) {
        return new Query<>(source, scope, selected, order, notNegative("skip", rows), limit, namesNow);
    }

    /**
     * {@return this query with at most some rows} Counts and groups ignore it.
     *
     * @param rows 0 or more
     */
    public Query<A> limit(long rows) {
        return new Query<>(source, scope, selected, order, skip, notNegative("limit", rows), namesNow);
    }

    private static long notNegative(String what, long rows) {
        if (rows < 0) {
            throw new InvalidQueryException(what + " is " + rows + "; use 0 or more", null);
        }
        return rows;
    }

    /**
     * {@return this query for one domain only}
     *
     * @param domain its number, or {@link Id#HERE}
     */
    public Query<A> in(int domain) {
        return with(new Scope(scope.where(), domain, scope.inspecting(), scope.timeout()));
    }

    /**
     * {@return this query as an inspection} It overtakes queued messages, reads paused instances as their handlers left
     * them, and waits for no commit.
     */
    public Query<A> inspecting() {
        return with(new Scope(scope.where(), scope.domain(), true, scope.timeout()));
    }

    /**
     * {@return this query with another timeout than 30 seconds}
     *
     * @param timeout positive; for each pass over the instances, or each page of a cursor
     */
    public Query<A> within(Duration timeout) {
        if (!timeout.isPositive()) {
            throw new InvalidQueryException("The timeout is " + timeout + "; use a positive one", null);
        }
        return with(new Scope(scope.where(), scope.domain(), scope.inspecting(), timeout));
    }

    /**
     * {@return this query with results that {@linkplain io.kay.stale.MayBeStale may be stale}}
     *
     * @param staleness the age from which a result has all changes; zero or more
     */
    public Query<A> mayBeStale(Duration staleness) {
        return new Query<>(source, scope.allowing(Durations.requireNotNegative("staleness", staleness)), selected,
                order, skip, limit, namesNow);
    }

    /**
    * {@return this query with the name by which the log advises an index for it}
    *
    * @param method that of a repository's method
    */
    @Internal
    public Query<A> calledBy(String method) {
        return new Query<>(source, scope.calledBy(method), selected, order, skip, limit, namesNow);
    }

    private Query<A> with(Scope other) {
        return new Query<>(source, other.allowing(scope.staleness()).calledBy(scope.caller()), selected, order, skip,
                limit, namesNow);
    }

    /** {@return the number of matches} */
    public CompletableFuture<Long> count() {
        return derived(groups(List.of(), List.of()), all -> all.getFirst().count());
    }

    /**
     * {@return whether it uses an index, and how many instances it reads} With an order and a limit, it runs the query as
     * {@link #ids()} does, and otherwise as {@link #count()} does.
     */
    public CompletableFuture<Explanation> explain() {
        return order.isEmpty() || limit > CURSOR_WINDOW ? source.explain(scope)
                : derived(source.range(scope, List.of(), order, List.of(), skip, limit, true), QuerySource.Page::read);
    }

    /** {@return the rows, and the number of all matches} With a condition, it has to read all of those. */
    public CompletableFuture<Matches<A>> page() {
        return derived(explainedPage(), page -> new Matches<>(rowsOf(page), page.read().matches()));
    }

    /**
     * {@return the results of {@link #list(Class)}, and the number of all matches}
     *
     * @param <R> the record or interface
     * @param type its class
     */
    public <R> CompletableFuture<QueryPage<R>> page(Class<R> type) {
        return project(scope.counting(), type);
    }

    /** {@return the rows of a {@link #page()}, and what was read for them} */
    @Internal
    public CompletableFuture<QuerySource.Page> explainedPage() {
        return source.range(scope.counting(), selected, order, List.of(), skip, limit, true);
    }

    @SuppressWarnings("unchecked") // the source is that of this type
    private List<Row<A>> rowsOf(QuerySource.Page page) {
        return page.rows().stream().map(row -> (Row<A>) row).toList();
    }

    private <R> CompletableFuture<QueryPage<R>> project(Scope which, Class<R> type) {
        Projection<R> projection = Projection.of(schema(), type);
        Query<A> ofCaller = mayBeStale(StaleReads.allowed(scope.staleness())); // another thread fetches the references
        CompletableFuture<QuerySource.Page> found =
                source.range(which, projection.fields(), order, List.of(), skip, limit, true);
        return ending(found, found.thenCompose(page -> projection.readAll(ofCaller, page.rows())
                .thenApply(all -> new QueryPage<>(all, page.read().matches()))));
    }

    /** The query for all instances of another type, with the timeout and the staleness of this one. */
    Query<Object> ofType(String name) {
        return new Query<>(source.sourceOf(name), scope.matching(Condition.always()).in(Id.EVERYWHERE), List.of(),
                List.of(), 0, Long.MAX_VALUE, false);
    }

    Query<A> namingNow() {
        return new Query<>(source, scope, selected, order, skip, limit, true);
    }

    boolean namesNow() {
        return namesNow;
    }

    QuerySource source() {
        return source;
    }

    Query<A> on(QuerySource other) {
        return new Query<>(other, scope, selected, order, skip, limit, namesNow);
    }

    /** All but its source that decides its results. */
    Object terms() {
        return List.of(scope.calledBy(""), selected, order, skip, limit);
    }

    Consumer<List<? extends Row<?>>> newSizeCheck() {
        return source.newSizeCheck();
    }

    /** As {@code thenApply}, but a result that is cancelled or times out also ends the query, which frees its heap. */
    private static <T, R> CompletableFuture<R> derived(CompletableFuture<T> query, Function<T, R> mapping) {
        return ending(query, query.thenApply(mapping));
    }

    private static <R> CompletableFuture<R> ending(CompletableFuture<?> query, CompletableFuture<R> result) {
        var _ = result.handle((_, _) -> query.isDone() || query.cancel(false));
        return result;
    }

    /** {@return the rows} All of them are on the heap; for very many, use {@link #cursor()}. */
    public CompletableFuture<List<Row<A>>> list() {
        return listAfter(order, List.of());
    }

    /**
     * {@return the rows as records} It reads only the fields that these need.
     *
     * <p>Each component takes the field of its name, and {@code id} takes the id of the instance. Lists become
     * {@code List} or {@code Set}, maps {@code Map}, records records, and an alarm an {@code Instant} or an
     * {@code Optional<Instant>}.
     *
     * <p>A record or interface in the place of an {@code Id} or a {@code KeyAddress} takes the fields of that instance. They
    * are read afterwards, by one query for up to 512 instances. It is null if there is no such instance.
    *
    * @param <R> the record
     * @param record its class
     */
    public <R extends Record> CompletableFuture<List<R>> list(Class<R> record) {
        return listAs(record);
    }

    /**
     * {@return the same as {@link #list(Class)}, also for an interface or a class} A class needs a constructor
     * without parameters, after which its fields are set, or else only one, whose parameters name the fields.
     *
     * @param <R> a record, or an interface with getters such as {@code getName()} or {@code name()}
     * @param type its class
     */
    public <R> CompletableFuture<List<R>> listAs(Class<R> type) {
        return derived(project(scope, type), QueryPage::content);
    }

    /** {@return the keys of its order} */
    @Internal
    public List<Ordering<?>> order() {
        return order;
    }

    /**
     * {@return the rows that follow a place in an order}
     *
     * @param keys replace its own order
     * @param after a checked value for each key, then an id; empty for the first rows
     */
    @Internal
    public CompletableFuture<List<Row<A>>> listAfter(List<Ordering<?>> keys, List<@Nullable Object> after) {
        return derived(source.range(scope, selected, keys, after, skip, limit, true),
                this::rowsOf);
    }

    /** {@return the ids of the rows} */
    public CompletableFuture<List<Id<A>>> ids() {
        return derived(select(List.of()).list(), rows -> rows.stream().map(Row::id).toList());
    }

    /**
     * {@return the rows page by page} Without an order they come as they are stored. With one, each page of up to
     * 20,000 rows takes a pass over all instances.
     */
    public QueryCursor<A> cursor() {
        return cursor(true);
    }

    QueryCursor<A> cursor(boolean showsOneState) {
        return new QueryCursor<>(source, scope, selected, order, order.isEmpty() ? 0 : CURSOR_WINDOW, skip, limit,
                showsOneState);
    }

    /** {@return the rows of a {@link #cursor()}} The stream blocks for each page, so it is not for handlers. */
    public Stream<Row<A>> stream() {
        QueryCursor<A> cursor = cursor();
        return Stream
                .iterate(Optional.of(List.<Row<A>>of()), Optional::isPresent,
                        _ -> cursor.hasNext() ? Optional.of(await(cursor.next())) : Optional.empty())
                .flatMap(page -> page.orElseThrow().stream())
                .onClose(cursor::close);
    }

    private static <T> T await(CompletableFuture<T> page) {
        try {
            return page.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * {@return the groups of the matches, in the order of their keys} Fails beyond 100,000 groups.
     *
     * @param by the names of the fields to group by; without any, there is exactly one group
     * @param of the names of the fields to summarise
     */
    public CompletableFuture<List<Group>> groups(List<String> by, List<String> of) {
        if (by.stream().map(schema()::grouping).filter(FieldPath::isOfElements).count() > 1) {
            throw new InvalidQueryException("Several of " + by + " stand for elements; group by one of them",
                    by.getLast());
        }
        of.forEach(field -> schema().single(field).requireOrder());
        return source.groups(scope, List.copyOf(by), List.copyOf(of));
    }

    /**
     * {@return the number of matches for each value of a field, in the order of the values}
     *
     * @param <K> the class of the values
     * @param by the field
     */
    public <K> CompletableFuture<SequencedMap<K, Long>> countBy(Field<A, K> by) {
        return byKey(by, List.of(), Group::count);
    }

    /**
     * {@return sum, mean, minimum and maximum of a field}
     *
     * @param <V> the class of its values
     * @param <S> the class of their sum
     * @param of the field
     */
    public <V, S> CompletableFuture<Summary<V, S>> summary(NumberField<A, V, S> of) {
        return derived(groups(List.of(), List.of(of.name())), all -> typed(of, all.getFirst()));
    }

    /**
     * {@return minimum and maximum of a field}
     *
     * @param <V> the class of its values
     * @param of the field
     */
    public <V> CompletableFuture<Summary<V, Object>> summary(Field<A, V> of) {
        return derived(groups(List.of(), List.of(of.name())), all -> typed(of, all.getFirst()));
    }

    /**
     * {@return sum, mean, minimum and maximum of a field for each value of another, in the order of those}
     *
     * @param <K> the class of the keys
     * @param <V> the class of the values
     * @param <S> the class of their sum
     * @param by the field to group by
     * @param of the field to summarise
     */
    public <K, V, S> CompletableFuture<SequencedMap<K, Summary<V, S>>> summaryBy(Field<A, K> by,
            NumberField<A, V, S> of) {
        return byKey(by, List.of(of.name()), group -> typed(of, group));
    }

    /**
     * {@return minimum and maximum of a field for each value of another, in the order of those}
     *
     * @param <K> the class of the keys
     * @param <V> the class of the values
     * @param by the field to group by
     * @param of the field to summarise
     */
    public <K, V> CompletableFuture<SequencedMap<K, Summary<V, Object>>> summaryBy(Field<A, K> by, Field<A, V> of) {
        return byKey(by, List.of(of.name()), group -> typed(of, group));
    }

    private <K, R> CompletableFuture<SequencedMap<K, R>> byKey(Field<A, K> by, List<String> of,
            Function<Group, R> value) {
        return derived(groups(List.of(by.name()), of), groups -> groups.stream()
                .collect(Collectors.toMap(group -> by.typed(group.key().getFirst()), value, (first, _) -> first,
                        LinkedHashMap::new)));
    }

    @SuppressWarnings("unchecked") // the processor chose S by the field's kind
    private static <V, S> Summary<V, S> typed(Field<?, V> field, Group group) {
        Summary<Object, Object> summary = group.summaries().getFirst();
        return new Summary<>(summary.count(), (S) summary.sum(), (S) summary.mean(), field.typed(summary.min()),
                field.typed(summary.max()));
    }
}
