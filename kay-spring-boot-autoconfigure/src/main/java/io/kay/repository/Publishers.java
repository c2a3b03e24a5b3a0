package io.kay.repository;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.query.Query;
import io.kay.query.QueryCursor;

/** All that repositories use of Reactor, so that blocking ones do not need it. */
final class Publishers {

    private Publishers() {}

    static Object mono(Supplier<CompletableFuture<?>> result) {
        return Mono.fromFuture(result::get, true);
    }

    /** Reads at most one page ahead of the demand. */
    static <A> Object flux(Supplier<CompletableFuture<Query<A>>> query, RowMapper mapper) {
        return Mono.fromFuture(query, true)
                .flatMapMany(bound -> Flux.<QueryCursor<A>, QueryCursor<A>>generate(bound::cursor, (cursor, pages) -> {
                    if (cursor.hasNext()) {
                        pages.next(cursor);
                    } else {
                        pages.complete();
                    }
                    return cursor;
                }, QueryCursor::close)
                        .concatMap(cursor -> Mono.fromFuture(mapper.readNext(bound, cursor), true)
                                .flatMapIterable(page -> page), 0));
    }
}
