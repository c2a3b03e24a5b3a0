package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/** Follows a mutable object back to the variable or the field of the state that has it. In doubt it finds nothing. */
record ObjectOrigins(Mirrors mirrors, SourceIndex source, ActorParts parts) {

    /** The methods whose result is a part of their receiver, or has such parts. */
    private static final Pattern SELECTS = Pattern.compile("java\\.(util|lang)\\.[\\w.]+\\.(get|getFirst|getLast"
            + "|getOrDefault|getValue|computeIfAbsent|values|entrySet|iterator|next|subList|reversed|stream|filter"
            + "|sorted|limit|skip|findFirst|findAny|min|max|toList|orElse|orElseThrow)");
    private static final Pattern WRAPS =
            Pattern.compile("java\\.util\\.((List|Set|Map|Optional)\\.of(Nullable)?|Arrays\\.asList)");
    private static final Pattern COPIES = Pattern.compile("java\\.util\\.\\w*(List|Set|Map)\\.(<init>|copyOf)");

    /**
     * The expressions for the mutable objects that a value is or holds.
     *
     * @param field the one that gets the value
     * @param isCopied whether only the elements of the value are stored
     */
    List<TreePath> objects(TreePath value, Element field, boolean isCopied) {
        List<TreePath> found = new ArrayList<>();
        for (TreePath branch : value.getLeaf() instanceof AssignmentTree chained
                ? List.of(new TreePath(value, chained.getVariable()))
                : source.branches(value).toList()) {
            boolean copies = COPIES.matcher(source.callee(branch)).matches();
            if (copies || WRAPS.matcher(source.callee(branch)).matches() || onlyAssigns(source.element(branch))) {
                SourceIndex.arguments(branch).forEach(argument -> found.addAll(objects(argument, field, copies)));
            } else if (source.type(branch).filter(type -> isShareable(type, field, isCopied)).isPresent()) {
                found.add(branch);
            }
        }
        return found;
    }

    /** A constructor that somebody wrote may make a copy. */
    private boolean onlyAssigns(@Nullable Element called) {
        return called instanceof ExecutableElement made && mirrors.elements().isCanonicalConstructor(made)
                && mirrors.elements().getOrigin(made) == Elements.Origin.MANDATED;
    }

    boolean isShareable(TreePath value, Element field) {
        return source.type(value).filter(type -> isShareable(type, field, false)).isPresent();
    }

    /** Dates and bytes can change too, but programs share them as if they could not. */
    private boolean isShareable(TypeMirror type, Element field, boolean isCopied) {
        if (type instanceof ArrayType array) {
            return array.getComponentType().getKind() != TypeKind.BYTE;
        } else if (type.getKind() != TypeKind.DECLARED) {
            return false;
        }
        MutableTypes mutable = new MutableTypes(mirrors, Members.declaring(field));
        TypeElement element = mirrors.element(type);
        return !element.getQualifiedName().toString().startsWith("java.") ? mutable.isMutable(type)
                : (!isCopied && mutable.isCollection(type) && mutable.isMutable(type)) || ((DeclaredType) type)
                        .getTypeArguments()
                        .stream()
                        .anyMatch(argument -> isShareable(argument, field, false));
    }

    /** The local variable or parameter that an expression names, if that has one value all its life. */
    Optional<Element> variable(TreePath object) {
        return Optional.ofNullable(object.getLeaf() instanceof IdentifierTree ? source.element(object) : null)
                .filter(it -> it.getKind() != ElementKind.FIELD
                        && source.values(it).size() <= (it.getKind() == ElementKind.PARAMETER ? 0 : 1));
    }

    /** The field of the state that an assignment changes. */
    Optional<Element> fieldOfTarget(TreePath target) {
        return target.getLeaf() instanceof IdentifierTree
                ? Optional.ofNullable(source.element(target)).filter(parts::isState)
                : field(target);
    }

    /** The field of the state that holds an object. */
    Optional<Element> field(TreePath object) {
        return reads(object).stream().findFirst().map(source::element);
    }

    /** Where the fields of the state are named that may hold an object. */
    List<TreePath> reads(TreePath object) {
        return reads(object, new HashSet<>()).toList();
    }

    private Stream<TreePath> reads(TreePath object, Set<Element> seen) {
        List<TreePath> found = new ArrayList<>();
        for (TreePath branch : source.branches(object).toList()) {
            Element named = source.element(branch);
            if (named != null && parts.isState(named)) {
                found.add(branch);
            } else if (named != null && isOwn(named) && !source.values(named).isEmpty()) {
                if (seen.add(named)) {
                    source.values(named).forEach(value -> reads(value, seen).forEach(found::add));
                }
            } else {
                whole(branch, seen).ifPresent(whole -> reads(whole, seen).forEach(found::add));
            }
        }
        return found.stream();
    }

    private boolean isOwn(Element named) {
        return named.getKind() == ElementKind.LOCAL_VARIABLE
                || (named.getKind() == ElementKind.METHOD && parts.contains(named.getEnclosingElement()));
    }

    /** Whether a method has the name of a field, and is not seen to return anything else. */
    private boolean isGetter(@Nullable Element method) {
        return method instanceof ExecutableElement getter && getter.getParameters().isEmpty()
                && ElementFilter.fieldsIn(Members.declaring(getter).getEnclosedElements())
                        .stream()
                        .anyMatch(field -> getter.getSimpleName()
                                .toString()
                                .replaceFirst("^get", "")
                                .equalsIgnoreCase(field.getSimpleName().toString())
                                && source.values(getter).stream().allMatch(it -> field.equals(source.element(it))));
    }

    /** The expression of whose value an object is a part. */
    private Optional<TreePath> whole(TreePath part, Set<Element> seen) {
        Element named = source.element(part);
        return switch (part.getLeaf()) {
            case ArrayAccessTree element -> Optional.of(new TreePath(part, element.getExpression()));
            case MemberSelectTree _ -> SourceIndex.receiver(part);
            case MethodInvocationTree _ when SELECTS.matcher(source.callee(part)).matches() || isGetter(named) ->
                SourceIndex.receiver(part);
            case IdentifierTree _ when named != null && seen.add(named) -> loopedOver(part, named);
            default -> Optional.empty();
        };
    }

    /** What gives a variable its values, if that belongs to a loop, or to the lambda of a {@code forEach}. */
    private Optional<TreePath> loopedOver(TreePath use, Element variable) {
        for (TreePath outer = use; outer != null; outer = outer.getParentPath()) {
            if (outer.getLeaf() instanceof EnhancedForLoopTree loop && declares(outer, loop.getVariable(), variable)) {
                return Optional.of(new TreePath(outer, loop.getExpression()));
            } else if (outer.getLeaf() instanceof LambdaExpressionTree lambda && !lambda.getParameters().isEmpty()
                    && declares(outer, lambda.getParameters().getLast(), variable)
                    && source.callee(outer.getParentPath()).matches("java\\..*\\.(forEach|ifPresent)")) {
                return SourceIndex.receiver(outer.getParentPath());
            }
        }
        return Optional.empty();
    }

    private boolean declares(TreePath parent, Tree declaration, Element variable) {
        return variable.equals(source.element(new TreePath(parent, declaration)));
    }
}
