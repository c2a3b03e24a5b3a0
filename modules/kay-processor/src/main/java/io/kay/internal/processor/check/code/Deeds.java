package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * What the code of one method or lambda does that matters if it runs again, or on kay's thread. javac discards the code of
 * each class that it has translated, so {@link RepeatedEffectCheck} keeps this instead.
 */
final class Deeds {

    /** A use of a bean or a static field, or an invocation of a method that reaches the outside. */
    record Effect(TreePath code, Element used) {}

    /** @param isOnThis whether the actor type may override the method */
    record Invoked(ExecutableElement method, boolean isOnThis) {}

    /** The handler of an actor type, and what names it: its method, or the record of its message. */
    record Callee(TypeElement actor, Element name) {}

    final List<Effect> effects = new ArrayList<>();
    final Set<Invoked> invoked = new LinkedHashSet<>();
    /** The invocations of methods and constructors that have only a class file. */
    final List<Effect> libraryCalls = new ArrayList<>();
    /** The {@linkplain SharedEffects#isCommand commands} among them, which are effects unless their code is found. */
    final Set<Effect> commands = new HashSet<>();
    /** Where it reads a field that is one of the {@link ThreadValues}. */
    final List<Effect> threadReads = new ArrayList<>();
    /** Those fields that it sets. */
    final Set<Element> threadWrites = new HashSet<>();
    /** The handlers that it calls, if it runs in a transaction. */
    final Set<Callee> callees = new LinkedHashSet<>();
    /** Whether it uses its world to call another instance. */
    boolean calls;

    /** Reads the methods and lambdas of one top-level class. */
    static final class Reader {

        private static final Set<String> CALLS =
                Set.of("io.kay.World.of", "io.kay.World.existing", "io.kay.World.call");
        private static final Set<String> CREATE = Set.of("io.kay.World.create", "io.kay.Actors.create");

        private final Mirrors mirrors;
        private final SourceIndex source;
        private final ActorParts parts;
        private final AsynchronousCalls asynchronous;
        private final SharedEffects shared;
        /** The method references, and the uses of the parameters of lambdas, that only name a handler for later. */
        private final Set<Tree> sent = new HashSet<>();
        private final Map<TypeElement, Boolean> actors = new HashMap<>();

        Reader(Mirrors mirrors, SourceIndex source, ActorParts parts, AsynchronousCalls asynchronous, TreePath type) {
            this.mirrors = mirrors;
            this.source = source;
            this.parts = parts;
            this.asynchronous = asynchronous;
            this.shared = new SharedEffects(mirrors, source);
            SourceIndex.inside(type)
                    .filter(path -> !createsKeyed(path))
                    .flatMap(path -> CallLambdaCheck.recordedBy(path, source, mirrors).stream())
                    .forEach(this::noteSent);
        }

        private void noteSent(TreePath function) {
            sent.add(function.getLeaf());
            if (function.getLeaf() instanceof LambdaExpressionTree lambda) {
                lambda.getParameters()
                        .forEach(parameter -> source.uses(source.element(new TreePath(function, parameter)))
                                .forEach(use -> sent.add(use.getLeaf())));
            }
        }

        /** Whether an invocation creates an instance with a generated key, which takes a transaction. */
        boolean createsKeyed(TreePath invocation) {
            return CREATE.contains(source.callee(invocation))
                    && source.element(invocation) instanceof ExecutableElement method
                    && method.getReturnType().getKind() == TypeKind.TYPEVAR;
        }

        Deeds read(TreePath code) {
            Deeds deeds = new Deeds();
            SourceIndex.walk(code, path -> {
                Tree tree = path.getLeaf();
                if (tree instanceof MethodInvocationTree || tree instanceof NewClassTree
                        || tree instanceof MemberReferenceTree) {
                    if (source.element(path) instanceof ExecutableElement method && !runsLater(path)) {
                        invoke(path, method, deeds);
                        if (shared.reachesOutside(path)) {
                            deeds.effects.add(new Effect(path, method));
                        } else if (LibraryCode.isOfLibrary(mirrors, method)
                                && (method.getModifiers().contains(Modifier.STATIC)
                                        || !isActor(Members.declaring(method)))) {
                            Effect call = new Effect(path, method);
                            deeds.libraryCalls.add(call);
                            if (shared.isCommand(path, method)) {
                                deeds.commands.add(call);
                            }
                        }
                    }
                } else if ((tree instanceof IdentifierTree || tree instanceof MemberSelectTree)
                        && source.element(path) instanceof VariableElement field) {
                    use(path, field, deeds);
                }
            });
            return deeds;
        }

        private void use(TreePath path, VariableElement field, Deeds deeds) {
            if (isShared(field)) {
                uses(path, new HashSet<>()).filter(use -> !runsLater(use) && shared.hasEffect(field, use))
                        .forEach(use -> deeds.effects.add(new Effect(use, field)));
            }
            if (ThreadValues.isHolder(mirrors, field)) {
                for (TreePath use : uses(path, new HashSet<>()).toList()) {
                    if (ThreadValues.reads(SourceIndex.selected(use))) {
                        deeds.threadReads.add(new Effect(use, field));
                    } else if (ThreadValues.sets(SourceIndex.selected(use))) {
                        deeds.threadWrites.add(field);
                    }
                }
            }
        }

        private boolean isShared(VariableElement field) {
            return shared.mayHaveEffects(field) && (field.getModifiers().contains(Modifier.STATIC)
                    || isActor(Members.declaring(field)));
        }

        /** Whether a class is an actor type, or something that actor types inherit from. */
        boolean isActor(TypeElement type) {
            return actors.computeIfAbsent(type,
                    _ -> parts.contains(type) || new HandlerScopedTypes(mirrors).isActor(type));
        }

        /** An expression, or where the local variable that gets its value is used. */
        private Stream<TreePath> uses(TreePath value, Set<Element> seen) {
            TreePath user = value.getParentPath();
            Element variable = switch (user.getLeaf()) {
                case VariableTree _ -> source.element(user);
                case AssignmentTree assignment -> source.element(new TreePath(user, assignment.getVariable()));
                default -> null;
            };
            if (variable != null && variable.getKind() == ElementKind.LOCAL_VARIABLE
                    && !variable.asType().getKind().isPrimitive()) {
                return seen.add(variable) ? source.uses(variable).stream().flatMap(use -> uses(use, seen))
                        : Stream.empty();
            }
            return SourceIndex.isAssigned(value) ? Stream.empty() : Stream.of(value);
        }

        /** Whether code stands in a function that kay runs once, after the last run of the handler. */
        private boolean runsLater(TreePath code) {
            return Stream.iterate(code, Objects::nonNull, TreePath::getParentPath)
                    .filter(path -> path.getLeaf() instanceof LambdaExpressionTree
                            || path.getLeaf() instanceof MemberReferenceTree || path.getLeaf() instanceof NewClassTree)
                    .map(TreePath::getParentPath)
                    .anyMatch(taker -> source.callee(taker).startsWith("io.kay.")
                            && source.element(taker) instanceof ExecutableElement method
                            && asynchronous.describe(method).isPresent());
        }

        private void invoke(TreePath path, ExecutableElement method, Deeds deeds) {
            String name = Members.declaring(method).getQualifiedName() + "." + method.getSimpleName();
            Optional<TreePath> receiver = HandlerFlow.receiver(path);
            String on = receiver.map(source::element)
                    .map(named -> named.getSimpleName().toString())
                    .orElse(receiver.isEmpty() ? "this" : "");
            Optional<TypeElement> actor = receiver.filter(_ -> !on.equals("this") && !on.equals("super"))
                    .flatMap(this::classOf)
                    .filter(type -> mirrors.isPlain(type)
                            && (parts.isHandler(method) || mirrors.has(method, Names.SPAWN)));
            if (CALLS.contains(name) || (name.startsWith("io.kay.World.") && createsKeyed(path))) {
                deeds.calls = true;
                SourceIndex.arguments(path)
                        .stream()
                        .flatMap(argument -> classOf(argument).stream())
                        .filter(mirrors::isRecord)
                        .forEach(message -> recipient(message).ifPresent(
                                recipient -> deeds.callees.add(new Callee(recipient, message))));
            } else if (sent.contains(path.getLeaf())
                    || receiver.filter(of -> sent.contains(of.getLeaf())).isPresent()) {
                if (actor.isEmpty() && path.getLeaf() instanceof MemberReferenceTree) {
                    deeds.invoked.add(new Invoked(method, on.equals("this")));
                }
            } else if (actor.isPresent()) {
                deeds.callees.add(new Callee(actor.get(), method));
            } else if (!name.startsWith("java.")) {
                deeds.invoked.add(new Invoked(method, on.equals("this")));
            }
        }

        /** The actor type that a question or a birth is for. */
        private Optional<TypeElement> recipient(TypeElement message) {
            return Stream.of(Names.QUESTION, Names.SPAWNING, Names.KEYED_SPAWNING)
                    .flatMap(kind -> mirrors.as(message.asType(), kind).stream())
                    .flatMap(kind -> kind.getTypeArguments().stream().limit(1))
                    .filter(type -> type.getKind() == TypeKind.DECLARED)
                    .map(mirrors::element)
                    .findFirst();
        }

        private Optional<TypeElement> classOf(TreePath expression) {
            return source.type(expression)
                    .filter(type -> type.getKind() == TypeKind.DECLARED || type.getKind() == TypeKind.TYPEVAR)
                    .map(mirrors.types()::erasure)
                    .filter(type -> type.getKind() == TypeKind.DECLARED)
                    .map(mirrors::element);
        }
    }
}
