package io.kay.internal.processor.check.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.check.code.Deeds.Callee;
import io.kay.internal.processor.check.code.Deeds.Effect;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses the use of a bean or of static state in a handler that runs again: one that calls other instances, and one
 * that a transaction calls. It follows a handler through all methods of this compilation, and into {@link LibraryCode}.
 * javac shows one class at a time, so a transaction is looked at again whenever a method that it lacked has been read.
 * {@link ThreadValueCheck} uses what has been read here.
 */
public final class RepeatedEffectCheck {

    private static final Pattern TAKES_TRANSACTION =
            Pattern.compile("io\\.kay\\.transaction\\.Transactions(\\.Request)?\\.(run|get|read)");
    private static final ClassName PROPAGATOR = ClassName.get("io.kay.route", "ContextPropagator");
    private static final Set<String> MANAGER = Set.of("value", "transactionManager");

    /**
     * Code that may begin a transaction.
     *
     * @param actor null unless it is a handler, which is a transaction only if it calls
     */
    private record Root(String name, Deeds deeds, @Nullable TypeElement actor) {}

    /** A handler, with all the code that it reaches in this compilation. */
    record HandlerCode(String name, Element method, List<Deeds> all) {}

    private final Mirrors mirrors;
    private final ActorParts parts;
    private final LibraryCode libraries;
    private final Map<Element, Deeds> methods = new HashMap<>();
    /** The implementations of each abstract method, outside actor types. A call may reach any of them. */
    private final Map<Element, Set<Deeds>> implementations = new HashMap<>();
    private final Map<Element, Set<Root>> waiting = new HashMap<>();
    /** The thread-local fields that some method sets. The others only give each thread an object of its own. */
    private final Set<Element> threadWrites = new HashSet<>();
    private final Set<Root> handlers = new LinkedHashSet<>();
    /** Stands for all propagators: it invokes what they run before a handler, and sets the fields that they are given. */
    private final Deeds propagators = new Deeds();
    private final Set<Tree> reported = new HashSet<>();

    public RepeatedEffectCheck(Mirrors mirrors, ActorParts parts, LibraryCode libraries) {
        this.mirrors = mirrors;
        this.parts = parts;
        this.libraries = libraries;
    }

    public void check(SourceIndex source, TreePath type, AsynchronousCalls asynchronous, Findings findings) {
        Deeds.Reader reader = new Deeds.Reader(mirrors, source, parts, asynchronous, type);
        Set<Root> roots = new LinkedHashSet<>();
        SourceIndex.walk(type, path -> {
            if (path.getLeaf() instanceof ClassTree && source.element(path) instanceof TypeElement actor
                    && reader.isActor(actor)) {
                handlers(actor).forEach(handler -> roots.add(new Root(name(actor, handler), invoking(handler), actor)));
            } else if (path.getLeaf() instanceof MethodTree tree && tree.getBody() != null
                    && source.element(path) instanceof ExecutableElement method) {
                Deeds deeds = reader.read(path);
                methods.put(method, deeds);
                threadWrites.addAll(deeds.threadWrites);
                List<ExecutableElement> implemented =
                        reader.isActor(Members.declaring(method)) ? List.of() : implementedBy(method);
                implemented.forEach(
                        each -> implementations.computeIfAbsent(each, _ -> new LinkedHashSet<>()).add(deeds));
                Stream.of(List.of(method), implemented)
                        .flatMap(Collection::stream)
                        .forEach(read -> roots.addAll(Optional.ofNullable(waiting.remove(read)).orElse(Set.of())));
                if (method.getSimpleName().contentEquals("handle") && isPropagator(Members.declaring(method))) {
                    propagators.invoked.add(new Deeds.Invoked(method, false));
                }
                if (isTransactional(method)) {
                    roots.add(new Root(Members.path(method), deeds, null));
                }
            } else if (path.getLeaf() instanceof NewClassTree
                    && source.element(path) instanceof ExecutableElement constructor
                    && isPropagator(Members.declaring(constructor))) {
                SourceIndex.arguments(path)
                        .stream()
                        .flatMap(argument -> Stream.ofNullable(source.element(argument)))
                        .forEach(propagators.threadWrites::add);
            } else if (TAKES_TRANSACTION.matcher(source.callee(path)).matches()
                    || (source.callee(path).startsWith("io.kay.Actors.") && reader.createsKeyed(path))) {
                String name = SourceIndex.around(path, Tree.Kind.METHOD)
                        .map(source::element)
                        .map(Members::path)
                        .orElse("a lambda");
                roots.add(new Root(name, reader.read(SourceIndex.arguments(path).getLast()), null));
            }
        });
        roots.stream().filter(root -> root.actor != null).forEach(handlers::add);
        roots.forEach(root -> check(root, findings));
    }

    private boolean isPropagator(TypeElement type) {
        return mirrors.hierarchy(type).stream().anyMatch(each -> mirrors.is(each, PROPAGATOR));
    }

    List<HandlerCode> ofHandlers() {
        return handlers.stream()
                .map(root -> new HandlerCode(root.name, root.deeds.invoked.iterator().next().method(),
                        reach(root.deeds, root.actor, root)))
                .toList();
    }

    List<Deeds> ofPropagators() {
        return reach(propagators, null, new Root("", new Deeds(), null));
    }

    Set<Element> threadWrites() {
        return threadWrites;
    }

    /** For each call of a library in some code, all that it invokes. */
    Map<Effect, Set<String>> invokedInLibraries(List<Deeds> all) {
        Set<String> made = made(all);
        Map<Effect, Set<String>> invoked = new LinkedHashMap<>();
        libraryCalls(all).forEach(call -> invoked.put(call, libraries.reachOfAny(method(call), made).invoked()));
        return invoked;
    }

    private List<ExecutableElement> implementedBy(ExecutableElement method) {
        TypeElement type = Members.declaring(method);
        if (method.getModifiers().contains(Modifier.STATIC) || method.getModifiers().contains(Modifier.PRIVATE)) {
            return List.of();
        }
        return declaredMethods(type)
                .filter(other -> other.getSimpleName().equals(method.getSimpleName())
                        && other.getModifiers().contains(Modifier.ABSTRACT)
                        && mirrors.elements().overrides(method, other, type))
                .toList();
    }

    private Stream<ExecutableElement> handlers(TypeElement actor) {
        HandlerScopedTypes marked = new HandlerScopedTypes(mirrors);
        return declaredMethods(actor).filter(method -> parts.isHandler(method) || marked.isHandler(method));
    }

    private Stream<ExecutableElement> declaredMethods(TypeElement actor) {
        return mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream());
    }

    private static Deeds invoking(ExecutableElement handler) {
        Deeds deeds = new Deeds();
        deeds.invoked.add(new Deeds.Invoked(handler, true));
        return deeds;
    }

    private static String name(TypeElement actor, Element handler) {
        return actor.getSimpleName() + "." + handler.getSimpleName();
    }

    /** The annotation of a method replaces that of its class. One that names no manager may be kay's beside any other. */
    private boolean isTransactional(ExecutableElement method) {
        return Stream.<Element>of(method, Members.declaring(method))
                .filter(_ -> !method.getModifiers().contains(Modifier.PRIVATE))
                .flatMap(marked -> marked.getAnnotationMirrors().stream())
                .filter(mark -> mark.getAnnotationType().asElement().getSimpleName().contentEquals("Transactional"))
                .limit(1)
                .anyMatch(mark -> mark.getElementValues()
                        .entrySet()
                        .stream()
                        .filter(member -> MANAGER.contains(member.getKey().getSimpleName().toString()))
                        .findFirst()
                        .map(manager -> "kay".equals(manager.getValue().getValue()))
                        .orElse(true));
    }

    private void check(Root root, Findings findings) {
        List<Deeds> all = reach(root.deeds, root.actor, root);
        if (root.actor != null) {
            if (all.stream().noneMatch(deeds -> deeds.calls)) {
                return;
            }
            refuse(all, root.name + " calls another instance, so it runs several times", findings);
        }
        for (Callee callee : all.stream().flatMap(deeds -> deeds.callees.stream()).distinct().toList()) {
            handlers(callee.actor()).filter(handler -> isNamed(handler, callee.name()))
                    .forEach(handler -> refuse(reach(invoking(handler), callee.actor(), root), root.name + " calls "
                            + name(callee.actor(), handler) + " in a transaction, so that runs again after a"
                            + " conflict", findings));
        }
    }

    private static Stream<Effect> libraryCalls(List<Deeds> all) {
        return all.stream().flatMap(deeds -> deeds.libraryCalls.stream());
    }

    private static ExecutableElement method(Effect call) {
        return (ExecutableElement) call.used();
    }

    private Set<String> made(List<Deeds> all) {
        return libraries.madeBy(libraryCalls(all).map(RepeatedEffectCheck::method).distinct().toList());
    }

    /** The methods of an object count only if the code makes such an object. One in a field is judged by that field. */
    private Stream<Effect> libraryEffects(List<Deeds> all) {
        Set<String> made = made(all);
        return all.stream().flatMap(deeds -> deeds.libraryCalls.stream().filter(call -> {
            LibraryCode.Reach reach = libraries.reach(method(call), made);
            return SharedEffects.hasEffect(reach.invoked()) || (!reach.isFollowed() && deeds.commands.contains(call)
                    && !implementations.containsKey(call.used()));
        }));
    }

    private boolean isNamed(ExecutableElement handler, Element name) {
        return handler.equals(name) || (name instanceof TypeElement message && !handler.getParameters().isEmpty()
                && mirrors.isClass(handler.getParameters().getFirst().asType(), message));
    }

    /** Some code, and the methods that it invokes as far as they have been read. The root waits for the others. */
    private List<Deeds> reach(Deeds start, @Nullable TypeElement actor, Root root) {
        Set<Deeds> reached = new LinkedHashSet<>(Set.of(start));
        Deque<Deeds> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            for (Deeds.Invoked invoked : open.pop().invoked) {
                ExecutableElement method =
                        actor != null && invoked.isOnThis() ? override(invoked.method(), actor) : invoked.method();
                Deeds deeds = methods.get(method);
                if (deeds == null) {
                    waiting.computeIfAbsent(method, _ -> new LinkedHashSet<>()).add(root);
                } else if (reached.add(deeds)) {
                    open.add(deeds);
                }
                implementations.getOrDefault(method, Set.of()).stream().filter(reached::add).forEach(open::add);
            }
        }
        return new ArrayList<>(reached);
    }

    private ExecutableElement override(ExecutableElement method, TypeElement actor) {
        return declaredMethods(actor)
                .filter(other -> other.getSimpleName().equals(method.getSimpleName())
                        && mirrors.elements().overrides(other, method, actor))
                .findFirst()
                .orElse(method);
    }

    private void refuse(List<Deeds> all, String reason, Findings findings) {
        Stream<Effect> effects = all.stream().flatMap(deeds -> deeds.effects.stream());
        for (Effect effect : Stream.concat(effects, libraryEffects(all)).toList()) {
            if (!reported.add(effect.code().getLeaf())) {
                continue;
            }
            if (effect.used() instanceof VariableElement field) {
                String declared = mirrors.display(field.asType()) + " " + field.getSimpleName();
                findings.refuse(effect.code(), field, reason + ", and each run uses the " + declared + ", which kay"
                        + " cannot undo; write world.publish(new Done(...)) with a record of yours, and use "
                        + field.getSimpleName() + " in a @KayListener of that record. If it only computes or reads,"
                        + " declare it as " + findings.waiver() + " "
                        + PlainModel.join(List.copyOf(field.getModifiers()), "", modifier -> modifier + " ")
                        + declared);
            } else {
                findings.refuse(effect.code(), effect.used(), reason + ", and each run uses "
                        + Members.declaring(effect.used()).getSimpleName() + ", whose effects kay cannot undo; write"
                        + " world.publish(new Done(...)) with a record of yours, and move this code into a"
                        + " @KayListener of that record");
            }
        }
    }
}
