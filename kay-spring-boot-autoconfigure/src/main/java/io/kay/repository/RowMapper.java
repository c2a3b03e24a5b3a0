package io.kay.repository;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.kay.Id;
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
        } else if (type.isRecord() || Projection.canMake(type)) {
            Projection<?> projection = Projection.of(schema, type);
            return new RowMapper(projection.fields(), projection.shown(), projection::readAll);
        }
        throw unsupported(schema, type);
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
