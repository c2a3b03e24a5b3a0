package io.kay.internal.processor.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Members;

/**
 * What the attributed source of one top-level class assigns to each variable, what each method returns, and where
 * either is used. It knows nothing about the order in which statements run.
 */
public final class SourceIndex {

    private final Trees trees;
    private final Map<Element, List<TreePath>> values = new LinkedHashMap<>();
    private final Map<Element, List<TreePath>> uses = new LinkedHashMap<>();
    /** What each switch expression yields, and what each lambda returns. */
    private final Map<Tree, List<TreePath>> results = new HashMap<>();

    public SourceIndex(Trees trees, TreePath type) {
        this.trees = trees;
        walk(type, this::note);
    }

    /** Visits a tree and all inside it, in the order of the source. */
    public static void walk(TreePath root, Consumer<TreePath> visitor) {
        visitor.accept(root);
        root.getLeaf().accept(new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null) {
                    walk(new TreePath(root, tree), visitor);
                }
                return null;
            }
        }, null);
    }

    private void note(TreePath path) {
        switch (path.getLeaf()) {
            case VariableTree variable -> add(values, element(path), path, variable.getInitializer());
            case AssignmentTree assignment -> {
                if (element(new TreePath(path, assignment.getVariable())) instanceof VariableElement variable) {
                    add(values, variable, path, assignment.getExpression());
                }
            }
            case ReturnTree exit -> around(path, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION).ifPresent(function -> {
                if (function.getLeaf() instanceof MethodTree) {
                    add(values, element(function), path, exit.getExpression());
                } else {
                    add(results, function.getLeaf(), path, exit.getExpression());
                }
            });
            case LambdaExpressionTree lambda when lambda.getBody() instanceof ExpressionTree body ->
                add(results, lambda, path, body);
            case YieldTree exit -> around(path, Tree.Kind.SWITCH_EXPRESSION)
                    .ifPresent(choice -> add(results, choice.getLeaf(), path, exit.getValue()));
            case CaseTree rule when rule.getBody() instanceof ExpressionTree body ->
                add(results, path.getParentPath().getLeaf(), path, body);
            case IdentifierTree _,MemberSelectTree _,MemberReferenceTree _ -> {
                if (!isAssigned(path)) {
                    add(uses, element(path), path.getParentPath(), path.getLeaf());
                }
            }
            default -> {}
        }
    }

    private static <K> void add(Map<K, List<TreePath>> index, @Nullable K key, TreePath parent, @Nullable Tree tree) {
        if (key != null && tree != null) {
            index.computeIfAbsent(key, _ -> new ArrayList<>()).add(new TreePath(parent, tree));
        }
    }

    public static boolean isAssigned(TreePath path) {
        return path.getParentPath().getLeaf() instanceof AssignmentTree assignment
                && assignment.getVariable().equals(path.getLeaf());
    }

    /** The variables that are assigned, and the methods that return something. */
    public Set<Element> assigned() {
        return values.keySet();
    }

    public Set<Element> used() {
        return uses.keySet();
    }

    /** What is assigned to a variable, or returned by a method. */
    public List<TreePath> values(@Nullable Element element) {
        return values.getOrDefault(element, List.of());
    }

    /** Where a variable is read or a method is named, in the order of the source. */
    public List<TreePath> uses(@Nullable Element element) {
        return uses.getOrDefault(element, List.of());
    }

    /** The expressions that a lambda or a switch may give. */
    public List<TreePath> results(Tree function) {
        return results.getOrDefault(function, List.of());
    }

    /** The alternatives of an expression: what stands inside its parentheses, casts, conditionals and switches. */
    public Stream<TreePath> branches(TreePath path) {
        return switch (path.getLeaf()) {
            case ParenthesizedTree inner -> branches(new TreePath(path, inner.getExpression()));
            case TypeCastTree cast -> branches(new TreePath(path, cast.getExpression()));
            case AssignmentTree chained -> branches(new TreePath(path, chained.getExpression()));
            case ConditionalExpressionTree choice -> Stream.of(choice.getTrueExpression(), choice.getFalseExpression())
                    .flatMap(branch -> branches(new TreePath(path, branch)));
            case SwitchExpressionTree choice -> results(choice).stream().flatMap(this::branches);
            default -> Stream.of(path);
        };
    }

    /** The branches of an expression, followed through the local variables and methods of this source. */
    public List<TreePath> origins(TreePath path) {
        return origins(path, new HashSet<>());
    }

    /** Follows no variable or method that is in {@code seen}, and adds those that it follows. */
    public List<TreePath> origins(TreePath path, Set<Element> seen) {
        List<TreePath> found = new ArrayList<>();
        for (TreePath branch : branches(path).toList()) {
            Element named = element(branch);
            if (named == null || values(named).isEmpty() || branch.getLeaf() instanceof MemberReferenceTree
                    || (named.getKind() != ElementKind.LOCAL_VARIABLE && named.getKind() != ElementKind.METHOD)) {
                found.add(branch);
            } else if (seen.add(named)) {
                values(named).forEach(value -> found.addAll(origins(value, seen)));
            }
        }
        return found;
    }

    @Nullable
    public Element element(TreePath path) {
        return trees.getElement(path);
    }

    /** The type of an expression, which is empty where the source has errors. */
    public Optional<TypeMirror> type(TreePath path) {
        return Optional.ofNullable(trees.getTypeMirror(path)).filter(type -> type.getKind() != TypeKind.ERROR);
    }

    /** What a call invokes, as {@code java.util.List.add} or {@code java.util.Date.<init>}; otherwise empty. */
    public String callee(TreePath path) {
        return (path.getLeaf() instanceof MethodInvocationTree || path.getLeaf() instanceof NewClassTree)
                && element(path) instanceof ExecutableElement method
                        ? Members.declaring(method).getQualifiedName() + "." + method.getSimpleName()
                        : "";
    }

    public static List<TreePath> arguments(TreePath path) {
        List<? extends ExpressionTree> arguments = switch (path.getLeaf()) {
            case MethodInvocationTree call -> call.getArguments();
            case NewClassTree creation -> creation.getArguments();
            default -> List.of();
        };
        return arguments.stream().map(argument -> new TreePath(path, argument)).toList();
    }

    /** What stands before the dot of a call or a field. */
    public static Optional<TreePath> receiver(TreePath path) {
        return switch (path.getLeaf()) {
            case MethodInvocationTree call -> receiver(new TreePath(path, call.getMethodSelect()));
            case MemberSelectTree select -> Optional.of(new TreePath(path, select.getExpression()));
            default -> Optional.empty();
        };
    }

    /** The name of the member that is selected from an expression, as {@code add} in {@code lines.add}, or empty. */
    public static String selected(TreePath path) {
        return switch (path.getParentPath().getLeaf()) {
            case MemberSelectTree select -> select.getIdentifier().toString();
            case MemberReferenceTree reference -> reference.getName().toString();
            default -> "";
        };
    }

    /** The innermost tree of some kinds around a path. */
    public static Optional<TreePath> around(TreePath path, Tree.Kind... kinds) {
        return Stream.iterate(path.getParentPath(), Objects::nonNull, TreePath::getParentPath)
                .filter(outer -> List.of(kinds).contains(outer.getLeaf().getKind()))
                .findFirst();
    }

    /** A tree and all inside it. */
    public static Stream<TreePath> inside(TreePath root) {
        Stream.Builder<TreePath> all = Stream.builder();
        walk(root, all);
        return all.build();
    }
}
