package io.kay.internal.message.schema;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.message.Nesting;

/**
 * Gives the work on a value a large stack. Reading a level by its schema takes many times the stack of writing it, and
 * up to the release Fir, a record could be stored at any depth that the stack of a worker allowed. Any thread.
 */
public final class DeepValues {

    /** The operating system only provides the part that is used. */
    private static final long STACK_BYTES = 256L << 20;

    private DeepValues() {}

    /** Does some work, and repeats it on a large stack if it overflows that of the caller. */
    public static <T extends @Nullable Object> T call(Supplier<T> repeatable) {
        try {
            return repeatable.get();
        } catch (StackOverflowError _) {
            return unlimited(repeatable);
        }
    }

    /** Waits for some work on a thread that has a large stack, and for which the limit of {@link Nesting} is lifted. */
    @SuppressWarnings("NullAway") // the outcome has null only if the work has returned that
    public static <T extends @Nullable Object> T unlimited(Supplier<T> work) {
        CompletableFuture<UserCode.Outcome<T>> done = new CompletableFuture<>();
        new LargeStack(() -> done.complete(UserCode.call(work::get))).start();
        UserCode.Outcome<T> outcome = done.join();
        return switch (outcome.failure()) {
            case null -> outcome.value();
            case Error error -> throw error;
            case RuntimeException unchecked -> throw unchecked;
            case Throwable undeclared -> throw new IllegalStateException(undeclared);
        };
    }

    private static final class LargeStack extends Thread implements Nesting.Unlimited {

        LargeStack(Runnable task) {
            super(null, task, "kay-deep-value", STACK_BYTES, false);
        }
    }
}
