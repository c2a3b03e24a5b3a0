package io.kay.query;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.query.QuerySource.Page;
import io.kay.query.QuerySource.Scope;

/**
 * Reads the matches of a query page by page. All pages together show the state at the time of the first, as one SQL
 * statement does. Meanwhile kay copies the instances that change, so close a cursor that you do not read to its end. One
 * thread at a time, and one page at a time.
 *
 * <p>A page fails with an {@link io.kay.InspectionException} if that state is lost: the copies need more heap than a query
 * may have, a broadcast changes thousands of unread instances, a domain moves, or no page was asked for within the query's
 * timeout. With {@link Query#mayBeStale}, it keeps no state and cannot lose one. Each page then shows the instances as it
 * finds them, and with an order, one that changes its place may repeat or be missed.
 *
 * @param <A> the actor type
 */
public final class QueryCursor<A> implements AutoCloseable {

    private final QuerySource source;
    private final boolean showsOneState;
    /** Null before the first page. Volatile: any thread may close it. */
    private volatile @Nullable QuerySource pages;
    private final Scope scope;
    private final List<String> fields;
    private final List<Ordering<?>> order;
    /** The most rows of a pass in order; 0 to read them as they are stored. */
    private final int window;
    private final Deque<Integer> domains;

    private List<@Nullable Object> after = List.of();
    private long skip;
    private long left;
    /** The rows of the next pass in order. Wide rows end a page early, and more would be read in vain. */
    private int rows;

    QueryCursor(QuerySource source, Scope scope, List<String> fields, List<Ordering<?>> order, int window, long skip,
            long limit, boolean showsOneState) {
        this.showsOneState = showsOneState;
        this.source = source;
        this.scope = scope;
        this.fields = fields;
        this.order = order;
        this.window = window;
        this.rows = window;
        this.skip = skip;
        this.left = limit;
        this.domains = new ArrayDeque<>(window == 0 ? source.domains(scope.domain()) : List.of(scope.domain()));
    }

    /** {@return whether there is another page} */
    public boolean hasNext() {
        return !domains.isEmpty();
    }

    /** {@return the next page, which may be empty even if more follow} After a failure it can be asked for again. */
    public CompletableFuture<List<Row<A>>> next() {
        if (!hasNext()) {
            return CompletableFuture.completedFuture(List.of());
        }
        QuerySource from = pages;
        if (from == null) {
            from = showsOneState ? source.forPagesOf(this, scope.domain()) : source;
            pages = from;
        }
        if (window == 0) {
            return from.walk(scope.in(domains.getFirst()), fields, after).thenApply(this::advance);
        }
        return from.range(scope, fields, order, after, skip, Math.min(left, rows), false).thenApply(page -> {
            skip = 0;
            rows = Math.clamp(2L * page.rows().size(), 1, window);
            return advance(page);
        });
    }

    @SuppressWarnings("unchecked") // the source is that of this type
    private List<Row<A>> advance(Page page) {
        List<Row<A>> wanted = page.rows().stream().skip(skip).limit(left).map(row -> (Row<A>) row).toList();
        skip = Math.max(0, skip - page.rows().size());
        left -= wanted.size();
        after = page.next();
        if (left == 0) {
            domains.clear();
        } else if (after.isEmpty()) {
            domains.removeFirst();
        }
        if (domains.isEmpty()) {
            close();
        }
        return wanted;
    }

    /** Lets go of the state that its pages show. The last page does that too. Any thread. */
    @Override
    public void close() {
        QuerySource from = pages;
        if (from != null && showsOneState) {
            from.endPages();
        }
    }
}
