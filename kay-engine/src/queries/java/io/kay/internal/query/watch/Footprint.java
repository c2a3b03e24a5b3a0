package io.kay.internal.query.watch;

import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.guard.UserCode;
import io.kay.internal.query.TypeQueries;
import io.kay.query.QuerySource.Scope;

/**
 * Where one run of a watched query has read, with the {@code WriteCounts} from before each read. A change that a read
 * has missed is counted after those, so it is never overlooked. Any thread.
 */
final class Footprint implements Recording.Reader {

    private final Queue<Read> reads = new ConcurrentLinkedQueue<>();
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    /** Volatile: set before the reads under way are cancelled, and checked after one is added to them. */
    private volatile boolean cancelled;

    private record Read(TypeQueries type, Scope scope, Object writes) {}

    @Override
    public <T> CompletableFuture<T> read(TypeQueries type, Scope scope,
            Function<TypeQueries, CompletableFuture<T>> reading) {
        return type.writes(scope).thenCompose(writes -> {
            reads.add(new Read(type, scope, writes));
            // In the test kit this may be the thread of a viewer, whose transaction the others must not see.
            return cancellable(OpenTransaction.current() == null ? reading.apply(type)
                    : OpenTransaction.within(null, () -> reading.apply(type)));
        });
    }

    /** Whether another run would read the same. It knows nothing of messages that are not handled yet. */
    CompletableFuture<Boolean> isUnchanged() {
        List<CompletableFuture<Boolean>> each =
                reads.stream().map(read -> read.type.writes(read.scope).thenApply(read.writes::equals)).toList();
        return all(each).thenApply(_ -> each.stream().allMatch(CompletableFuture::join));
    }

    /** Waits for all that another run would wait for. */
    CompletableFuture<?> catchUp() {
        return all(reads.stream().map(read -> cancellable(read.type.catchUp(read.scope))).toList());
    }

    private static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    private <T> CompletableFuture<T> cancellable(CompletableFuture<T> query) {
        underWay.add(query);
        UserCode.whenDone(query, (_, _) -> underWay.remove(query));
        if (cancelled) {
            query.cancel(false);
        }
        return query;
    }

    /** Ends the reads under way and all later ones, which frees their heap. */
    void cancel() {
        cancelled = true;
        underWay.forEach(query -> query.cancel(false));
    }
}
