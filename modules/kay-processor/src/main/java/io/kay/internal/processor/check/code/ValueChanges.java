package io.kay.internal.processor.check.code;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;

/** Finds the expressions that change a value in place. */
record ValueChanges(SourceIndex source) {

    private static final Pattern CHANGES_RECEIVER = Pattern.compile("java\\.util\\.\\w*(Collection|List|Set|Map)\\."
            + "((add|put|remove|retain|replace|compute)\\w*|set|merge|sort|clear)");
    private static final Pattern CHANGES_FIRST_ARGUMENT = Pattern
            .compile("java\\.util\\.(Collections|Arrays)\\.(sort|fill|reverse|shuffle|swap|rotate|addAll|setAll)");
    private static final Pattern SETTER = Pattern.compile("(set|add|remove|clear)([A-Z]\\w*)?");

    /** The change in the last use of a variable; empty if there is none, or if other code may still see the value. */
    Optional<TreePath> lastChange(Element variable) {
        List<TreePath> uses = source.uses(variable);
        if (uses.isEmpty() || uses.stream().anyMatch(this::mayKeep)) {
            return Optional.empty();
        }
        Tree last = uses.getLast().getLeaf();
        return uses.stream()
                .flatMap(use -> change(use).stream())
                .filter(change -> contains(change, last) && isResultUnused(change)
                        && !isReadInNextRound(variable, change))
                .findFirst();
    }

    private static boolean contains(TreePath whole, Tree part) {
        return SourceIndex.inside(whole).anyMatch(inner -> inner.getLeaf().equals(part));
    }

    /** Whoever uses the result, as of {@code remove(0)}, has another reason for a change. */
    private static boolean isResultUnused(TreePath change) {
        Tree user = change.getParentPath().getLeaf();
        return user instanceof ExpressionStatementTree || user instanceof LambdaExpressionTree
                || change.getLeaf() instanceof MemberReferenceTree;
    }

    /** A loop may use a variable as its scratch pad, and read in one round what it has written in the last. */
    private boolean isReadInNextRound(Element variable, TreePath change) {
        return Stream.iterate(change, Objects::nonNull, TreePath::getParentPath)
                .filter(loop -> loop.getLeaf().getKind().name().matches(".*_LOOP|LAMBDA_EXPRESSION"))
                .filter(loop -> SourceIndex.inside(loop)
                        .noneMatch(part -> part.getLeaf() instanceof VariableTree
                                && variable.equals(source.element(part))))
                .anyMatch(loop -> source.uses(variable)
                        .stream()
                        .anyMatch(use -> contains(loop, use.getLeaf()) && !contains(change, use.getLeaf())
                                && change(use).isEmpty() && !SourceIndex.selected(use).matches("length|size")));
    }

    private boolean mayKeep(TreePath use) {
        TreePath user = use.getParentPath();
        return switch (user.getLeaf().getKind()) {
            case MEMBER_SELECT, ARRAY_ACCESS -> {
                // A part that may change is as good as the whole.
                TreePath part = source.element(user) instanceof ExecutableElement ? user.getParentPath() : user;
                yield source.type(part).filter(ValueChanges::mayHaveParts).isPresent() && !SourceIndex.isAssigned(part)
                        && !(part.getParentPath().getLeaf() instanceof ExpressionStatementTree) && mayKeep(part);
            }
            case MEMBER_REFERENCE, ENHANCED_FOR_LOOP, EQUAL_TO, NOT_EQUAL_TO, PLUS -> false;
            default -> change(use).isEmpty() && !source.callee(user).matches("java\\.util\\..*\\.(\\w+All|copyOf)");
        };
    }

    private static boolean mayHaveParts(TypeMirror type) {
        return type.getKind() == TypeKind.ARRAY || (type instanceof DeclaredType declared
                && declared.asElement().getKind() != ElementKind.ENUM
                && !declared.asElement().toString().matches("java\\.(lang|math|time)\\..*|java\\.util\\.UUID"));
    }

    /** The expression that changes a value, or a part of it. */
    Optional<TreePath> change(TreePath value) {
        TreePath user = value.getParentPath();
        return switch (user.getLeaf()) {
            case ArrayAccessTree element when element.getExpression().equals(value.getLeaf()) -> changeOfPart(user);
            case MemberReferenceTree _ -> Optional.of(user).filter(this::namesChange);
            case MemberSelectTree _ when source.element(user) instanceof ExecutableElement method -> {
                if (namesChange(user)) {
                    yield Optional.of(user.getParentPath());
                }
                boolean getter = method.getSimpleName().toString().startsWith("get")
                        || Members.declaring(method).getKind() == ElementKind.RECORD;
                yield getter ? change(user.getParentPath()) : Optional.empty();
            }
            case MemberSelectTree _ -> changeOfPart(user);
            case MethodInvocationTree call -> {
                String callee = source.callee(user);
                int position = call.getArguments().indexOf(value.getLeaf());
                yield Optional.of(user)
                        .filter(_ -> callee.equals("java.lang.System.arraycopy") ? position == 2
                                : position == 0 && CHANGES_FIRST_ARGUMENT.matcher(callee).matches());
            }
            default -> Optional.empty();
        };
    }

    private Optional<TreePath> changeOfPart(TreePath part) {
        Tree user = part.getParentPath().getLeaf();
        return SourceIndex.isAssigned(part) || user.getKind().name().endsWith("CREMENT")
                || (user instanceof CompoundAssignmentTree compound && compound.getVariable().equals(part.getLeaf()))
                        ? Optional.of(part.getParentPath())
                        : change(part);
    }

    private boolean namesChange(TreePath select) {
        if (!(source.element(select) instanceof ExecutableElement method)) {
            return false;
        }
        TypeElement owner = Members.declaring(method);
        return CHANGES_RECEIVER.matcher(owner.getQualifiedName() + "." + method.getSimpleName()).matches()
                || (owner.getKind() == ElementKind.CLASS && method.getReturnType().getKind() == TypeKind.VOID
                        && SETTER.matcher(method.getSimpleName()).matches());
    }
}
