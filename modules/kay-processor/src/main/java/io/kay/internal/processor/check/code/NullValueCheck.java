package io.kay.internal.processor.check.code;

import java.util.Comparator;
import java.util.HashSet;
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
import javax.lang.model.util.Elements;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.NeverNull;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.read.PlainAccessors;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses a null, or a value that is marked as nullable, that goes into state or into an answer that takes none. A search
 * that may find nothing gets only advice, as the program may know better. This is no analysis of the flow: a value that
 * its method may have checked counts as present.
 */
public record NullValueCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, NeverNull neverNull,
        Findings findings) implements Check<TreePath> {

    /** The methods that return null if their collection lacks something. */
    private static final Pattern LOOK_UPS = Pattern.compile("java\\.util\\.[\\w.]*(Map\\.(get|remove|put|putIfAbsent)"
            + "|(Queue|Deque)\\.(peek|poll)\\w*)");
    /** The methods that may return their last argument. */
    private static final Pattern DEFAULTS =
            Pattern.compile("java\\.util\\.(Optional\\.orElse|[\\w.]*Map\\.getOrDefault)");

    /** @param isSearch whether the code would be right if what it seeks were always there */
    private record Cause(String text, boolean isSearch) {}

    @Override
    public void check(TreePath topLevel) {
        for (Element member : source.assigned()) {
            if (parts.isState(member) || (parts.isHandler(member) && !isNullableByItsField(member))) {
                source.values(member)
                        .stream()
                        // An initializer that is null counts as none.
                        .filter(value -> value.getLeaf().getKind() != Tree.Kind.NULL_LITERAL
                                || !(value.getParentPath().getLeaf() instanceof VariableTree))
                        .forEach(value -> check(value, member, member, new HashSet<>()));
            }
        }
    }

    private boolean isNullableByItsField(Element handler) {
        return handler instanceof ExecutableElement getter
                && new PlainAccessors(mirrors, Members.declaring(getter)).isOfNullable(getter);
    }

    /** Checks a value for a part of a field or answer: the member itself, or a component of its record. */
    private void check(TreePath value, Element member, Element part, Set<Element> seen) {
        cause(value, new HashSet<>()).filter(_ -> neverNull.holds(part))
                .ifPresent(cause -> report(value, member, part, cause));
        for (TreePath origin : source.origins(value, seen)) {
            // A constructor that the user has written may replace null.
            if (source.element(origin) instanceof ExecutableElement constructor
                    && mirrors.elements().isCanonicalConstructor(constructor) && !constructor.isVarArgs()
                    && mirrors.elements().getOrigin(constructor) == Elements.Origin.MANDATED) {
                TypeElement record = Members.declaring(constructor);
                List<TreePath> arguments = SourceIndex.arguments(origin);
                for (int i = 0; i < Math.min(arguments.size(), record.getRecordComponents().size()); i++) {
                    check(arguments.get(i), member, mirrors.field(record, record.getRecordComponents().get(i)), seen);
                }
            }
        }
    }

    private void report(TreePath value, Element member, Element part, Cause cause) {
        String text = Members.path(member) + effect(member, part) + " (" + cause.text + "); " + neverNull.wayOut(part);
        if (cause.isSearch) {
            findings.advise(value, member, text);
        } else {
            findings.refuse(value, member, text);
        }
    }

    private static String effect(Element member, Element part) {
        String inside = part.equals(member) ? "" : " in " + Members.path(part);
        return (member.getKind() == ElementKind.METHOD ? " can answer null" : " can be assigned null") + inside
                + ", which fails the call";
    }

    /** Says why an expression can be null; empty if that is not plain. */
    private Optional<Cause> cause(TreePath value, Set<Element> seen) {
        return source.branches(value)
                .flatMap(branch -> causeOfBranch(branch, seen).stream())
                .min(Comparator.comparing(Cause::isSearch));
    }

    private Optional<Cause> causeOfBranch(TreePath value, Set<Element> seen) {
        if (value.getLeaf().getKind() == Tree.Kind.NULL_LITERAL) {
            return Optional.of(new Cause("see line " + line(value), false));
        }
        Element named = source.element(value);
        String callee = source.callee(value);
        if (named == null || findings.isWaivedInSource(named)) {
            return Optional.empty();
        } else if (DEFAULTS.matcher(callee).matches() && !SourceIndex.arguments(value).isEmpty()) {
            return cause(SourceIndex.arguments(value).getLast(), seen);
        } else if (LOOK_UPS.matcher(callee).matches()) {
            // A constant table is usually complete.
            return SourceIndex.receiver(value)
                    .filter(map -> source.element(map) instanceof VariableElement variable
                            && !variable.getModifiers().contains(Modifier.FINAL) && !mayBeChecked(variable, map))
                    .map(map -> new Cause(map.getLeaf() + "." + named.getSimpleName() + " may find nothing", true));
        } else if (!seen.add(named)) {
            return Optional.empty();
        } else if (named.getKind() == ElementKind.LOCAL_VARIABLE) {
            List<TreePath> values = source.values(named);
            return !values.isEmpty() && source.uses(named).size() == 1
                    && values.stream().skip(1).allMatch(NullValueCheck::mayBeSkipped)
                            ? cause(values.getFirst(), seen)
                                    .map(first -> new Cause(first.text, first.isSearch || values.size() > 1))
                            : Optional.empty();
        } else if (mayBeChecked(named, value) || mayFollowFromState(value)) {
            return Optional.empty();
        } else if (neverNull.admitsNull(named)) {
            return Optional.of(new Cause(named.getSimpleName() + " may be null", false));
        }
        // A method that tests a parameter for null may return null only for such an argument.
        return named.getKind() != ElementKind.METHOD ? Optional.empty()
                : source.values(named)
                        .stream()
                        .filter(_ -> ((ExecutableElement) named).getParameters().stream().noneMatch(this::isTested))
                        .flatMap(result -> cause(result, seen).stream())
                        .map(cause -> new Cause(cause.text, cause.isSearch || source.values(named).size() > 1))
                        .findFirst();
    }

    private boolean isTested(Element parameter) {
        return source.uses(parameter)
                .stream()
                .anyMatch(use -> use.getParentPath().getLeaf() instanceof BinaryTree test
                        && test.getRightOperand().getKind() == Tree.Kind.NULL_LITERAL);
    }

    private long line(TreePath path) {
        CompilationUnitTree file = path.getCompilationUnit();
        return file.getLineMap()
                .getLineNumber(Objects.requireNonNull(mirrors.trees())
                        .getSourcePositions()
                        .getStartPosition(file, path.getLeaf()));
    }

    private static boolean mayBeSkipped(TreePath assigned) {
        return SourceIndex.around(assigned, Tree.Kind.IF, Tree.Kind.ENHANCED_FOR_LOOP)
                .filter(outer -> !(outer.getLeaf() instanceof IfTree choice) || choice.getElseStatement() == null)
                .isPresent();
    }

    /** Whether a method names something before a use of it, or calls a method of this source that does. */
    private boolean mayBeChecked(Element named, TreePath use) {
        Set<Element> involved = new HashSet<>(Set.of(named));
        Stream.concat(source.uses(named).stream(), source.values(named).stream())
                .flatMap(other -> SourceIndex.around(other, Tree.Kind.METHOD).map(source::element).stream())
                .forEach(involved::add);
        return before(use)
                .filter(path -> path.getLeaf() instanceof IdentifierTree || path.getLeaf() instanceof MemberSelectTree)
                .anyMatch(path -> involved.contains(source.element(path)));
    }

    /** One field often implies another, as in {@code if (status == PAID) return paidAt}. */
    private boolean mayFollowFromState(TreePath use) {
        return source.element(use) instanceof VariableElement field && parts.isState(field)
                && before(use).anyMatch(path -> switch (path.getLeaf().getKind()) {
                    case IF, SWITCH, SWITCH_EXPRESSION, CONDITIONAL_EXPRESSION -> true;
                    case IDENTIFIER -> source.element(path) instanceof ExecutableElement guard
                            && guard.getReturnType().getKind() == TypeKind.VOID;
                    default -> false;
                });
    }

    private static Stream<TreePath> before(TreePath use) {
        return SourceIndex.around(use, Tree.Kind.METHOD)
                .stream()
                .flatMap(SourceIndex::inside)
                .takeWhile(path -> !path.getLeaf().equals(use.getLeaf()));
    }
}
