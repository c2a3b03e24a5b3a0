package io.kay.internal.processor.check.code;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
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
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/**
 * Finds objects of a handler call that escape from it: a function that runs later uses them, or they are stored where
 * they outlive the call. The scanner follows a function through local variables and wrappers of the JDK. It does not
 * follow it through methods of users; those escapes are refused at run time.
 */
public final class EscapeScanner extends CodeScanner {

    private static final Set<String> STORING_METHODS = Set.of("add", "addFirst", "addLast", "offer", "offerFirst",
            "offerLast",
            "push", "put", "putFirst", "putLast", "putIfAbsent", "replace", "set", "getAndSet", "lazySet", "setPlain",
            "setRelease", "compareAndSet");
    private static final Set<String> CONTAINER_PACKAGES =
            Set.of("java.util", "java.util.concurrent", "java.util.concurrent.atomic");
    private static final int SNIPPET_LENGTH = 60;

    private final Trees trees;
    private final HandlerScopedTypes scopedTypes;
    private final AsynchronousCalls asynchronousCalls;
    private final BiConsumer<TreePath, String> diagnostics;
    /** The initializer of each local variable. */
    private final Map<Element, TreePath> initializers = new HashMap<>();
    private final Map<Element, TreePath> localClasses = new HashMap<>();
    private final Set<Tree> visited = new HashSet<>();

    public EscapeScanner(Trees trees, HandlerScopedTypes scopedTypes, AsynchronousCalls asynchronousCalls,
            BiConsumer<TreePath, String> diagnostics) {
        this.trees = trees;
        this.scopedTypes = scopedTypes;
        this.asynchronousCalls = asynchronousCalls;
        this.diagnostics = diagnostics;
    }

    private TreePath child(Tree tree) {
        return new TreePath(getCurrentPath(), tree);
    }

    @Override
    public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
        Element element = trees.getElement(getCurrentPath());
        if (element != null && element.getKind() == ElementKind.LOCAL_VARIABLE && variable.getInitializer() != null) {
            initializers.put(element, child(variable.getInitializer()));
        }
        return super.visitVariable(variable, null);
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
        Element element = trees.getElement(getCurrentPath());
        if (element != null) {
            localClasses.put(element, getCurrentPath());
        }
        return super.visitClass(type, null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            checkArguments(method, call.getArguments());
            if (isContainer(method) && !isLocal(call.getMethodSelect())) {
                call.getArguments()
                        .forEach(argument -> checkStored(child(argument), call.getMethodSelect().toString()));
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement constructor) {
            checkArguments(constructor, creation.getArguments());
            if (creation.getClassBody() != null && constructor.getEnclosingElement() instanceof TypeElement type
                    && asynchronousCalls.runsItself(type)) {
                checkBody(child(creation.getClassBody()), creation.getIdentifier().toString());
            }
        }
        return super.visitNewClass(creation, null);
    }

    @Override
    public @Nullable Void visitAssignment(AssignmentTree assignment, @Nullable Void unused) {
        Element target = trees.getElement(child(assignment.getVariable()));
        if (target != null && target.getKind() == ElementKind.FIELD
                && target.getModifiers().contains(Modifier.STATIC)) {
            checkStored(child(assignment.getExpression()), assignment.getVariable().toString());
        }
        return super.visitAssignment(assignment, null);
    }

    private void checkArguments(ExecutableElement method, List<? extends ExpressionTree> arguments) {
        Optional<String> callee = asynchronousCalls.describe(method);
        if (callee.isPresent()) {
            arguments.forEach(argument -> checkFunction(child(argument), callee.get()));
        }
    }

    // Functions that run later

    private void checkFunction(TreePath path, String callee) {
        Tree tree = path.getLeaf();
        if (!visited.add(tree)) {
            return;
        }
        switch (tree) {
            case ParenthesizedTree inner -> checkFunction(new TreePath(path, inner.getExpression()), callee);
            case TypeCastTree cast -> checkFunction(new TreePath(path, cast.getExpression()), callee);
            case ConditionalExpressionTree choice -> {
                checkFunction(new TreePath(path, choice.getTrueExpression()), callee);
                checkFunction(new TreePath(path, choice.getFalseExpression()), callee);
            }
            case LambdaExpressionTree _ -> checkBody(path, callee);
            case MemberReferenceTree reference ->
                checkCaptured(new TreePath(path, reference.getQualifierExpression()), callee);
            case IdentifierTree _ -> {
                TreePath value = initializers.get(trees.getElement(path));
                if (value != null) {
                    checkFunction(value, callee);
                }
            }
            case NewClassTree creation -> checkCreation(path, creation, callee);
            case MethodInvocationTree call -> checkWrapped(path, call, callee);
            default -> {
                // no function that can be seen from here
            }
        }
    }

    private void checkCreation(TreePath path, NewClassTree creation, String callee) {
        creation.getArguments().forEach(argument -> checkCaptured(new TreePath(path, argument), callee));
        if (creation.getClassBody() != null) {
            checkBody(new TreePath(path, creation.getClassBody()), callee);
        } else if (trees.getElement(path) instanceof ExecutableElement constructor) {
            TypeElement type = (TypeElement) Objects.requireNonNull(constructor.getEnclosingElement());
            TreePath body = localClasses.get(type);
            if (body != null && !type.getModifiers().contains(Modifier.STATIC)) {
                checkBody(body, callee);
            }
        }
    }

    private void checkWrapped(TreePath path, MethodInvocationTree call, String callee) {
        if (trees.getElement(path) instanceof ExecutableElement method && asynchronousCalls.wraps(method)) {
            call.getArguments().forEach(argument -> checkFunction(new TreePath(path, argument), callee));
            if (call.getMethodSelect() instanceof MemberSelectTree select) {
                checkFunction(new TreePath(new TreePath(path, select), select.getExpression()), callee);
            }
        }
    }

    /** Checks a value that a function captures. */
    private void checkCaptured(TreePath value, String callee) {
        Element element = trees.getElement(value);
        boolean isType = element != null && (element.getKind().isClass() || element.getKind().isInterface());
        if (!isType && scopedTypes.contains(trees.getTypeMirror(value))) {
            report(value, callee);
        }
    }

    private void checkBody(TreePath code, String callee) {
        boolean mayReadFinalFields = !AsynchronousCalls.runsInTurns(callee);
        new CaptureScanner(trees, scopedTypes, code, mayReadFinalFields, use -> report(use, callee)).scan(code, null);
    }

    private void report(TreePath use, String callee) {
        diagnostics.accept(use, place(use) + displayed(use) + " is used by code that " + callee
                + " runs after the handler has returned; actors, their lists and World cannot be kept: copy the value"
                + " into a local variable first");
    }

    // Containers

    private boolean isContainer(ExecutableElement method) {
        return STORING_METHODS.contains(method.getSimpleName().toString())
                && Objects.requireNonNull(method.getEnclosingElement())
                        .getEnclosingElement() instanceof PackageElement from
                && CONTAINER_PACKAGES.contains(from.getQualifiedName().toString());
    }

    private boolean isLocal(ExpressionTree method) {
        if (!(method instanceof MemberSelectTree select)) {
            return true;
        }
        Element element = trees.getElement(new TreePath(child(select), select.getExpression()));
        return element != null && element.getKind() == ElementKind.LOCAL_VARIABLE;
    }

    private void checkStored(TreePath value, String where) {
        if (scopedTypes.contains(trees.getTypeMirror(value)) && trees.getElement(value) != null) {
            diagnostics.accept(value,
                    place(value) + snippet(value.getLeaf()) + " is stored in " + where + "; actors,"
                            + " their lists and World cannot be kept: store the id or a copy");
        }
    }

    // Texts

    private String displayed(TreePath use) {
        Element element = trees.getElement(use);
        boolean isName = use.getLeaf() instanceof IdentifierTree && element != null
                && element.getKind() == ElementKind.METHOD;
        return snippet(use.getLeaf()) + (isName ? "()" : "");
    }

    private static String snippet(Tree tree) {
        String text = tree.toString().lines().findFirst().orElse("");
        return text.length() <= SNIPPET_LENGTH ? text : text.substring(0, SNIPPET_LENGTH) + "…";
    }

    /** The class and the method, as at the start of all errors. */
    private static String place(TreePath where) {
        String method = "";
        for (Tree tree : where) {
            if (tree instanceof MethodTree found) {
                method = "." + found.getName();
            } else if (tree instanceof ClassTree type && !type.getSimpleName().isEmpty()) {
                return type.getSimpleName() + method + ": ";
            }
        }
        return "";
    }
}
