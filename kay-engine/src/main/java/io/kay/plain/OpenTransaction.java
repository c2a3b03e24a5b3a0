package io.kay.plain;

import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/** The transaction whose lambda the current thread runs. References of {@code Actors} take part in it. */
public final class OpenTransaction {

    private static final ScopedValue<Optional<Caller>> CURRENT = ScopedValue.newInstance();

    private OpenTransaction() {}

    public static @Nullable Caller current() {
        return CURRENT.isBound() ? CURRENT.get().orElse(null) : null;
    }

    /** Runs code within a transaction, or with null outside any. */
    public static <R extends @Nullable Object> R within(@Nullable Caller transaction, Supplier<R> code) {
        return ScopedValue.where(CURRENT, Optional.ofNullable(transaction)).call(code::get);
    }

    /** Refuses what would be repeated with the lambda, and might wait for its locks. */
    public static void requireNone(String what) {
        if (current() != null) {
            throw new IllegalStateException(what
                    + " cannot be part of a transaction; call a method of of(key) instead, or do it after the transaction");
        }
    }
}
