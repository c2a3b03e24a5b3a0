package io.kay.repository;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Window;
import org.springframework.data.util.Streamable;
import org.springframework.util.ClassUtils;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.query.Matches;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.query.QuerySchema;

/** Runs a derived query, and gives its result the type that the method returns. Any thread. */
final class RepositoryMethod<A> {

    private static final String MONO = "reactor.core.publisher.Mono";
    private static final String FLUX = "reactor.core.publisher.Flux";
    private static final Set<Class<?>> MANY = Set.of(List.class, Collection.class, Iterable.class, Set.class,
            Streamable.class, Page.class, Slice.class, Window.class);
    private static final Set<Class<?>> FUTURES = Set.of(CompletableFuture.class, CompletionStage.class, Future.class);

    private final DerivedQuery<A> derived;
    private final Class<?> returned;
    /** What is returned, without a future or a {@code Mono} around it. */
    private final Class<?> result;
    private final Class<?> element;
    private final Map<Class<?>, RowMapper> mappers = new ConcurrentHashMap<>();
    /** What all calls begin with. It selects the fields of the result, unless an argument chooses the class of that. */
    private final Query<A> prepared;
    private final boolean choosesClass;

    RepositoryMethod(DerivedQuery<A> derived, ResolvableType type) {
        this.derived = derived;
        returned = type.toClass();
        ResolvableType inner =
                FUTURES.contains(returned) || returned.getName().equals(MONO) ? type.getGeneric(0) : type;
        result = ClassUtils.resolvePrimitiveIfNecessary(inner.toClass());
        element = MANY.contains(result) || result == Optional.class || returned == Stream.class
                || returned.getName().equals(FLUX) ? inner.getGeneric(0).toClass() : result;
        if (derived.tree().isCountProjection()) {
            require(result == Long.class || result == Integer.class, "It counts; return long");
        } else if (derived.tree().isExistsProjection()) {
            require(result == Boolean.class, "It asks whether an instance exists; return boolean");
        } else if (!derived.takes(Class.class)) {
            mappers.put(element, RowMapper.of(derived.schema(), element));
        }
        RowMapper fixed = mappers.get(element);
        prepared = fixed == null ? derived.ordered() : derived.ordered().select(fixed.fields());
        choosesClass = derived.takes(Class.class);
        require(!Slice.class.isAssignableFrom(result) || derived.takes(Pageable.class),
                "It returns a " + result.getSimpleName() + "; add a Pageable parameter");
        require(result != Window.class || derived.takes(ScrollPosition.class) || derived.takes(Pageable.class),
                "It returns a Window; add a ScrollPosition parameter");
        require(result == Window.class || !derived.takes(ScrollPosition.class),
                "It takes a ScrollPosition; return a Window, or a CompletableFuture or Mono of one");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    @Nullable
    Object call(Object[] arguments) {
        derived.requireValues(arguments);
        Call call = new Call(arguments);
        if (returned.getName().equals(MONO)) {
            return Publishers.mono(call::run);
        } else if (returned.getName().equals(FLUX)) {
            return Publishers.flux(call::streamed, call.mapper());
        } else if (returned == Stream.class) {
            Query<A> query = await(call.streamed());
            QueryCursor<A> cursor = query.cursor();
            return Stream.iterate(Optional.of(List.of()), Optional::isPresent,
                    _ -> cursor.hasNext() ? Optional.of(call.nextPage(query, cursor))
                            : Optional.empty())
                    .flatMap(page -> page.orElseThrow().stream())
                    .onClose(cursor::close);
        }
        return FUTURES.contains(returned) ? call.run() : await(call.run());
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error signal && OpenTransaction.current() != null) {
                throw signal; // the transaction begins again
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** One call. As in Spring Data, its pages lie within the limit of {@code Top} or {@code Limit}. */
    private final class Call {

        private final Object[] arguments;
        private final Pageable pageable;
        private final long most;
        private final long skip;
        private final long limit;
        private final @Nullable OpenTransaction calledIn = OpenTransaction.current();

        Call(Object[] arguments) {
            this.arguments = arguments;
            pageable = DerivedQuery.argument(arguments, Pageable.class).orElse(Pageable.unpaged());
            most = Math.min(max(derived.tree().getResultLimit()),
                    max(DerivedQuery.argument(arguments, Limit.class).orElse(Limit.unlimited())));
            skip = pageable.isPaged() ? pageable.getOffset() : 0;
            limit = pageable.isPaged() ? Math.clamp(most - skip, 0, pageable.getPageSize()) : most;
        }

        private static long max(Limit limit) {
            return limit.isLimited() ? limit.max() : Long.MAX_VALUE;
        }

        RowMapper mapper() {
            Class<?> type = DerivedQuery.argument(arguments, Class.class).orElse(element);
            return mappers.computeIfAbsent(type, _ -> RowMapper.of(derived.schema(), type));
        }

        private CompletableFuture<Query<A>> bind() {
            warnIfOutside();
            return derived.bind(prepared, arguments);
        }

        /** A {@code Mono}, {@code Flux} or {@code Stream} queries only when it is read. */
        private void warnIfOutside() {
            if (calledIn != null && OpenTransaction.current() == null) {
                String query = derived.name() + " of " + derived.schema().type();
                calledIn.warnings()
                        .warn(query, () -> "The query " + query + " takes no part in the transaction that has called"
                                + " it, as its " + returned.getSimpleName() + " is read later or on another thread."
                                + " Read it within the transaction, or return a List or an Optional");
            }
        }

        List<Object> nextPage(Query<A> query, QueryCursor<A> cursor) {
            warnIfOutside();
            return await(mapper().readNext(query, cursor));
        }

        private Query<A> rows(Query<A> query) {
            return (choosesClass ? query.select(mapper().fields()) : query).skip(skip).limit(limit);
        }

        /** With a limit, a stream has the same rows as a list. */
        CompletableFuture<Query<A>> streamed() {
            return bind()
                    .thenApply(query -> limit == Long.MAX_VALUE ? rows(query)
                            : rows(query).orderBy(new Ordering<>(QuerySchema.INSTANCE_ID, false)));
        }

        /** The future stays one of the system, which refuses to be awaited in a handler, and drives a test kit. */
        CompletableFuture<?> run() {
            CompletableFuture<Query<A>> bound = bind();
            return bound.state() == Future.State.SUCCESS ? run(bound.resultNow()) : bound.thenCompose(this::run);
        }

        private CompletableFuture<Object> run(Query<A> query) {
            if (derived.tree().isExistsProjection()) {
                return query.limit(1).ids().thenApply(found -> !found.isEmpty());
            } else if (derived.tree().isCountProjection()) {
                return query.count().thenApply(count -> result == Long.class ? count : (Object) Math.toIntExact(count));
            } else if (result == Window.class) {
                return window(query);
            }
            return matches(rows(query)).thenCompose(found -> mapper().read(query, found.rows())
                    .thenApply(content -> MANY.contains(result) ? many(content, found.total())
                            : one(content, found.total())));
        }

        /** Counting would keep an ordered index from stopping at the limit, so only those count that tell the number. */
        private CompletableFuture<Matches<A>> matches(Query<A> query) {
            if (result == Page.class) {
                return query.page();
            } else if (!MANY.contains(result) && limit > 1) {
                return query.limit(2).page();
            }
            return query.limit(result == Slice.class && limit < Long.MAX_VALUE ? limit + 1 : limit)
                    .list()
                    .thenApply(rows -> new Matches<>(rows.subList(0, (int) Math.min(limit, rows.size())),
                            skip + rows.size()));
        }

        /** {@code Top} and {@code Limit} are the size of each window, and do not end the scrolling. */
        private CompletableFuture<Object> window(Query<A> query) {
            ScrollPosition position = DerivedQuery.argument(arguments, ScrollPosition.class)
                    .orElseGet(() -> pageable.isPaged() ? pageable.toScrollPosition() : ScrollPosition.offset());
            return new Windows<>(query, derived.names(), mapper(), Math.min(most, max(pageable.toLimit())))
                    .at(position);
        }

        private Object many(List<Object> content, long matches) {
            long total = Math.min(matches, most);
            if (result == Page.class) {
                return new PageImpl<>(content, pageable, total);
            } else if (result == Slice.class) {
                return new SliceImpl<>(content, pageable, skip + content.size() < total);
            } else if (result == Streamable.class) {
                return Streamable.of(content);
            }
            return result == Set.class ? new LinkedHashSet<>(content) : content;
        }

        private @Nullable Object one(List<Object> content, long matches) {
            if (content.size() > 1) {
                throw Ambiguity.of(matches + " instances of " + derived.schema().type() + " match, but the method"
                        + " returns one; return a List, or use findFirstBy");
            }
            Optional<Object> only = content.stream().findFirst();
            return result == Optional.class ? only : only.orElse(null);
        }
    }

    /** Spring Data's exception for too many results lies in spring-tx, which spring-data-commons does not bring. */
    private static final class Ambiguity {

        static RuntimeException of(String message) {
            return ClassUtils.isPresent("org.springframework.dao.IncorrectResultSizeDataAccessException",
                    Ambiguity.class.getClassLoader()) ? WithSpringTx.of(message) : new IllegalStateException(message);
        }

        private static final class WithSpringTx {

            static RuntimeException of(String message) {
                return new IncorrectResultSizeDataAccessException(message, 1);
            }
        }
    }
}
