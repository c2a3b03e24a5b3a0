package io.kay.internal.processor.check.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Tells which methods and constructors run a function argument after the handler, or on another thread. */
public final class AsynchronousCalls {

    private static final Map<String, Set<String>> METHODS = Map.of("io.kay.World", Set.of("offload", "collect"),
            "io.kay.Reply", Set.of("thenSend", "orElseSend"));

    /** All methods and constructors of these and of their subtypes. */
    private static final List<String> TYPES = List.of("java.util.concurrent.Executor",
            "java.util.concurrent.CompletionStage", "java.util.concurrent.FutureTask",
            "java.util.concurrent.ThreadFactory",
            "java.lang.Thread", "java.lang.Thread.Builder", "java.util.Timer", "java.util.concurrent.Flow.Publisher",
            "org.reactivestreams.Publisher", "reactor.core.scheduler.Scheduler",
            "org.springframework.scheduling.TaskScheduler");

    private static final List<String> RUN_THEMSELVES = List.of("java.lang.Thread", "java.util.TimerTask");

    /** Methods of these classes return objects that call the functions passed to them. */
    private static final Set<String> WRAPPERS = Set.of("java.util.stream.Collectors", "java.util.stream.Collector",
            "java.util.concurrent.Executors", "java.util.Objects");

    private final Elements elements;
    private final Types types;
    /** The classes of each list that this compilation can see. A search for the others takes long. */
    private final Map<List<String>, List<TypeMirror>> known = new HashMap<>();

    public AsynchronousCalls(Elements elements, Types types) {
        this.elements = elements;
        this.types = types;
    }

    /** The name, for errors, of a method or constructor that runs its arguments later; empty if it does not. */
    Optional<String> describe(ExecutableElement method) {
        if (!(method.getEnclosingElement() instanceof TypeElement owner)) {
            return Optional.empty();
        }
        String name = method.getSimpleName().toString();
        if (METHODS.getOrDefault(owner.getQualifiedName().toString(), Set.of()).contains(name)) {
            return Optional.of(name);
        }
        if (!isSubtypeOfOne(owner, TYPES)) {
            return Optional.empty();
        }
        return Optional.of(owner.getSimpleName() + (method.getKind() == ElementKind.CONSTRUCTOR ? "" : "." + name));
    }

    /**
     * Whether what {@link #describe} has named runs its functions in turns. There an accessor would not fail, but show
     * another instance, so the engine refuses every function that has captured an actor.
     */
    static boolean runsInTurns(String callee) {
        return Set.of("collect", "thenSend", "orElseSend").contains(callee);
    }

    /** Whether an object of a class calls its own methods later. */
    boolean runsItself(TypeElement type) {
        return isSubtypeOfOne(type, RUN_THEMSELVES);
    }

    /** Whether what a method returns is or calls the functions that it is given. */
    boolean wraps(ExecutableElement method) {
        return method.getEnclosingElement() instanceof TypeElement owner
                && (WRAPPERS.contains(owner.getQualifiedName().toString())
                        || elements.getPackageOf(owner).getQualifiedName().contentEquals("java.util.function"));
    }

    private boolean isSubtypeOfOne(TypeElement type, List<String> names) {
        TypeMirror erased = types.erasure(type.asType());
        return known.computeIfAbsent(names, this::erased).stream().anyMatch(other -> types.isSubtype(erased, other));
    }

    private List<TypeMirror> erased(List<String> names) {
        return names.stream()
                .map(elements::getTypeElement)
                .filter(Objects::nonNull)
                .map(type -> types.erasure(type.asType()))
                .toList();
    }
}
