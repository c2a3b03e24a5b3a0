package io.kay.query;

import java.lang.SuppressWarnings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.index.Explanation;

/** For kay: runs the queries of one actor type. Any thread. */
@Internal
public interface QuerySource {

    /** {@return the names that queries may use} */
    QuerySchema schema();

    /** {@return the time of day by the clock of the system} */
    Instant now();

    /**
     * {@return what runs the queries of another type of the same system}
     *
     * @param name that of the type
     */
    QuerySource sourceOf(String name);

    /**
     * {@return a source whose pages together show one state, until {@link #endPages}}
     *
     * @param pages reads them
     * @param domains as {@link Scope#domain}
     */
    default QuerySource forPagesOf(QueryCursor<?> pages, int domains) {
        return sourceOf(schema().type()).forPagesOf(pages, domains);
    }

    /** No further page is read of a source from {@link #forPagesOf}. */
    default void endPages() {}

    /** {@return a check of the rows that one result refers to, which throws once they are too large together} */
    Consumer<List<? extends Row<?>>> newSizeCheck();

    /**
     * {@return the numbers of the domains that are meant}
     *
     * @param which as {@link Scope#domain}
     */
    List<Integer> domains(int which);

    /**
     * {@return the first matches in an order, with ties in the order of their ids}
     *
     * @param scope which instances
     * @param fields what is read of them
     * @param order possibly empty
     * @param after the {@link Page#next} of the page before; empty for the first
     * @param limit the most rows
     */
    CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, int limit);

    /**
     * {@return a range of the matches in an order, as for {@link #top}}
     *
     * @param scope which instances
     * @param fields what is read of them
     * @param order possibly empty
     * @param after the {@link Page#next} of the page before; empty for the first
     * @param skip the number of rows that are left out first
     * @param limit the most rows
     * @param whole false if the page may end early, so that it is small
     */
    default CompletableFuture<Page> range(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, long skip, long limit, boolean whole) {
        int most = Integer.MAX_VALUE;
        return top(scope, fields, order, after, Math.clamp(Math.min(skip, most) + Math.min(limit, most), 0, most))
                .thenApply(page -> new Page(page.rows().stream().skip(skip).toList(), page.read(), page.next()));
    }

    /**
     * {@return the next matches of one domain as they are stored, possibly none}
     *
     * @param scope which instances; names the domain
     * @param fields what is read of them
     * @param after the {@link Page#next} of the page before; empty for the first
     */
    CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after);

    /**
     * {@return the groups in the order of their keys}
     *
     * @param scope which instances
     * @param by the fields of the key
     * @param of the fields to summarise
     */
    CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of);

    /**
     * {@return how the matches are found, after counting them}
     *
     * @param scope which instances
     */
    CompletableFuture<Explanation> explain(Scope scope);

    /**
     * Which instances a query reads, and how.
     *
     * @param where a checked condition
     * @param domain a number, {@link Id#HERE} or {@link Id#EVERYWHERE}
     * @param inspecting whether it ignores inboxes, panics and commits
     * @param timeout for one pass or page
     * @param staleness see {@link io.kay.stale.MayBeStale}
    * @param counts whether a page needs the number of all matches
    * @param caller the repository method that asks, for the log; empty for other callers
    * @param transaction null unless a transaction waits for the result
    */
    record Scope(Condition<?> where, int domain, boolean inspecting, Duration timeout, Duration staleness,
            boolean counts, String caller, @Nullable InTransaction transaction) {

        /** A scope whose result is fresh. */
        @SuppressWarnings("doclint:missing")
        public Scope(Condition<?> where, int domain, boolean inspecting, Duration timeout) {
            this(where, domain, inspecting, timeout, Duration.ZERO, false, "", null);
        }

        /** The same scope, whose result may be so stale. */
        @SuppressWarnings("doclint:missing")
        public Scope allowing(Duration allowed) {
            return new Scope(where, domain, inspecting, timeout, allowed, counts, caller, transaction);
        }

        /** The same scope with another condition. */
        @SuppressWarnings("doclint:missing")
        public Scope matching(Condition<?> condition) {
            return new Scope(condition, domain, inspecting, timeout, staleness, counts, caller, transaction);
        }

        /** The same scope for a transaction, which needs a fresh result. */
        @SuppressWarnings("doclint:missing")
        public Scope within(InTransaction open) {
            return new Scope(where, domain, inspecting, timeout, Duration.ZERO, counts, caller, open);
        }

        /** Whether the result need not wait for a commit of a domain, as the end of its transaction will. */
        @SuppressWarnings("doclint:missing")
        public boolean isCommittedLaterIn(int number) {
            return transaction != null && transaction.coordinator == number;
        }

        Scope in(int other) {
            return new Scope(where, other, inspecting, timeout, staleness, counts, caller, transaction);
        }

        Scope counting() {
            return new Scope(where, domain, inspecting, timeout, staleness, true, caller, transaction);
        }

        Scope calledBy(String method) {
            return new Scope(where, domain, inspecting, timeout, staleness, counts, method, transaction);
        }
    }

    /**
     * Marks a query that must not wait for locks.
     *
     * @param coordinator the domain that asks, if that also coordinates the transaction
     */
    record InTransaction(int coordinator) {

        /** Another domain coordinates it, or none does yet. */
        public static final InTransaction ELSEWHERE = new InTransaction(Integer.MIN_VALUE);
    }

    /**
     * Some matches.
     *
     * @param rows in their order
     * @param read what was read; it has the number of all matches only if the scope counts
     * @param next where to go on; empty at the end
     */
    record Page(List<Row<?>> rows, Explanation read, List<@Nullable Object> next) {}

    /** What the rows of a {@link Page} may be too, so that their values can be read without making each {@link Row}. */
    interface Cells {

        /** {@return the names of the fields of all rows} */
        List<String> fields();

        /**
         * {@return one value of a row}
         *
         * @param row its index in the page
         * @param field an index in {@link #fields}
         */
        @Nullable
        Object value(int row, int field);
    }

    /** What the engine's {@code Actors} are too. */
    interface Provider {

        /** {@return what runs the queries of their type} */
        QuerySource querySource();
    }
}
