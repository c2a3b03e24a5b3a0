package io.kay.spring.boot.transaction;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentReferenceHashMap;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.internal.guard.ActorClasses;
import io.kay.query.Query;
import io.kay.spring.boot.transaction.Uses.Kind;
import io.kay.transaction.Transactions;

/**
 * All that a {@link UseScan} takes for granted about the JDK, kay and other libraries, whose code it does not read. Any
 * thread.
 */
final class LibraryUses {

    private static final Uses ACTORS = Uses.of(Kind.ACTORS, Kind.ACTORS_SOMEWHERE);
    private static final Uses ACTORS_OUTSIDE = ACTORS.and(Uses.of(Kind.OUTSIDE));
    private static final Uses ONE_CALL = new Uses(ACTORS.kinds(), null, null, 1);

    private static final Pattern WRITES = Pattern.compile(
            "(batchU|executeU|executeLargeU|u)pdate.*|executeBatch|persist|merge|(save|insert|delete|remove|send).*"
                    + "|convertAndSend");
    /** The methods of the JDK behind which any code may run. */
    private static final Pattern OPAQUE = Pattern.compile("java\\.(lang\\.(Runnable|Thread|reflect\\.Method)"
            + "|util\\.(function\\.\\w+|concurrent\\.(Callable|\\w*Executor\\w*|ForkJoinPool)))"
            + "\\.(?!identity|currentThread|sleep).*|java\\.util\\.concurrent\\..*Async");
    private static final Pattern VALUES_OF_KAY = Pattern.compile("io\\.kay(\\.(query|plain|transaction|stale|sim))?");

    private final List<String> stores;
    private final Map<Member, Optional<Uses>> known = new ConcurrentReferenceHashMap<>();

    private record Member(Class<?> owner, String method) {}

    /** @param stores how the names begin of the types whose work a transaction manager of this application covers */
    LibraryUses(List<String> stores) {
        this.stores = stores;
    }

    /** Returns null for code that may be the application's. */
    @Nullable
    Uses of(Class<?> owner, String method) {
        return Objects
                .requireNonNull(
                        known.computeIfAbsent(new Member(owner, method), _ -> Optional.ofNullable(find(owner, method))))
                .orElse(null);
    }

    private @Nullable Uses find(Class<?> owner, String method) {
        String name = owner.getName();
        String shown = owner.getSimpleName() + "." + method;
        if (owner.isArray() || Throwable.class.isAssignableFrom(owner)) {
            return Uses.NOTHING;
        } else if (isEntity(owner)) {
            return Uses.of(Kind.STORE);
        } else if (is(owner, "io.kay.reactive.") || is(owner, "io.kay.repository.ReactiveKayRepository")) {
            return ACTORS_OUTSIDE;
        } else if (owner == Query.class || is(owner, "io.kay.repository.KayRepository")) {
            return method.matches("watch.*") ? ACTORS_OUTSIDE : ACTORS;
        } else if (stores.stream().anyMatch(store -> owner.isInterface() ? is(owner, store) : name.startsWith(store))) {
            return new Uses(Set.of(Kind.STORE), null, WRITES.matcher(method).matches() ? shown : null, 0);
        } else if (owner == Actors.class || owner == ActorSystem.class) {
            return ofEngine(owner, method, shown);
        } else if (owner.getNestHost() == Transactions.class) {
            return method.matches("run|get|read") ? ONE_CALL : Uses.NOTHING;
        } else if (name.matches("(java|kotlin)\\..*")) {
            return OPAQUE.matcher(name + "." + method).matches() ? Uses.of(Kind.UNKNOWN) : Uses.NOTHING;
        } else if (name.matches("org\\.springframework\\.transaction\\.support\\.Transaction(Template|Operations)")) {
            return Uses.of(Kind.OUTSIDE); // its propagation is not in the bytecode
        } else if (!name.startsWith("org.springframework.transaction.") && (SpringBeans.onlyComputes(owner, method)
                || VALUES_OF_KAY.matcher(owner.getPackageName()).matches())) {
            return Uses.NOTHING;
        }
        return name.matches("(org\\.springframework|jakarta|io\\.kay)\\..*") ? Uses.of(Kind.UNKNOWN) : null;
    }

    private static Uses ofEngine(Class<?> owner, String method, String shown) {
        return switch (method) {
            case "send", "sendAfter", "sendEvery", "sendAtFixedRate", "spawn", "trySpawn", "create" ->
                new Uses(ACTORS.kinds(), shown, null, 0);
            case "of", "existing", "find", "findOrSpawn", "sendAll", "together", "count" -> ACTORS;
            case "ask" -> owner == ActorSystem.class ? ONE_CALL : ACTORS_OUTSIDE;
            case "actors", "type", "name", "key", "all", "here", "parse", "domain", "message", "question", "birth" ->
                Uses.NOTHING;
            default -> ACTORS_OUTSIDE;
        };
    }

    private static boolean is(Class<?> type, String prefix) {
        return ActorClasses.hierarchy(type).anyMatch(each -> each.getName().startsWith(prefix));
    }

    /** JPA writes what a method changes in an entity, without any call. */
    static boolean isEntity(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().matches("jakarta\\.persistence\\.\\w+"));
    }

    /** Whether the methods of a type run the lambdas that they are given within the caller's transaction. */
    static boolean runsLambdasAtOnce(Class<?> type) {
        return type == Iterable.class || type.getNestHost() == Transactions.class
                || type.getName().matches("java\\.util\\.(stream\\.)?\\w+");
    }

    /** Whether a handler changes its instance by a method of the JDK or of kay. */
    static boolean changesInstance(Class<?> owner, String method, boolean hasOwnCollections) {
        return owner == World.class ? method.matches("send.*|spawn|create|publish")
                : !hasOwnCollections && method.matches("(add|put|remove|clear).*|merge")
                        && (Collection.class.isAssignableFrom(owner) || Map.class.isAssignableFrom(owner));
    }
}
