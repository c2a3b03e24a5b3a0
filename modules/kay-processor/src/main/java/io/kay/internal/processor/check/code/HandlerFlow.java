package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;

/**
 * Follows values through one handler, and through the methods of the same source that it uses, to its calls of other
 * instances. A value is represented by its origins: the expressions that make a reference, and those that the caller
 * asks for. Each statement is read once, in the order of the source.
 */
final class HandlerFlow {

    private static final Set<String> REFERENCES = Set.of("io.kay.World.of", "io.kay.World.existing");

    private final SourceIndex source;
    private final Map<Element, TreePath> methods;
    private final AsynchronousCalls asynchronous;
    private final Predicate<TreePath> wanted;
    /** The origins of what each variable holds, and of what each method returns. */
    private final Map<Element, Set<Tree>> held = new HashMap<>();
    private final Set<List<Object>> entered = new HashSet<>();
    private final Map<Tree, TreePath> invocations = new LinkedHashMap<>();
    private final Set<Element> recipients = new HashSet<>();
    private final Set<Tree> references = new HashSet<>();
    private final Set<Tree> reachingCalls = new HashSet<>();
    private final Set<Tree> aroundCalls = new HashSet<>();
    /** The origins of the conditions under which the current statement runs. */
    private Set<Tree> conditions = Set.of();
    private int calls;

    HandlerFlow(SourceIndex source, Map<Element, TreePath> methods, AsynchronousCalls asynchronous,
            Predicate<TreePath> wanted, TreePath handler) {
        this.source = source;
        this.methods = methods;
        this.asynchronous = asynchronous;
        this.wanted = wanted;
        var _ = children(handler);
    }

    boolean makesCalls() {
        return calls > 0;
    }

    /** All invocations of methods and constructors that run as part of the handler. */
    Collection<TreePath> invocations() {
        return invocations.values();
    }

    /** Whether the result of an invocation can decide whether a call is made, to whom, or with what. */
    boolean reachesCall(TreePath invocation) {
        return reachingCalls.contains(invocation.getLeaf());
    }

    /** Whether an invocation is given a reference or a function that calls, or is seen to call. */
    boolean enclosesCall(TreePath invocation) {
        return aroundCalls.contains(invocation.getLeaf());
    }

    private Set<Tree> origins(TreePath parent, @Nullable Tree tree) {
        if (tree == null) {
            return Set.of();
        }
        TreePath path = new TreePath(parent, tree);
        return switch (tree) {
            case ClassTree _ -> Set.of();
            case IdentifierTree _,MemberSelectTree _ -> union(children(path), heldBy(source.element(path)));
            case VariableTree variable -> assign(path, origins(path, variable.getInitializer()));
            case AssignmentTree assignment ->
                assign(new TreePath(path, assignment.getVariable()), origins(path, assignment.getExpression()));
            case CompoundAssignmentTree compound -> assign(new TreePath(path, compound.getVariable()), children(path));
            case ReturnTree _ -> assign(
                    SourceIndex.around(path, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION).orElse(path),
                    children(path));
            case EnhancedForLoopTree loop -> {
                var _ = assign(new TreePath(path, loop.getVariable()), origins(path, loop.getExpression()));
                yield origins(path, loop.getStatement());
            }
            case IfTree choice -> children(path, choice.getCondition());
            case ConditionalExpressionTree choice -> children(path, choice.getCondition());
            case SwitchTree choice -> children(path, choice.getExpression());
            case SwitchExpressionTree choice -> children(path, choice.getExpression());
            case WhileLoopTree loop -> children(path, loop.getCondition());
            case ForLoopTree loop -> children(path, loop.getCondition());
            case MethodInvocationTree _,NewClassTree _,MemberReferenceTree _ -> invoke(path, Set.of());
            default -> children(path);
        };
    }

    private Set<Tree> children(TreePath path) {
        return children(path, null);
    }

    /** Reads the parts of a tree. Those after the condition, if there is one, depend on it. */
    private Set<Tree> children(TreePath statement, @Nullable Tree condition) {
        Set<Tree> outer = conditions;
        Set<Tree> all = new HashSet<>();
        statement.getLeaf().accept(new TreeScanner<@Nullable Void, @Nullable Void>() {

            @Override
            public @Nullable Void scan(@Nullable Tree child, @Nullable Void unused) {
                all.addAll(origins(statement, child));
                if (child != null && child.equals(condition)) {
                    all.removeAll(references);
                    conditions = union(outer, all);
                }
                return null;
            }
        }, null);
        conditions = outer;
        return all;
    }

    private Set<Tree> assign(TreePath target, Set<Tree> value) {
        if (target.getLeaf() instanceof ArrayAccessTree element) {
            return assign(new TreePath(target, element.getExpression()), value);
        }
        Element variable = source.element(target);
        if (variable != null) {
            held.merge(variable, union(value, conditions), HandlerFlow::union);
        }
        return value;
    }

    /** Reads an invocation. If it is a method reference, {@code given} is what its function is applied to. */
    private Set<Tree> invoke(TreePath path, Set<Tree> given) {
        if (!(source.element(path) instanceof ExecutableElement method)) {
            return Set.of();
        }
        invocations.put(path.getLeaf(), path);
        Set<Tree> receiver = receiver(path).map(of -> origins(of.getParentPath(), of.getLeaf())).orElse(Set.of());
        Set<Tree> inputs = union(receiver, given);
        List<Set<Tree>> arguments = new ArrayList<>();
        for (TreePath argument : SourceIndex.arguments(path)) {
            arguments.add(argument(argument, method, inputs));
            inputs.addAll(arguments.getLast());
        }
        String name = Members.declaring(method).getQualifiedName() + "." + method.getSimpleName();
        boolean ofLibrary = name.startsWith("java.");
        if (REFERENCES.contains(name)) {
            references.add(path.getLeaf());
            call(inputs);
            return Set.of(path.getLeaf());
        } else if (name.equals("io.kay.World.call")
                || (name.equals("io.kay.World.create") && method.getParameters().size() == 3)
                || (!ofLibrary && !Collections.disjoint(union(receiver, given), references))) {
            call(inputs);
            return Set.of();
        } else if (wanted.test(path)) {
            inputs.add(path.getLeaf());
            SourceIndex.arguments(path).forEach(filled -> fill(filled, Set.of(path.getLeaf())));
            return inputs;
        }
        // The lambda of a send only names a handler, which runs later.
        boolean named = receiver(path).map(source::element).filter(recipients::contains).isPresent()
                || (path.getLeaf() instanceof MemberReferenceTree && isGivenToKay(path));
        TreePath body = named ? null : methods.get(method);
        int before = calls;
        if (body != null && method.getKind() == ElementKind.METHOD) {
            inputs = union(receiver, enter(method, body, arguments.isEmpty() ? List.of(given) : arguments));
        } else if (!ofLibrary && !Collections.disjoint(inputs, references)) {
            call(inputs);
            inputs.removeAll(references);
        } else if (method.getSimpleName().toString().matches("(add|put|set|append).*")) {
            Set<Tree> added = inputs;
            receiver(path).ifPresent(filled -> fill(filled, added));
        }
        if (calls > before) {
            aroundCalls.add(path.getLeaf());
        }
        return inputs;
    }

    private boolean isGivenToKay(TreePath function) {
        return source.callee(function.getParentPath()).matches("io\\.kay\\.(World|Actors|plain\\.Calls)\\.\\w+");
    }

    /** A function is taken to get the receiver's elements and the earlier arguments, as in a stream. */
    private Set<Tree> argument(TreePath argument, ExecutableElement taker, Set<Tree> earlier) {
        Tree tree = argument.getLeaf();
        if (!(tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree)) {
            return origins(argument.getParentPath(), tree);
        } else if (asynchronous.describe(taker).isPresent()) {
            return Set.of();
        }
        int before = calls;
        if (tree instanceof LambdaExpressionTree lambda) {
            for (VariableTree declared : lambda.getParameters()) {
                TreePath parameter = new TreePath(argument, declared);
                var _ = assign(parameter, earlier);
                if (isGivenToKay(argument) && source.element(parameter) instanceof VariableElement recipient) {
                    recipients.add(recipient);
                }
            }
        }
        Set<Tree> result = tree instanceof MemberReferenceTree ? invoke(argument, earlier) : children(argument);
        if (calls > before) {
            aroundCalls.add(argument.getParentPath().getLeaf());
        }
        return result;
    }

    private Set<Tree> enter(ExecutableElement method, TreePath body, List<Set<Tree>> arguments) {
        if (entered.add(List.of(method, arguments, conditions))) {
            List<? extends VariableElement> parameters = method.getParameters();
            for (int i = 0; i < arguments.size() && !parameters.isEmpty(); i++) {
                held.merge(parameters.get(Math.min(i, parameters.size() - 1)), arguments.get(i), HandlerFlow::union);
            }
            var _ = children(body);
        }
        return heldBy(method);
    }

    /** Notes that a method has put something into an array or collection. Final fields are beans, and hold nothing. */
    private void fill(TreePath container, Set<Tree> content) {
        if (source.element(container) instanceof VariableElement variable && !isShared(variable)
                && !variable.asType().getKind().isPrimitive()) {
            var _ = assign(container, content);
        }
    }

    private void call(Set<Tree> inputs) {
        calls++;
        reachingCalls.addAll(union(inputs, conditions));
    }

    private Set<Tree> heldBy(@Nullable Element variable) {
        return held.getOrDefault(variable, Set.of());
    }

    /** Whether a variable is a bean or a static field, which kay does not undo. */
    static boolean isShared(Element variable) {
        return variable.getKind() == ElementKind.FIELD
                && !Collections.disjoint(variable.getModifiers(), Set.of(Modifier.FINAL, Modifier.STATIC));
    }

    static Optional<TreePath> receiver(TreePath invocation) {
        return invocation.getLeaf() instanceof MemberReferenceTree reference
                ? Optional.of(new TreePath(invocation, reference.getQualifierExpression()))
                : SourceIndex.receiver(invocation);
    }

    private static Set<Tree> union(Set<Tree> some, Set<Tree> others) {
        Set<Tree> all = new HashSet<>(some);
        all.addAll(others);
        return all;
    }
}
