package io.kay.reactive;

import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import reactor.core.publisher.Flux;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.annotation.CheckReturnValue;
import io.kay.query.Field;
import io.kay.query.Group;
import io.kay.query.NumberField;
import io.kay.query.Query;
import io.kay.query.QueryPage;
import io.kay.query.Summary;

/**
 * A query that is {@linkplain ReactiveActorSystem#watchQuery watched}. Each method gives a stream of what the method of
 * {@link Query} with its name gives once. Immutable; any thread may use it.
 *
 * <h2>What a viewer gets</h2>
 *
 * <ul>
 * <li>The first result comes at once, and has all that a query would see at the subscription.
 * <li>After that, kay looks for changes once in each period. A result comes only if it differs from the one before.
 *     States between two looks are skipped, but the last one always arrives. With commits, each result is committed.
 * <li>A viewer without demand gets the latest result when it asks again. Results come on threads for callbacks, where a
 *     viewer that blocks holds up no other.
 * <li>No viewer can change what another one sees. All get the same object if it consists of records, interfaces,
 *     unmodifiable collections and immutable values of the JDK. Otherwise each gets a copy of its own, which costs
 *     more.
 * <li>The stream has no end of its own. It fails with the run that it waits for, and at the first look after a stop
 *     with an {@link ActorSystemStoppedException}. A new subscription begins afresh.
 * </ul>
 *
 * <h2>When the query runs</h2>
 *
 * <p>It runs if an instance may have changed, of its type or of one that the result refers to, in a domain that it
 * reads. Births, deaths, messages, alarms and calls in transactions count, also if they are undone. A question counts
 * only if its handler can write, or if the type expires when idle. Looking wakes no worker and causes no statement in a
 * database, but makes one call to each other pod.
 *
 * <p>Equal queries have one run at a time, and the period begins when that has ended. A new viewer does not wait for
 * the period, but shares a run with all who come at the same time. Queries are equal if they have the same type,
 * conditions with equal values in the same order, order, range, settings and kind of result. A run belongs to no
 * viewer: it has no user, trace or transaction. So put the user into the condition.
 *
 * <h2>Limits</h2>
 *
 * <p>A viewer of a further query fails with an {@link InspectionException} if 10,000 different ones are watched, or as
 * many as the constructor of {@link ReactiveActorSystem} allows. So do the viewers of a result that grows while the
 * latest results of all have half the heap of one query.
 *
 * <p>In the test kit, the periods pass by Reactor's {@code VirtualTimeScheduler}, and {@code run()} runs the queries.
 *
 * @param <A> the actor type
 */
@CheckReturnValue("subscribe to it: nothing happens before")
public final class LiveQuery<A> {

    private final QueryViewers viewers;
    private final Query<A> query;
    private final long period;

    LiveQuery(QueryViewers viewers, Query<A> query, long period) {
        this.viewers = viewers;
        this.query = query;
        this.period = period;
    }

    /**
     * {@return the results of {@link Query#listAs}}
     *
     * @param <R> a record, a class or an interface of getters
     * @param type its class
     */
    public <R> Flux<List<R>> list(Class<R> type) {
        return watch(run -> run.listAs(type), "list", type);
    }

    /**
     * {@return the results of {@link Query#page(Class)}}
     *
     * @param <R> a record, a class or an interface of getters
     * @param type its class
     */
    public <R> Flux<QueryPage<R>> page(Class<R> type) {
        return watch(run -> run.page(type), "page", type);
    }

    /** {@return the results of {@link Query#ids}} */
    public Flux<List<Id<A>>> ids() {
        return watch(Query::ids, "ids");
    }

    /** {@return the results of {@link Query#count}} */
    public Flux<Long> count() {
        return watch(Query::count, "count");
    }

    /**
     * {@return the results of {@link Query#countBy}}
     *
     * @param <K> the class of the values
     * @param by the field
     */
    public <K> Flux<SequencedMap<K, Long>> countBy(Field<A, K> by) {
        return watchMap(run -> run.countBy(by), "countBy", by);
    }

    /**
     * {@return the results of {@link Query#summary(NumberField)}}
     *
     * @param <V> the class of its values
     * @param <S> the class of their sum
     * @param of the field
     */
    public <V, S> Flux<Summary<V, S>> summary(NumberField<A, V, S> of) {
        return watch(run -> run.summary(of), "summary", of);
    }

    /**
     * {@return the results of {@link Query#summary(Field)}}
     *
     * @param <V> the class of its values
     * @param of the field
     */
    public <V> Flux<Summary<V, Object>> summary(Field<A, V> of) {
        return watch(run -> run.summary(of), "summary", of);
    }

    /**
     * {@return the results of {@link Query#summaryBy(Field, NumberField)}}
     *
     * @param <K> the class of the keys
     * @param <V> the class of the values
     * @param <S> the class of their sum
     * @param by the field to group by
     * @param of the field to summarise
     */
    public <K, V, S> Flux<SequencedMap<K, Summary<V, S>>> summaryBy(Field<A, K> by, NumberField<A, V, S> of) {
        return watchMap(run -> run.summaryBy(by, of), "summaryBy", by, of);
    }

    /**
     * {@return the results of {@link Query#summaryBy(Field, Field)}}
     *
     * @param <K> the class of the keys
     * @param <V> the class of the values
     * @param by the field to group by
     * @param of the field to summarise
     */
    public <K, V> Flux<SequencedMap<K, Summary<V, Object>>> summaryBy(Field<A, K> by, Field<A, V> of) {
        return watchMap(run -> run.summaryBy(by, of), "summaryBy", by, of);
    }

    /**
     * {@return the results of {@link Query#groups}}
     *
     * @param by the names of the fields to group by; without any, there is exactly one group
     * @param of the names of the fields to summarise
     */
    public Flux<List<Group>> groups(List<String> by, List<String> of) {
        List<String> keys = List.copyOf(by);
        List<String> summarised = List.copyOf(of);
        return watch(run -> run.groups(keys, summarised), "groups", keys, summarised);
    }

    private <K, V> Flux<SequencedMap<K, V>> watchMap(Function<Query<A>, CompletableFuture<SequencedMap<K, V>>> result,
            Object... kind) {
        return watch(run -> result.apply(run).thenApply(Collections::unmodifiableSequencedMap), kind);
    }

    /** The kind must name all that the function uses, or viewers would get the results of others. */
    private <R> Flux<R> watch(Function<Query<A>, CompletableFuture<R>> result, Object... kind) {
        return StreamListener.told(viewers.watch(query, List.of(kind), result, period));
    }
}
