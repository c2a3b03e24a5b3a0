package io.kay.reactive;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.kay.InspectionException;
import io.kay.internal.query.watch.WatchedQuery;
import io.kay.internal.query.watch.WatchedQuery.Result;
import io.kay.query.Query;

/**
 * The subscribers of {@link LiveQuery}. Those of equal queries share a {@link WatchedQuery}, and those who also have
 * the same period share one of the {@link AnswerWatchers}, with its timer. That one only tells them that there is news.
 * So a viewer costs nothing while there is none, and no result waits in a queue. Any thread.
 */
final class QueryViewers {

    /** The bytes of all latest results. */
    final AtomicLong heap = new AtomicLong();
    final AnswerWatchers watchers = new AnswerWatchers();
    private final InUse<Shared<?>> queries = new InUse<>(shared -> shared.query.close());
    private final int limit;

    /** The numbers of new results, for the viewers with one period. A new one gets the last number at once. */
    private record News(Flux<Long> numbers, Disposable connection) {}

    QueryViewers(int limit) {
        this.limit = limit;
    }

    /**
     * The results that differ from the one before.
     *
     * @param kind equal only where the functions make the same of a query
     * @param period in nanoseconds
     */
    @SuppressWarnings("unchecked") // the key includes the kind of the result
    <A, R> Flux<R> watch(Query<A> query, Object kind, Function<Query<A>, CompletableFuture<R>> result, long period) {
        return MonoStarts.mayWait(Mono.fromSupplier(() -> new WatchedQuery<>(query, kind, result, heap)))
                .flatMapMany(own -> queries.using(own.key(), () -> admit(own),
                        shared -> ((Shared<R>) shared).results(period)));
    }

    private Shared<?> admit(WatchedQuery<?> query) {
        if (size() >= limit) {
            throw new InspectionException(limit + " different queries are watched already, which is the limit; let"
                    + " viewers share queries by rounding the values in their conditions, or give the constructor of"
                    + " ReactiveActorSystem a higher limit");
        }
        return new Shared<>(query);
    }

    /** How many different queries are watched. */
    int size() {
        return queries.size();
    }

    private final class Shared<R> {

        private final WatchedQuery<R> query;
        private final Scheduler deliveries;
        private final InUse<News> periods = new InUse<>(news -> news.connection.dispose());

        Shared(WatchedQuery<R> query) {
            this.query = query;
            this.deliveries = Schedulers.fromExecutor(new Deliveries(query.callbacks()));
        }

        Flux<R> results(long period) {
            return Mono.fromFuture(query::catchUp)
                    .flatMapMany(_ -> periods.using(period, () -> news(period), News::numbers))
                    .onBackpressureLatest()
                    .publishOn(deliveries, false, 1)
                    .map(_ -> query.latest())
                    .distinctUntilChanged(Result::digest)
                    .map(result -> result.forViewer().get());
        }

        /** With {@code refCount}, a viewer that comes just as the last one leaves could be disconnected. */
        private News news(long period) {
            Disposable.Swap connection = Disposables.swap();
            return new News(watchers.watch(query, Mono.fromSupplier(() -> query.latest().number()), period)
                    .replay(1)
                    .autoConnect(1, connection::update), connection);
        }
    }
}
