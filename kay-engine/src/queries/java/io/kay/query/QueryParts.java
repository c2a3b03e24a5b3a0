package io.kay.query;

import io.kay.api.Internal;

/** For kay: takes a query apart, so that it can be compared with others and run on another source. */
@Internal
public final class QueryParts {

    private QueryParts() {}

    /**
     * {@return what runs a query}
     *
     * @param query any
     */
    public static QuerySource source(Query<?> query) {
        return query.source();
    }

    /**
     * {@return a value that is equal for queries that read the same from one source} Conditions are checked when they
     * are added, which turns their values into immutable ones.
     *
     * @param query any
     */
    public static Object terms(Query<?> query) {
        return query.terms();
    }

    /**
     * {@return the same query, whose condition has got the present time for the word {@code now}}
     *
     * @param <A> the actor type
     * @param query any
     */
    public static <A> Query<A> namingNow(Query<A> query) {
        return query.namingNow();
    }

    /**
     * {@return a cursor each of whose pages shows the instances as it finds them} So it outlasts broadcasts and moves.
     *
     * @param <A> the actor type
     * @param query any
     */
    public static <A> QueryCursor<A> pageByPage(Query<A> query) {
        return query.cursor(false);
    }

    /**
     * {@return whether a query comes from {@link #namingNow}}
     *
     * @param query any
     */
    public static boolean namesNow(Query<?> query) {
        return query.namesNow();
    }

    /**
     * {@return the same query, run by another source}
     *
     * @param <A> the actor type
     * @param query any
     * @param source one for the same type
     */
    public static <A> Query<A> on(Query<A> query, QuerySource source) {
        return query.on(source);
    }
}
