package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Warns of a migration that changes a parameter, which is a copy, and does not store the result. The engine's
 * {@code MigrationMethod} finds the warning by its first words, and then the start does not run that migration.
 */
public final class MigrationParameterCheck {

    /** The methods of the JDK that give a part of their receiver, or a view of it. */
    private static final Pattern PART = Pattern.compile("get\\w*|values|keySet|entrySet|(list)?[iI]terator|next"
            + "|previous|subList|reversed|stream|filter|sorted|limit|skip|peek|find\\w+|min|max|orElse\\w*"
            + "|computeIfAbsent");
    /** Changes by the JDK that {@link ValueChanges} does not know. */
    private static final Pattern CHANGE =
            Pattern.compile("java\\.util\\.(\\w*Iterator\\.(remove|set|add)|Map\\.Entry\\.setValue)");
    private static final Set<Tree.Kind> LOOPS = Set.of(Tree.Kind.FOR_LOOP, Tree.Kind.ENHANCED_FOR_LOOP,
            Tree.Kind.WHILE_LOOP, Tree.Kind.DO_WHILE_LOOP, Tree.Kind.LAMBDA_EXPRESSION);

    private final SourceIndex source;
    private final TreePath method;
    private final VariableElement parameter;
    /** The parameter, and the variables that may refer to it or to a part of it. */
    private final Set<Element> aliases = new LinkedHashSet<>();
    /** The changes in place. */
    private final List<TreePath> changes = new ArrayList<>();
    /** Whether a part of the parameter goes where it may be stored, with all that happens to it later. */
    private boolean handedOn;

    private MigrationParameterCheck(SourceIndex source, TreePath method, VariableElement parameter) {
        this.source = source;
        this.method = method;
        this.parameter = parameter;
        alias(parameter);
    }

    /** The check of all migrations in a top-level class. */
    public static Check<TreePath> ofAll(Mirrors mirrors, SourceIndex source, Findings findings) {
        return type -> SourceIndex.walk(type, path -> {
            if (path.getLeaf() instanceof MethodTree && source.element(path) instanceof ExecutableElement migration
                    && mirrors.has(migration, Names.MIGRATION)) {
                for (VariableElement parameter : migration.getParameters()) {
                    String name = parameter.getSimpleName().toString();
                    Optional<VariableElement> field = mirrors.variableFields(Members.declaring(migration))
                            .stream()
                            .filter(each -> each.getSimpleName().contentEquals(name)
                                    || mirrors.formerNames(each).contains(name))
                            .findFirst();
                    new MigrationParameterCheck(source, path, parameter).lostChange(field)
                            .ifPresent(change -> findings.refuse(change, parameter, Places.path(parameter)
                                    + " is changed, but a migration gets a copy, so the change is lost; "
                                    + field.map(found -> "assign the result to this." + found.getSimpleName())
                                            .orElse("assign the result to a field, or return it in a record")));
                }
            }
        });
    }

    /** The place of a change that nothing stores. It lies in the method, so that a waiver there covers it. */
    private Optional<TreePath> lostChange(Optional<VariableElement> field) {
        List<TreePath> assignments = SourceIndex.inside(method)
                .filter(path -> path.getLeaf() instanceof IdentifierTree && parameter.equals(source.element(path))
                        && isWritten(path))
                .map(TreePath::getParentPath)
                .toList();
        Stream<TreePath> unread = Stream.concat(
                assignments.stream().filter(change -> isLast(change, Set.of(parameter))),
                changes.stream().filter(change -> !handedOn && isLast(change, aliases)));
        // With a field of the same name, reading the changed copy is no sign that the author knows it to be one.
        Stream<TreePath> unstored = field.filter(found -> !reaches(found))
                .stream()
                .flatMap(_ -> Stream.concat(assignments.stream(), changes.stream()));
        return Stream.concat(unread, unstored).findFirst().map(change -> isInside(change, method) ? change : method);
    }

    private void alias(Element variable) {
        if (aliases.add(variable)) {
            source.uses(variable).forEach(this::follow);
        }
    }

    /** Follows an expression that is the parameter or a part of it. */
    private void follow(TreePath part) {
        if (source.type(part)
                .filter(type -> type.getKind().isPrimitive() || type.getKind() == TypeKind.VOID
                        || type.toString().equals("java.lang.String"))
                .isPresent()) {
            return;
        }
        TreePath user = part.getParentPath();
        Optional<TreePath> change = new ValueChanges(source).change(part);
        change.ifPresent(changes::add);
        switch (user.getLeaf()) {
            case MemberSelectTree _ when source.element(user) instanceof ExecutableElement called ->
                followCall(user.getParentPath(), called);
            case MemberSelectTree _,ArrayAccessTree _ -> follow(user);
            case MemberReferenceTree _ -> {}
            case EnhancedForLoopTree loop -> declared(user, loop.getVariable()).ifPresent(this::alias);
            case VariableTree _ -> Optional.ofNullable(source.element(user)).ifPresent(this::alias);
            case AssignmentTree _ when SourceIndex.isAssigned(part) -> {}
            case MethodInvocationTree call when source.element(user) instanceof ExecutableElement called -> {
                handedOn |= change.isEmpty() && !isOwn(called);
                int position = call.getArguments().indexOf(part.getLeaf());
                if (position >= 0 && position < called.getParameters().size()) {
                    alias(called.getParameters().get(position));
                }
            }
            default -> {
                switch (user.getLeaf().getKind()) {
                    case PARENTHESIZED, TYPE_CAST, CONDITIONAL_EXPRESSION -> follow(user);
                    case EQUAL_TO, NOT_EQUAL_TO, EXPRESSION_STATEMENT -> {}
                    default -> handedOn = true;
                }
            }
        }
    }

    /** Follows a call on a part of the parameter. */
    private void followCall(TreePath call, ExecutableElement called) {
        TypeElement owner = Members.declaring(called);
        boolean ofJdk = owner.getQualifiedName().toString().startsWith("java.");
        if (CHANGE.matcher(source.callee(call)).matches() || mayChangeReceiver(called, isDiscarded(call))) {
            changes.add(call);
        } else if (!ofJdk || PART.matcher(called.getSimpleName()).matches()) {
            follow(call);
        }
        for (TreePath argument : ofJdk ? SourceIndex.arguments(call) : List.<TreePath>of()) {
            if (argument.getLeaf() instanceof LambdaExpressionTree lambda) {
                lambda.getParameters().forEach(each -> declared(argument, each).ifPresent(this::alias));
            } else if (argument.getLeaf() instanceof MemberReferenceTree reference
                    && source.element(argument) instanceof ExecutableElement target) {
                boolean onElement = source
                        .element(new TreePath(argument, reference.getQualifierExpression())) instanceof TypeElement
                        && !target.getModifiers().contains(Modifier.STATIC);
                if (onElement && mayChangeReceiver(target, called.getSimpleName().contentEquals("forEach"))) {
                    changes.add(call);
                } else if (!onElement) {
                    handedOn |= !isOwn(target);
                    target.getParameters().forEach(this::alias);
                }
            }
        }
    }

    /** A method of the user's class whose result nobody wants can only be called for a change. */
    private static boolean mayChangeReceiver(ExecutableElement called, boolean resultDiscarded) {
        TypeElement owner = Members.declaring(called);
        return owner.getKind() == ElementKind.CLASS && !owner.getQualifiedName().toString().startsWith("java.")
                && (resultDiscarded || called.getReturnType().getKind() == TypeKind.VOID);
    }

    /** Whether the source shows what a method does with its parameters. */
    private boolean isOwn(ExecutableElement called) {
        return called.getParameters().stream().anyMatch(each -> !source.uses(each).isEmpty());
    }

    private Optional<Element> declared(TreePath parent, VariableTree variable) {
        return Optional.ofNullable(source.element(new TreePath(parent, variable)));
    }

    private static boolean isWritten(TreePath variable) {
        Tree user = variable.getParentPath().getLeaf();
        return SourceIndex.isAssigned(variable) || user.getKind().name().endsWith("CREMENT")
                || (user instanceof CompoundAssignmentTree change && change.getVariable().equals(variable.getLeaf()));
    }

    private static boolean isDiscarded(TreePath expression) {
        return expression.getParentPath().getLeaf() instanceof ExpressionStatementTree;
    }

    /** Whether no variable of some is read after a change in the method, not even in the next round of a loop. */
    private boolean isLast(TreePath change, Set<Element> variables) {
        Tree user = change.getParentPath().getLeaf();
        if (!isInside(change, method) || !(isDiscarded(change) || user instanceof LambdaExpressionTree)) {
            return false;
        }
        boolean after = false;
        for (TreePath path : SourceIndex.inside(method).toList()) {
            after |= path.getLeaf().equals(change.getLeaf());
            if (path.getLeaf() instanceof IdentifierTree && variables.contains(source.element(path))
                    && !SourceIndex.isAssigned(path) && !isInside(path, change)
                    && (after || isRepeatedWith(path, change))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isRepeatedWith(TreePath use, TreePath change) {
        return outwards(change).anyMatch(loop -> LOOPS.contains(loop.getLeaf().getKind())
                && isInside(use, loop.getLeaf() instanceof EnhancedForLoopTree each
                        ? new TreePath(loop, each.getStatement())
                        : loop));
    }

    /** Whether something that is computed from the parameter is put into a field, or returned for later migrations. */
    private boolean reaches(VariableElement field) {
        Set<Element> derived = new LinkedHashSet<>(aliases);
        List<TreePath> open = new ArrayList<>(aliases.stream().flatMap(each -> source.uses(each).stream()).toList());
        while (!open.isEmpty()) {
            TreePath statement = outwards(open.removeLast()).filter(path -> path.getLeaf() instanceof StatementTree)
                    .findFirst()
                    .orElse(method);
            if (statement.getLeaf() instanceof ReturnTree && SourceIndex
                    .around(statement, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION)
                    .filter(function -> function.getLeaf().equals(method.getLeaf()))
                    .isPresent()) {
                return true;
            }
            for (TreePath path : SourceIndex.inside(statement).toList()) {
                Element target = source.element(path);
                boolean named = path.getLeaf() instanceof IdentifierTree || path.getLeaf() instanceof MemberSelectTree;
                if (target == null || !(path.getLeaf() instanceof VariableTree || named)) {
                    continue;
                }
                boolean receives = !named || isWritten(path) || new ValueChanges(source).change(path).isPresent();
                if (receives && target.equals(field)) {
                    return true;
                } else if (named && target instanceof ExecutableElement called && isOwn(called)) {
                    called.getParameters().stream().filter(derived::add).forEach(it -> open.addAll(source.uses(it)));
                } else if (receives && target.getKind() != ElementKind.FIELD && derived.add(target)) {
                    open.addAll(source.uses(target));
                }
            }
        }
        return false;
    }

    private static boolean isInside(TreePath path, TreePath outer) {
        return outwards(path).anyMatch(each -> each.getLeaf().equals(outer.getLeaf()));
    }

    private static Stream<TreePath> outwards(TreePath path) {
        return Stream.iterate(path, Objects::nonNull, TreePath::getParentPath);
    }
}
