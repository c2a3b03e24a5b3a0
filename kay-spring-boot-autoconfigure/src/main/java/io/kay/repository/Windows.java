package io.kay.repository;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.OffsetScrollPosition;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;

import io.kay.query.InvalidQueryException;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.scroll.InvalidPositionException;

/** Reads the windows of a query as Spring Data JPA does: one row more than the size tells whether others follow. */
final class Windows<A> {

    private final Query<A> query;
    private final MethodNames names;
    private final RowMapper mapper;
    private final long size;

    /** A size of {@code Long.MAX_VALUE} means all rows. */
    Windows(Query<A> query, MethodNames names, RowMapper mapper, long size) {
        if (size < 1) { // a window without rows has no position to go on from
            throw new InvalidQueryException("The limit of a window is " + size + "; use 1 or more", null);
        }
        this.query = query.select(mapper.fields()).limit(size == Long.MAX_VALUE ? size : size + 1);
        this.names = names;
        this.mapper = mapper;
        this.size = size;
    }

    CompletableFuture<Object> at(ScrollPosition position) {
        return switch (position) {
            case KeysetScrollPosition keyset -> atKeys(keyset);
            case OffsetScrollPosition offset -> atOffset(offset);
            default -> throw new InvalidPositionException("The position is a " + position.getClass().getSimpleName()
                    + "; start at ScrollPosition.keyset() or ScrollPosition.offset()");
        };
    }

    private CompletableFuture<Object> atOffset(OffsetScrollPosition position) {
        return query.skip(position.isInitial() ? 0 : position.getOffset() + 1)
                .list()
                .thenCompose(found -> mapper.read(query, within(found))
                        .thenApply(content -> Window.from(content, position.positionFunction(), found.size() > size)));
    }

    private CompletableFuture<Object> atKeys(KeysetScrollPosition position) {
        for (Ordering<?> key : query.order()) {
            if (names.isHidden(key.field())) {
                throw new InvalidQueryException(key.field() + " is @Hidden, and a keyset position would carry its"
                        + " values to the client; order by another field, or start at ScrollPosition.offset()",
                        key.field());
            }
        }
        Keyset keyset = new Keyset(query.schema(), names, query.order(), mapper.shown());
        boolean backward = position.scrollsBackward();
        return query.select(Stream.concat(query.selected().stream(), keyset.fields().stream()).toList())
                .listAfter(keyset.order(backward), keyset.after(position))
                .thenCompose(found -> {
                    List<Row<A>> rows = backward ? within(found).reversed() : within(found);
                    return mapper.read(query, rows.stream().map(this::withoutKeys).toList())
                            .thenApply(content -> Window.from(content,
                                    index -> keyset.positionOf(rows.get(index), position.getDirection()),
                                    found.size() > size));
                });
    }

    private List<Row<A>> within(List<Row<A>> found) {
        return found.subList(0, (int) Math.min(size, found.size()));
    }

    /** A method may return the rows themselves, which must not show what was selected only for their positions. */
    private Row<A> withoutKeys(Row<A> row) {
        return new Row<>(row.id(), query.selected(), row.values().subList(0, query.selected().size()));
    }
}
