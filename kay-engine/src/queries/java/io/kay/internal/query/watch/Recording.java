package io.kay.internal.query.watch;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.internal.query.TypeQueries;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.ValueBytes;
import io.kay.query.Group;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.query.Summary;

/**
 * All that one run of a query has read, as bytes: its rows or groups, and the instances that those refer to. The bytes
 * tell whether two runs have found the same, whatever the classes of their results are. A query that runs on them again
 * makes a new copy of its result. Any thread.
 */
final class Recording {

    /** The responses by their requests, in an order that does not depend on which came first. */
    private final Map<ByteBuffer, byte[]> responses = new ConcurrentSkipListMap<>();
    private final AtomicLong heap = new AtomicLong();

    /** Makes the reads that are not recorded yet. */
    interface Reader {

        <T> CompletableFuture<T> read(TypeQueries type, QuerySource.Scope scope,
                Function<TypeQueries, CompletableFuture<T>> reading);
    }

    /** A source that gives what is recorded, and otherwise reads and records. */
    QuerySource source(TypeQueries type, Reader reader) {
        return new Source(type, reader);
    }

    /** An estimate of the bytes that the result takes as objects. */
    long heap() {
        return heap.get();
    }

    /** Equal only for equal recordings. */
    UUID digest() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            responses.forEach((request, response) -> {
                digest.update(request.duplicate().clear());
                digest.update(response);
            });
            ByteBuffer bits = ByteBuffer.wrap(digest.digest());
            return new UUID(bits.getLong(), bits.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new LinkageError("Each JVM has SHA-256", e);
        }
    }

    @SuppressWarnings("unchecked") // each reader stands beside its writer
    private final class Source implements QuerySource {

        private final TypeQueries type;
        private final Reader reader;

        Source(TypeQueries type, Reader reader) {
            this.type = type;
            this.reader = reader;
        }

        @Override
        public CompletableFuture<Page> range(Scope scope, List<String> fields, List<Ordering<?>> order,
                List<@Nullable Object> after, long skip, long limit, boolean whole) {
            List<?> terms = List.of(fields, order.toString(), after, skip, limit, scope.counts());
            return recorded(scope, terms, real -> real.range(scope, fields, order, after, skip, limit, whole),
                    page -> List.of(scope.counts() ? page.read().matches() : 0L,
                            page.rows().stream().map(row -> List.of(row.id(), row.values())).toList()))
                    .thenApply(page -> new Page(((List<List<?>>) page.get(1)).stream()
                            .<Row<?>>map(row -> new Row<>((Id<?>) row.getFirst(), fields,
                                    (List<@Nullable Object>) row.get(1)))
                            .toList(), new Explanation(false, 0, (Long) page.getFirst()), List.of()));
        }

        @Override
        public CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of) {
            return recorded(scope, List.of(by, of), real -> real.groups(scope, by, of),
                    groups -> groups.stream().map(Source::values).toList())
                    .thenApply(groups -> groups.stream().map(group -> group((List<?>) group)).toList());
        }

        private static List<?> values(Group group) {
            return List.of(group.key(), group.count(), group.summaries()
                    .stream()
                    .map(one -> Arrays.asList(one.count(), one.sum(), one.mean(), one.min(), one.max()))
                    .toList());
        }

        private static Group group(List<?> values) {
            return new Group(((List<@Nullable Object>) values.getFirst()).stream().toList(), (Long) values.get(1),
                    ((List<List<?>>) values.get(2)).stream()
                            .map(one -> new Summary<Object, Object>((Long) one.getFirst(), one.get(1), one.get(2),
                                    one.get(3), one.get(4)))
                            .toList());
        }

        /** If two references lead to the same request, the first response counts for both. */
        private <T> CompletableFuture<List<?>> recorded(Scope scope, List<?> terms,
                Function<TypeQueries, CompletableFuture<T>> reading, Function<T, List<?>> toValues) {
            ByteBuffer request = ByteBuffer.wrap(
                    ValueBytes.of(List.of(schema().type(), scope.domain(), QueryProtocol.tree(scope.where()), terms)));
            CompletableFuture<?> present = responses.containsKey(request) ? CompletableFuture.completedFuture(true)
                    : reader.read(type, scope, reading)
                            .thenAccept(found -> responses.putIfAbsent(request, bytesOf(toValues.apply(found))));
            return present.thenApply(_ -> ValueBytes.read(Objects.requireNonNull(responses.get(request))));
        }

        private byte[] bytesOf(List<?> values) {
            heap.addAndGet(HeapSize.of(values));
            try {
                return ValueBytes.of(values);
            } catch (Shortage _) {
                throw type.host().refusal(tooLarge(schema().type()));
            }
        }

        @Override
        public QuerySource sourceOf(String name) {
            return new Source((TypeQueries) type.sourceOf(name), reader);
        }

        @Override
        public QuerySchema schema() {
            return type.schema();
        }

        @Override
        public Instant now() {
            return type.now();
        }

        @Override
        public Consumer<List<? extends Row<?>>> newSizeCheck() {
            return type.newSizeCheck();
        }

        @Override
        public List<Integer> domains(int which) {
            return type.domains(which);
        }

        @Override
        public CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
                List<@Nullable Object> after, int limit) {
            return range(scope, fields, order, after, 0, limit, true);
        }

        @Override
        public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
            throw new UnsupportedOperationException("A cursor is not watched");
        }

        @Override
        public CompletableFuture<Explanation> explain(Scope scope) {
            throw new UnsupportedOperationException("An explanation is not watched");
        }
    }

    static String tooLarge(String type) {
        return "The result of a query of " + type + " is too large to be watched; give it a limit, or select fewer"
                + " fields";
    }
}
