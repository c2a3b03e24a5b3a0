package io.kay.spring.boot.actuate.endpoint;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.internal.guard.Thrown;

/** Shows and resolves panics for {@link KayEndpoint}. */
record PanicOperations(ActorSystem system, StateSanitizer sanitizer, Waiting waiting) {

    /** The action that is no {@link ResumeAction}. */
    static final String DROP = "roll-back-and-drop";

    private static final Map<String, ResumeAction> ACTIONS = Arrays.stream(ResumeAction.values())
            .collect(Collectors.toMap(PanicOperations::name, Function.identity(), (one, _) -> one, LinkedHashMap::new));

    /** The name of an action in requests. */
    static String name(ResumeAction action) {
        return action.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The action of that name in requests.
     *
     * @throws IllegalArgumentException if there is none
     */
    static ResumeAction action(@Nullable String name) {
        ResumeAction action = name == null ? null : ACTIONS.get(name);
        if (action == null) {
            throw new IllegalArgumentException("action must be one of " + String.join(", ", names()));
        }
        return action;
    }

    private static List<String> names() {
        return Stream.concat(ACTIONS.keySet().stream(), Stream.of(DROP)).toList();
    }

    PanicsDescriptor all(boolean showUnsanitized) {
        return new PanicsDescriptor(
                system.panics().stream().map(panic -> sanitizer.describe(panic, showUnsanitized)).toList());
    }

    PanicEvidenceDescriptor one(long number, boolean showUnsanitized) {
        return sanitizer.evidence(require(number), names(), showUnsanitized);
    }

    ResolvedDescriptor resolve(long number, ResumeAction action) {
        require(number);
        CompletableFuture<?> resumed;
        try {
            resumed = system.resume(number, action);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The action does not apply: no message to an instance caused this panic,"
                    + " or it was just resolved. Use skip-message", e);
        }
        waiting.await(resumed);
        return new ResolvedDescriptor(number, name(action));
    }

    /**
     * Resolves many panics.
     *
     * @param type only those of this actor type, null for all
     * @param exception only those whose cause is of this class, null for all
     */
    ResolvedPanicsDescriptor resolveAll(ResumeAction action, @Nullable String type, @Nullable String exception) {
        return new ResolvedPanicsDescriptor(waiting.await(system.resume(filter(type, exception), action)),
                name(action));
    }

    ResolvedDescriptor drop(long number) {
        require(number);
        waiting.await(system.rollBackAndDrop(number));
        return new ResolvedDescriptor(number, DROP);
    }

    /** With the filters of {@link #resolveAll}. */
    ResolvedPanicsDescriptor dropAll(@Nullable String type, @Nullable String exception) {
        return new ResolvedPanicsDescriptor(waiting.await(system.rollBackAndDrop(filter(type, exception))), DROP);
    }

    private static Predicate<Panic> filter(@Nullable String type, @Nullable String exception) {
        return panic -> (type == null || panic.type().equals(type))
                && (exception == null || Thrown.classOf(panic.cause()).equals(exception));
    }

    Panic require(long number) {
        return system.panics()
                .stream()
                .filter(panic -> panic.number() == number)
                .findFirst()
                .orElseThrow(() -> KayEndpointException
                        .notFound("There is no unresolved panic with this number; see panics"));
    }
}
