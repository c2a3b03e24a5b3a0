package io.kay.repository;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.data.projection.ProjectionInformation;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;

import io.kay.Id;
import io.kay.internal.row.form.ValueTypes;
import io.kay.query.Projection;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.query.QuerySchema;
import io.kay.query.Row;

/**
 * What a repository makes of rows, and which fields it needs for that.
 *
 * @param shown the fields whose values are in the result
 */
record RowMapper(List<String> fields, Collection<String> shown, Reader reader) {

    /** It may have to fetch what the rows refer to. */
    private interface Reader {

        CompletableFuture<? extends List<?>> read(Query<?> query, List<? extends Row<?>> rows);
    }

    static RowMapper of(QuerySchema schema, Class<?> type) {
        if (type == Id.class) {
            return new RowMapper(List.of(), List.of(),
                    (_, rows) -> CompletableFuture.completedFuture(rows.stream().map(Row::id).toList()));
        } else if (type == Row.class) {
            return new RowMapper(schema.stored(), schema.stored(),
                    (_, rows) -> CompletableFuture.completedFuture(rows));
        } else if (type.isRecord() || (!type.isInterface() && Projection.canMake(type))) {
            Projection<?> projection = Projection.of(schema, type);
            return new RowMapper(projection.fields(), projection.shown(), projection::readAll);
        } else if (type.isInterface()) {
            return ofGetters(schema, type);
        }
        throw unsupported(schema, type);
    }

    private static RowMapper ofGetters(QuerySchema schema, Class<?> type) {
        Projection.refuseExpressions(type);
        SpelAwareProxyProjectionFactory proxies = new SpelAwareProxyProjectionFactory();
        proxies.setBeanClassLoader(type.getClassLoader());
        ProjectionInformation projection = proxies.getProjectionInformation(type);
        List<PropertyDescriptor> getters = projection.getInputProperties();
        if (!projection.isClosed() || getters.size() < Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .count()) {
            throw unsupported(schema, type);
        }
        Map<String, Projection<Object>> parts = new LinkedHashMap<>();
        getters.forEach(getter -> parts.put(getter.getName(),
                Projection.of(schema, getter.getName(), ValueTypes.ofResult(getter.getReadMethod(), type))));
        return new RowMapper(parts.values().stream().flatMap(part -> part.fields().stream()).toList(),
                parts.values().stream().flatMap(part -> part.shown().stream()).toList(), (query, rows) -> {
                    Map<String, CompletableFuture<List<Object>>> columns = new HashMap<>();
                    parts.forEach((name, part) -> columns.put(name, part.readAll(query, rows)));
                    return CompletableFuture.allOf(columns.values().toArray(CompletableFuture<?>[]::new))
                            .thenApply(_ -> IntStream.range(0, rows.size()).mapToObj(row -> {
                                Map<String, Object> values = new HashMap<>();
                                columns.forEach((name, column) -> values.put(name, column.resultNow().get(row)));
                                return proxies.createProjection(type, values);
                            }).toList());
                });
    }

    private static IllegalArgumentException unsupported(QuerySchema schema, Class<?> type) {
        return new IllegalArgumentException("It cannot return " + type.getSimpleName() + "; return an Id, a Row, or a"
                + " record or an interface of getters with some of " + String.join(", ", schema.stored()));
    }

    CompletableFuture<List<Object>> read(Query<?> query, List<? extends Row<?>> rows) {
        return reader.read(query, rows).thenApply(ArrayList::new);
    }

    /** The results of the next page of a query's cursor. */
    <A> CompletableFuture<List<Object>> readNext(Query<A> query, QueryCursor<A> cursor) {
        return cursor.next().thenCompose(rows -> read(query, rows));
    }
}
