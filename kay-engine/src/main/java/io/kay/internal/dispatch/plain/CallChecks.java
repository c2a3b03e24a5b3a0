package io.kay.internal.dispatch.plain;

import java.time.Instant;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.internal.dispatch.ActorTypeDefinition;

/**
 * The constraints of one application's plain classes. The arguments of a call are checked where it is made, and never
 * where it is delivered. So its caller hears of a violation, and no accepted message is refused for them later.
 * Generated handlers have their results and their state checked before they return. Any thread.
 */
public final class CallChecks {

    /** Those of the applications in this JVM, oldest first. Only tests have several. */
    private static final Deque<CallChecks> OPEN = new ConcurrentLinkedDeque<>();

    /**
     * The checks, each of which throws a {@link io.kay.LimitExceededException.Violation}. Nobody changes the maps once
     * the rules are in use.
     *
     * @param arguments by the record of a call; each takes such a record
     * @param results by the record of a call; each takes the instance and its result
     * @param states by the actor class; each takes the instance, and the names of the collections that it may skip
     */
    public record Rules(Map<Class<?>, Consumer<Object>> arguments,
            Map<Class<?>, BiConsumer<Object, @Nullable Object>> results,
            Map<Class<?>, BiConsumer<Object, Set<String>>> states) {

        public static Rules ofArguments(Map<Class<?>, Consumer<Object>> arguments) {
            return new Rules(arguments, Map.of(), Map.of());
        }
    }

    /** A service that validates for systems which are given no checks. The engine itself knows no validator. */
    public interface Provider {

        /** The time is that of a simulation, and otherwise null. */
        Rules rules(Collection<? extends ActorTypeDefinition<?>> types, @Nullable Supplier<Instant> time);
    }

    private final Supplier<Rules> source;
    /** Volatile: set at the first use. Racing threads compute equal rules; a lock could deadlock with Spring's. */
    private volatile @Nullable Rules rules;
    /** Volatile: set while a system is built, read by its workers. */
    private volatile BooleanSupplier journaled = () -> false;

    /** The source is asked at the first use. */
    public CallChecks(Supplier<Rules> source) {
        this.source = source;
    }

    /** The checks of a system that is given none. Throws if a type has constraints, and nothing can check them. */
    public static CallChecks byDefault(Collection<? extends ActorTypeDefinition<?>> types,
            @Nullable Supplier<Instant> time) {
        Optional<Provider> provider = UncheckedConstraints.of(types).isEmpty() ? Optional.empty()
                : ServiceLoader.load(Provider.class).findFirst();
        if (provider.isEmpty()) {
            UncheckedConstraints.refuse(types, UncheckedConstraints.NO_VALIDATOR);
        }
        Rules found = provider.map(it -> it.rules(types, time)).orElse(Rules.ofArguments(Map.of()));
        return new CallChecks(() -> found);
    }

    private Rules rules() {
        Rules known = rules;
        if (known == null) {
            known = source.get();
            rules = known;
        }
        return known;
    }

    private Map<Class<?>, Consumer<Object>> byMessage() {
        return rules().arguments();
    }

    /** For generated code: throws if the result of a call breaks a constraint of its method. */
    public static void requireValidResult(World world, Class<?> call, Object instance, @Nullable Object result) {
        BiConsumer<Object, @Nullable Object> check = ((CallingWorld) world).checks().rules().results().get(call);
        if (check != null) {
            check.accept(instance, result);
        }
    }

    /** For generated code: throws if the state of an instance breaks a constraint. */
    public static void requireValidState(World world, Class<?> type, Object instance, Set<String> unchanged) {
        Objects.requireNonNull(((CallingWorld) world).checks().rules().states().get(type), "No validator has this type")
                .accept(instance, unchanged);
    }

    /** Whether no arguments are checked. */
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
     * Exempts the handlers that a journal replays. They must do the same as in its run, but a constraint may
     * be new, or depend on the time.
     */
    public void exemptHandlersWhile(BooleanSupplier condition) {
        journaled = condition;
    }

    /** Applies these checks to {@code Calls} too, which knows no system, until {@link #close}. */
    public void open() {
        OPEN.add(this);
    }

    public void close() {
        OPEN.remove(this);
    }

    public static <M> M checkedByNewest(M message) {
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
