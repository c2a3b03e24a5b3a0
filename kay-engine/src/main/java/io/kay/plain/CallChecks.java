package io.kay.plain;

import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The constraints on the parameters of one application's plain classes. A call is checked where it is made, and never
 * where it is delivered. So its caller hears of a violation, and no message that was accepted is refused later. Any
 * thread.
 */
public final class CallChecks {

    /** Those of the applications in this JVM, oldest first. Only tests have several. */
    private static final Deque<CallChecks> OPEN = new ConcurrentLinkedDeque<>();

    private final Supplier<Map<Class<?>, Consumer<Object>>> source;
    /** Volatile: set at the first use. Racing threads compute equal maps; a lock could deadlock with Spring's. */
    private volatile @Nullable Map<Class<?>, Consumer<Object>> byMessage;
    /** Volatile: set while a system is built, read by its workers. */
    private volatile BooleanSupplier journaled = () -> false;

    /** The source is asked at the first use. It gives a check for the record of each method with constraints. */
    public CallChecks(Supplier<Map<Class<?>, Consumer<Object>>> source) {
        this.source = source;
    }

    private Map<Class<?>, Consumer<Object>> byMessage() {
        Map<Class<?>, Consumer<Object>> known = byMessage;
        if (known == null) {
            known = Map.copyOf(source.get());
            byMessage = known;
        }
        return known;
    }

    public boolean isEmpty() {
        return byMessage().isEmpty();
    }

    public boolean covers(Class<?> message) {
        return byMessage().containsKey(message);
    }

    /** Returns a message unless it breaks a constraint of its method. */
    public <M> M checked(M message) {
        Consumer<Object> check = byMessage().get(message.getClass());
        if (check != null) {
            check.accept(message);
        }
        return message;
    }

    /** As {@link #checked}, for a call that a handler may be making. */
    public <M> M checkedInHandler(M message) {
        return covers(message.getClass()) && !journaled.getAsBoolean() ? checked(message) : message;
    }

    /**
     * Exempts the handlers that a journal replays or may replay. They must do the same each time, but a constraint may
     * be new, or depend on the time.
     */
    public void exemptHandlersWhile(BooleanSupplier condition) {
        journaled = condition;
    }

    /** Applies these checks to {@link Calls} too, which knows no system, until {@link #close}. */
    public void open() {
        OPEN.add(this);
    }

    public void close() {
        OPEN.remove(this);
    }

    static <M> M checkedByNewest(M message) {
        if (!OPEN.isEmpty()) {
            for (CallChecks checks : OPEN.reversed()) {
                if (checks.covers(message.getClass())) {
                    return checks.checkedInHandler(message);
                }
            }
        }
        return message;
    }
}
