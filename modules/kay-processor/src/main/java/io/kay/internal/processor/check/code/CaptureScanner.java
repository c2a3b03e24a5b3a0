package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/** Finds in the body of a function or class each use of an actor, list or World of the handler around it. */
final class CaptureScanner extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final Trees trees;
    private final HandlerScopedTypes scopedTypes;
    private final TreePath code;
    private final boolean mayReadFinalFields;
    private final Consumer<TreePath> captures;
    private final Set<Element> declaredInside = new HashSet<>();

    /**
     * The code that runs later.
     *
     * @param mayReadFinalFields whether reading a final field of the actor counts as no use
     * @param captures gets each use
     */
    CaptureScanner(Trees trees, HandlerScopedTypes scopedTypes, TreePath code, boolean mayReadFinalFields,
            Consumer<TreePath> captures) {
        this.trees = trees;
        this.scopedTypes = scopedTypes;
        this.code = code;
        this.mayReadFinalFields = mayReadFinalFields;
        this.captures = captures;
    }

    @Override
    public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
        Element element = trees.getElement(getCurrentPath());
        if (element != null) {
            declaredInside.add(element);
        }
        return super.visitVariable(variable, null);
    }

    @Override
    public @Nullable Void visitIdentifier(IdentifierTree identifier, @Nullable Void unused) {
        Element element = trees.getElement(getCurrentPath());
        if (element != null && uses(identifier, element)) {
            captures.accept(getCurrentPath());
        }
        return super.visitIdentifier(identifier, null);
    }

    private boolean uses(IdentifierTree identifier, Element element) {
        if (identifier.getName().contentEquals("this") || identifier.getName().contentEquals("super")) {
            TypeElement around = classAround(null);
            return around != null && scopedTypes.isActor(around);
        }
        if (isReadableField(element)) {
            return false;
        }
        return switch (element.getKind()) {
            case LOCAL_VARIABLE, PARAMETER, BINDING_VARIABLE, RESOURCE_VARIABLE ->
                !declaredInside.contains(element) && scopedTypes.contains(element.asType());
            case FIELD, METHOD -> {
                TypeElement around = element.getModifiers().contains(Modifier.STATIC) ? null
                        : classAround(element.getEnclosingElement());
                yield around != null && scopedTypes.isActor(around);
            }
            default -> false;
        };
    }

    /** A final field is no state of an instance: its value is the same whichever row the actor object is at. */
    private boolean isReadableField(@Nullable Element element) {
        return mayReadFinalFields && element != null && element.getKind() == ElementKind.FIELD
                && element.getModifiers().contains(Modifier.FINAL) && !scopedTypes.contains(element.asType());
    }

    /** Whether an expression is {@code this} or {@code Car.this}. */
    private static boolean isThis(Tree tree) {
        return (tree instanceof IdentifierTree identifier && identifier.getName().contentEquals("this"))
                || (tree instanceof MemberSelectTree select && select.getIdentifier().contentEquals("this"));
    }

    @Override
    public @Nullable Void visitMemberSelect(MemberSelectTree select, @Nullable Void unused) {
        if (isThis(select.getExpression()) && isReadableField(trees.getElement(getCurrentPath()))) {
            return null;
        }
        if (select.getIdentifier().contentEquals("this")) {
            Element type = trees.getElement(new TreePath(getCurrentPath(), select.getExpression()));
            if (type instanceof TypeElement named && scopedTypes.isActor(named)) {
                captures.accept(getCurrentPath());
            }
            return null;
        }
        return super.visitMemberSelect(select, null);
    }

    /**
     * The class outside the code that {@code this} refers to: the innermost one that inherits from {@code owner}, or
     * just the innermost one if that is null. Null if it is a class inside the code.
     */
    private @Nullable TypeElement classAround(@Nullable Element owner) {
        boolean inside = true;
        for (TreePath path = getCurrentPath(); path != null; path = path.getParentPath()) {
            Tree tree = path.getLeaf();
            if (tree instanceof ClassTree && trees.getElement(path) instanceof TypeElement type
                    && (owner == null || inherits(type, owner))) {
                return inside ? null : type;
            }
            inside &= tree != code.getLeaf();
        }
        return null;
    }

    private boolean inherits(TypeElement type, Element owner) {
        return scopedTypes.hierarchy(type).stream().anyMatch(owner::equals);
    }
}
