package io.kay.internal.processor.check.code;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses a collection that goes into state although its class matters. kay stores only the elements: the next call
 * sees a map that is sorted by its keys, or a list or set in the order of insertion.
 */
public record CollectionClassCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings)
        implements Check<TreePath> {

    /** The methods whose results do not show the order of their collection. */
    private static final Pattern UNORDERED = Pattern.compile(
            "(get|put|add|remove|retain|contains|compute|replace)\\w*|merge|size|isEmpty|clear|equals|hashCode");
    /** The methods whose result behaves as one of their arguments does. */
    private static final Pattern WRAPPERS = Pattern.compile("java\\.util\\.(Collections\\.(synchronized|unmodifiable"
            + "|checked|new)\\w+|stream\\.(Stream\\.collect|Collectors\\.(toCollection|toMap|groupingBy)))");
    /** What follows a collection in an expression whose result does not show its order. */
    private static final Pattern IN_ANY_ORDER = Pattern.compile("(keySet |values |entrySet )?((contains|remove|retain)"
            + "\\w*|size|isEmpty|clear|stream ((filter|map\\w*|flatMap\\w*|boxed|distinct) )*"
            + "(\\w+Match|count|sum|average|min|max|sorted)) .*");
    /** The calls that copy their argument into an order of their own. */
    private static final Pattern REORDERS = Pattern.compile("java\\.util\\.((Hash|Tree|Enum)(Set|Map)\\.<init>"
            + "|(Set|Map|EnumSet)\\.copyOf|Collections\\.(min|max|disjoint)|\\w+\\.(contains|remove|retain)All)");
    private static final String SORT = "sort where you read it, as by `stream().sorted()`";

    /** What a collection would lose, and how to do without. */
    private record Loss(String what, String wayOut) {}

    @Override
    public void check(TreePath topLevel) {
        Stream.concat(source.assigned().stream(), source.used().stream())
                .distinct()
                .filter(field -> parts.isState(field)
                        || (parts.holder(field).isPresent() && !findings.isWaivedInSource(field)))
                .forEach(field -> {
                    boolean view = parts.isState(field) && parts.isView(field);
                    source.values(field).forEach(value -> check(field, value, view, new HashSet<>()));
                    elements(field).forEach(value -> check(field, value, false, new HashSet<>()));
                });
    }

    /** What is put into a collection, which may be a collection again. */
    private Stream<TreePath> elements(Element field) {
        return source.uses(field)
                .stream()
                .filter(use -> parts.isView(field) && use.getParentPath().getLeaf() instanceof MemberSelectTree
                        && SourceIndex.selected(use).matches("add|set|put|putIfAbsent|computeIfAbsent"))
                .flatMap(use -> SourceIndex.arguments(use.getParentPath().getParentPath()).stream());
    }

    /** Checks what becomes a view if {@code view} is true, and otherwise what is stored inside a value. */
    private void check(Element field, TreePath value, boolean view, Set<Element> seen) {
        Element user = parts.holder(field).orElse(field);
        for (TreePath origin : source.origins(value, seen)) {
            Element named = source.element(origin);
            if (origin.getLeaf() instanceof LambdaExpressionTree lambda) {
                source.results(lambda).forEach(result -> check(field, result, view, seen));
            } else if (WRAPPERS.matcher(source.callee(origin)).matches()) {
                SourceIndex.arguments(origin).forEach(argument -> check(field, argument, view, seen));
            } else if (named instanceof ExecutableElement made && mirrors.elements().isCanonicalConstructor(made)) {
                SourceIndex.arguments(origin).forEach(argument -> check(field, argument, false, seen));
            } else {
                Optional<TypeMirror> type = named != null && named.getKind() == ElementKind.CONSTRUCTOR
                        ? Optional.of(Members.declaring(named).asType())
                        : source.type(origin);
                type.filter(each -> is(each, Collection.class) || is(each, Map.class))
                        .filter(each -> view || !new StateValues(mirrors, user).isConverted(each))
                        .flatMap(each -> ofClass(each, origin).or(() -> view ? ofView(each, field) : ofOrder(each)))
                        .ifPresent(loss -> findings.refuse(value, user, Members.path(field)
                                + ": kay stores only the elements, and drops " + loss.what + "; " + loss.wayOut));
            }
        }
    }

    /** What is lost however the collection is used. */
    private Optional<Loss> ofClass(TypeMirror type, TreePath origin) {
        TypeElement element = mirrors.element(type);
        List<TreePath> arguments = SourceIndex.arguments(origin);
        String name = name(type);
        if (hasOwnMethods(element)) {
            return loss("the methods of " + (element.getSimpleName().isEmpty() ? "this subclass of " : "") + name,
                    "do their work in the handlers that change the field");
        } else if (is(type, IdentityHashMap.class)) {
            return loss("the comparison by identity of IdentityHashMap", "use keys that differ by equals");
        } else if (is(type, WeakHashMap.class)) {
            return loss("the weak keys of WeakHashMap", "remove entries yourself, as by an Alarm");
        } else if (arguments.stream().anyMatch(this::isComparator)
                || source.callee(origin).matches("java\\.util\\..*(Map|Set)\\.(descending\\w+|reversed)")) {
            return loss("the comparator of this " + name, SORT + ", or normalize the keys, as by toLowerCase");
        } else if (is(type, LinkedHashMap.class) && arguments.size() == 3
                && !arguments.getLast().getLeaf().toString().equals("false")) {
            return loss("the access order of LinkedHashMap", "keep the keys in a List, and move each that is used");
        } else if (name.contains("Blocking") && !name.startsWith("Priority") && !arguments.isEmpty()) {
            return loss("the capacity of " + name, "use a List with @MaxLength");
        }
        return Optional.empty();
    }

    /** What is lost by a field, if its class uses it so that this shows. */
    private Optional<Loss> ofView(TypeMirror type, Element field) {
        if (is(type, Set.class) && mirrors.is(field.asType(), ClassName.get(Collection.class))) {
            return loss("the rule of " + name(type) + " against duplicates", "declare the field as a Set");
        } else if (name(type).matches("(Concurrent|CopyOnWrite).*|KeySetView") && isChangedInOwnLoop(field)) {
            return loss("the iterators of " + name(type) + ", which allow changes", "loop over a copy");
        } else if (field.getModifiers().contains(Modifier.PRIVATE)
                && source.uses(field).stream().noneMatch(this::showsOrder)) {
            return Optional.empty();
        } else if (is(type, LinkedHashMap.class)) {
            return loss("the insertion order of LinkedHashMap, as a stored map is sorted by its keys",
                    "use a List of records, or write `new TreeMap<>()` if that order will do");
        }
        // A set that is only assigned keeps the order in which it came.
        return is(type, Map.class) || !mayGrow(field) ? Optional.empty() : ofOrder(type);
    }

    private Optional<Loss> ofOrder(TypeMirror type) {
        return Stream.of(SortedSet.class, SortedMap.class, EnumSet.class, EnumMap.class, PriorityQueue.class)
                .anyMatch(sorted -> is(type, sorted))
                        ? loss("the order of " + name(type) + ", as new elements go to the end",
                                "write `new Linked" + (is(type, Map.class) ? "HashMap"
                                        : is(type, Set.class) ? "HashSet"
                                                : "List")
                                        + "<>()`, and " + SORT)
                        : Optional.empty();
    }

    private boolean mayGrow(Element field) {
        return !field.getModifiers().contains(Modifier.PRIVATE) || source.uses(field).stream().anyMatch(use -> {
            String callee = source.callee(use.getParentPath());
            return switch (use.getParentPath().getLeaf().getKind()) {
                case MEMBER_SELECT, MEMBER_REFERENCE -> SourceIndex.selected(use).startsWith("add");
                case METHOD_INVOCATION, NEW_CLASS ->
                    !callee.startsWith("java.") || callee.equals("java.util.Collections.addAll");
                case RETURN -> SourceIndex.around(use, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION)
                        .filter(method -> parts.isHandler(source.element(method))
                                && source.uses(source.element(method)).isEmpty())
                        .isEmpty();
                case PLUS, ENHANCED_FOR_LOOP -> false;
                default -> true;
            };
        });
    }

    private boolean showsOrder(TreePath use) {
        StringBuilder calls = new StringBuilder();
        for (TreePath at = use; at.getParentPath().getLeaf() instanceof MemberSelectTree;
                at = at.getParentPath().getParentPath()) {
            calls.append(SourceIndex.selected(at)).append(' ');
        }
        return !UNORDERED.matcher(SourceIndex.selected(use)).matches() && !IN_ANY_ORDER.matcher(calls).matches()
                && !REORDERS.matcher(source.callee(use.getParentPath())).matches()
                && !(use.getParentPath().getLeaf() instanceof BinaryTree test && test.getKind() != Tree.Kind.PLUS);
    }

    private boolean isChangedInOwnLoop(Element field) {
        return source.uses(field)
                .stream()
                .filter(use -> SourceIndex.selected(use).matches("(add|remove)\\w*|clear"))
                .flatMap(use -> SourceIndex.around(use, Tree.Kind.ENHANCED_FOR_LOOP).stream())
                .map(loop -> ((EnhancedForLoopTree) loop.getLeaf()).getExpression().toString())
                .anyMatch(walked -> walked.replaceAll("^this\\.|\\.(keySet|values|entrySet)\\(\\)$", "")
                        .contentEquals(field.getSimpleName()));
    }

    /** An immutable collection of a library has methods too, but these only refuse changes. */
    private boolean hasOwnMethods(TypeElement type) {
        return !type.getSimpleName().toString().startsWith("Immutable") && mirrors.hierarchy(type)
                .stream()
                .anyMatch(each -> each.getKind().isClass() && !each.getQualifiedName().toString().startsWith("java.")
                        && !ElementFilter.methodsIn(each.getEnclosedElements()).isEmpty());
    }

    private boolean isComparator(TreePath argument) {
        return argument.getParentPath().getLeaf() instanceof NewClassTree
                && source.type(argument).filter(type -> is(type, Comparator.class)).isPresent()
                && !source.callee(argument).equals("java.util.Comparator.naturalOrder");
    }

    private String name(TypeMirror type) {
        TypeElement element = mirrors.element(type);
        return element.getSimpleName().isEmpty() ? name(element.getSuperclass()) : element.getSimpleName().toString();
    }

    private boolean is(TypeMirror type, Class<?> supertype) {
        return type.getKind() == TypeKind.DECLARED && mirrors.as(type, ClassName.get(supertype)).isPresent();
    }

    private static Optional<Loss> loss(String what, String wayOut) {
        return Optional.of(new Loss(what, wayOut));
    }
}
