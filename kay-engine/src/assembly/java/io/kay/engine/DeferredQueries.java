package io.kay.engine;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.index.Explanation;
import io.kay.internal.route.RegisteredType;
import io.kay.query.Group;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;

/** The rows of one type in a system that claims its state when the first query runs. Any thread. */
final class DeferredQueries implements QuerySource {

    private final Class<?> type;
    private final QuerySchema schema;
    private final Supplier<Engine> claimed;

    DeferredQueries(RegisteredType<?> type, Supplier<Engine> claimed) {
        this.type = type.type();
        this.schema = new QuerySchema(type.definition());
        this.claimed = claimed;
    }

    private QuerySource rows() {
        return ((Provider) claimed.get().actors(type)).querySource();
    }

    @Override
    public QuerySchema schema() {
        return schema;
    }

    @Override
    public Instant now() {
        return rows().now();
    }

    @Override
    public List<Integer> domains(int which) {
        return rows().domains(which);
    }

    @Override
    public CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, int limit) {
        return rows().top(scope, fields, order, after, limit);
    }

    @Override
    public CompletableFuture<Page> range(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, long skip, long limit, boolean whole) {
        return rows().range(scope, fields, order, after, skip, limit, whole);
    }

    @Override
    public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
        return rows().walk(scope, fields, after);
    }

    @Override
    public CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of) {
        return rows().groups(scope, by, of);
    }

    @Override
    public CompletableFuture<Explanation> explain(Scope scope) {
        return rows().explain(scope);
    }

    @Override
    public QuerySource sourceOf(String name) {
        return rows().sourceOf(name);
    }

    @Override
    public Consumer<List<? extends Row<?>>> newSizeCheck() {
        return rows().newSizeCheck();
    }
}
