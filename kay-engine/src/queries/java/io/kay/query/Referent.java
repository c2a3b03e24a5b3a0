package io.kay.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.form.ValueTypes;

/** The instances that a field refers to, as a result shows them. Immutable. */
final class Referent<R> {

    /** The most instances of one query. Keys with several parts take a condition each. */
    private static final int BATCH = 512;

    private final QuerySchema target;
    /** Null if the field has ids. */
    private final @Nullable KeyDefinition key;
    /** Reads the address, or the list of them, in a row that refers. */
    private final Projection<Object> addresses;
    /** Reads the id or the key in a row that is referred to. */
    private final Projection<Object> identity;
    private final Projection<R> shown;

    Referent(QuerySchema target, boolean byKey, Projection<Object> addresses, Projection<R> shown) {
        this.target = target;
        this.key = byKey ? target.definition.key() : null;
        this.addresses = addresses;
        this.identity = key == null ? Projection.of(target, QuerySchema.INSTANCE_ID, ValueTypes.of(Id.class))
                : Projection.of(target, key.name(), ValueTypes.of(key.type()));
        this.shown = shown;
    }

    /** For each row what its field refers to: a result or null, or a list of those that exist. */
    CompletableFuture<List<@Nullable Object>> fetch(Query<?> referring, List<? extends Row<?>> rows,
            Consumer<List<? extends Row<?>>> sizeCheck) {
        List<Object> values = addresses.readEach(rows);
        List<Object> wanted = values.stream().flatMap(Referent::identities).distinct().toList();
        Query<Object> all = referring.ofType(target.type())
                .select(Stream.concat(identity.fields().stream(), shown.fields().stream()).toList());
        Map<Object, R> found = new HashMap<>();
        CompletableFuture<?> fetched = fetch(all, wanted, 0, found, sizeCheck);
        for (int from = BATCH; from < wanted.size(); from += BATCH) {
            int start = from;
            fetched = fetched.thenCompose(_ -> fetch(all, wanted, start, found, sizeCheck));
        }
        return fetched.thenApply(_ -> {
            List<@Nullable Object> results = new ArrayList<>();
            for (Object value : values) {
                List<R> existing = identities(value).filter(found::containsKey)
                        .map(each -> Objects.requireNonNull(found.get(each)))
                        .toList();
                results.add(value instanceof Collection ? existing : existing.isEmpty() ? null : existing.getFirst());
            }
            return results;
        });
    }

    private static Stream<Object> identities(@Nullable Object value) {
        return value instanceof Collection<?> many ? many.stream().flatMap(Referent::identities)
                : Stream.ofNullable(value instanceof KeyAddress<?> address ? address.key() : value);
    }

    private CompletableFuture<Void> fetch(Query<Object> all, List<Object> wanted, int from, Map<Object, R> found,
            Consumer<List<? extends Row<?>>> sizeCheck) {
        return all.where(among(key, identity.fields(), wanted.subList(from, Math.min(from + BATCH, wanted.size()))))
                .list()
                .thenCompose(rows -> {
                    sizeCheck.accept(rows);
                    return shown.readAll(all, rows, sizeCheck).thenAccept(results -> {
                        List<Object> identities = identity.readEach(rows);
                        for (int i = 0; i < rows.size(); i++) {
                            found.put(identities.get(i), results.get(i));
                        }
                    });
                });
    }

    /** The condition for some keys, or without a definition for some ids. */
    static <A> Condition<A> among(@Nullable KeyDefinition key, List<String> fields, List<?> wanted) {
        List<Object[]> parts = wanted.stream().map(one -> key == null ? new Object[] {one} : key.parts(one)).toList();
        if (fields.size() == 1) {
            return Condition.of(fields.getFirst(), Operator.IN, parts.stream().map(one -> one[0]).toArray());
        }
        return new Condition.AnyOf<>(parts.stream()
                .map(one -> IntStream.range(0, one.length)
                        .mapToObj(i -> Condition.<A>of(fields.get(i), Operator.IN, one[i]))
                        .reduce(Condition.always(), Condition::and))
                .toList());
    }
}
