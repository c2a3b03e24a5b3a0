package io.kay.spring.boot.transaction;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.SimpleValueWrapper;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * A cache as one run of a transaction sees it. What the run puts reaches the cache only with its commit. What it evicts
 * goes at once, and again at the commit, as others may have cached the old value meanwhile. The run's thread, and those
 * that complete its futures.
 */
final class PendingCache implements Cache {

    private final Cache target;
    private final CacheErrorHandler errors;
    /** An evicted key has no value. */
    private final Map<Object, Optional<ValueWrapper>> written = new ConcurrentHashMap<>();
    private volatile boolean cleared;
    private volatile boolean ended;

    PendingCache(Cache target, CacheErrorHandler errors) {
        this.target = target;
        this.errors = errors;
    }

    /** After a commit that may have taken effect or not, neither the old value nor the new one is certain. */
    void end(OpenTransaction.End end) {
        ended = true;
        if (end != OpenTransaction.End.COMMITTED && end != OpenTransaction.End.UNKNOWN) {
            return;
        }
        if (cleared) {
            var _ = attempt(target::clear, e -> errors.handleCacheClearError(e, target));
        }
        written.forEach((key, own) -> {
            if (own.isEmpty() || end != OpenTransaction.End.COMMITTED || !store(key, own.get().get())) {
                var _ = attempt(() -> target.evict(key), e -> errors.handleCacheEvictError(e, target, key));
            }
        });
    }

    private boolean store(Object key, @Nullable Object value) {
        return attempt(() -> target.put(key, value), e -> errors.handleCachePutError(e, target, key, value));
    }

    /**
     * Returns false if a change has failed and the application's handler has thrown, as Spring's default does. The caller
     * must not get that exception, or it would repeat a transaction that has committed.
     */
    private boolean attempt(Runnable change, Consumer<RuntimeException> handler) {
        try {
            change.run();
        } catch (RuntimeException failure) {
            try {
                handler.accept(failure);
            } catch (RuntimeException e) {
                logFailure("The cache " + getName(), e);
                return false;
            }
        }
        return true;
    }

    static void logFailure(String cache, RuntimeException failure) {
        LogFactory.getLog(PendingCache.class)
                .error(cache + " has failed after the commit of kay's transaction, and may hold outdated values. The"
                        + " caller gets its result all the same", failure);
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public Object getNativeCache() {
        return target.getNativeCache();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        Optional<ValueWrapper> own = written.get(key);
        return own != null ? own.orElse(null) : cleared ? null : target.get(key);
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        throw new UnsupportedOperationException("Spring's interceptor, the only user, names no type");
    }

    @Override
    @SuppressWarnings("unchecked") // as in any cache
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        ValueWrapper known = get(key);
        if (known != null) {
            return (T) known.get();
        }
        try {
            T value = loader.call();
            put(key, value);
            return value;
        } catch (Exception e) {
            throw new ValueRetrievalException(key, loader, e);
        }
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        ValueWrapper known = get(key);
        return known == null ? null : CompletableFuture.completedFuture(known);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        return loader.get();
    }

    /** A future may complete after the end of its run. */
    @Override
    public void put(Object key, @Nullable Object value) {
        written.put(key, Optional.of(new SimpleValueWrapper(value)));
        if (ended) {
            target.evict(key);
        }
    }

    @Override
    public void evict(Object key) {
        written.put(key, Optional.empty());
        target.evict(key);
    }

    @Override
    public void clear() {
        written.clear();
        cleared = true;
        target.clear();
    }
}
