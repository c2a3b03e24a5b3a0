package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses a method that puts one mutable object into two places of the state. kay stores a copy in each, so from the
 * next call on, a change in one place is missing in the other. A move from one place to another is right, and
 * so is an object that the class only ever replaces.
 */
public final class SharedObjectCheck implements Check<TreePath> {

    private static final Pattern INSERTS =
            Pattern.compile("java\\.util\\.\\w+\\.(add|addFirst|addLast|set|put|putIfAbsent|addAll|putAll)");
    private static final Pattern SETTER = Pattern.compile("(?!java\\.).*\\.set[A-Z]\\w*");
    private static final Pattern REMOVES =
            Pattern.compile("java\\.util\\.\\w+\\.(remove\\w*|retainAll|clear|set|put|replace\\w*)");
    private static final Set<Tree.Kind> JUMPS =
            Set.of(Tree.Kind.RETURN, Tree.Kind.THROW, Tree.Kind.BREAK, Tree.Kind.CONTINUE, Tree.Kind.YIELD);

    private final Mirrors mirrors;
    private final SourceIndex source;
    private final ActorParts parts;
    private final Findings findings;
    private final ObjectOrigins origins;
    /** All that is inside each method of a plain class, in the order of the source. */
    private final Map<Element, List<TreePath>> methods = new LinkedHashMap<>();

    /** Some code that puts a value into a field of the state, or into something that the field holds. */
    private record Store(TreePath code, Element field, TreePath value) {}

    public SharedObjectCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings) {
        this.mirrors = mirrors;
        this.source = source;
        this.parts = parts;
        this.findings = findings;
        this.origins = new ObjectOrigins(mirrors, source, parts);
    }

    @Override
    public void check(TreePath type) {
        SourceIndex.walk(type, path -> {
            if (path.getLeaf() instanceof MethodTree && source.element(path) instanceof ExecutableElement method
                    && method.getKind() == ElementKind.METHOD && parts.contains(method.getEnclosingElement())) {
                methods.put(method, SourceIndex.inside(path).toList());
            }
        });
        methods.forEach(this::checkMethod);
    }

    private void checkMethod(Element method, List<TreePath> body) {
        List<Store> stores = body.stream().flatMap(code -> Stream.concat(direct(code).stream(), byCall(code))).toList();
        for (int i = 0; i < stores.size(); i++) {
            Store store = stores.get(i);
            Stream.concat(stores.subList(0, i).stream().filter(earlier -> share(earlier, store)).map(Store::field),
                    keepers(store, body)).findFirst().ifPresent(other -> refuse(method, store, other));
        }
    }

    private void refuse(Element method, Store store, Element other) {
        if (!findings.waives(other) && mayBeChanged(store, other)) {
            findings.refuse(store.code, store.field, Members.path(method) + " puts an object into "
                    + store.field.getSimpleName() + " that " + other.getSimpleName()
                    + (other.equals(store.field) ? " already holds" : " holds too")
                    + ", but kay stores a copy in each place, so a later change reaches only one; keep the object in"
                    + " one place and its key or index in the other, or store a copy");
        }
    }

    /** Whether the class may change an object of the kind that a store shares. A collection is there to be changed. */
    private boolean mayBeChanged(Store store, Element other) {
        StateValues values = new StateValues(mirrors, store.field);
        MutableTypes types = new MutableTypes(mirrors, Members.declaring(store.field));
        List<TypeMirror> shared = held(store).stream().flatMap(object -> source.type(object).stream()).toList();
        Set<Element> classes = new HashSet<>();
        shared.forEach(type -> classes.addAll(values.in(type)));
        if (Stream.of(store.field, other).anyMatch(field -> !field.getModifiers().contains(Modifier.PRIVATE))
                || shared.stream()
                        .anyMatch(type -> values.in(type).isEmpty()
                                || type.getKind() == TypeKind.ARRAY
                                || (types.isCollection(type) && types.isMutable(type)))) {
            return true;
        }
        return methods.values()
                .stream()
                .flatMap(List::stream)
                .filter(code -> code.getLeaf() instanceof ExpressionTree && source.type(code)
                        .filter(type -> type.getKind() == TypeKind.DECLARED && classes.contains(mirrors.element(type)))
                        .isPresent())
                .anyMatch(object -> source.element(object) instanceof TypeElement
                        ? object.getParentPath().getLeaf() instanceof MemberReferenceTree && mayChange(object)
                        : mayChange(object) && !source.origins(object)
                                .stream()
                                .allMatch(origin -> origin.getLeaf() instanceof NewClassTree));
    }

    private boolean mayChange(TreePath object) {
        TreePath user = object.getParentPath();
        if (new ValueChanges(source).change(object).isPresent()) {
            return true;
        }
        if (!(source.element(user) instanceof ExecutableElement method)) {
            return false;
        }
        return (user.getLeaf() instanceof MemberSelectTree || user.getLeaf() instanceof MemberReferenceTree)
                ? method.getKind() == ElementKind.METHOD && !ValueReads.isReader(method)
                : user.getLeaf() instanceof MethodInvocationTree && !methods.containsKey(method)
                        && !source.callee(user).matches("(java|org\\.slf4j)\\..*");
    }

    private Optional<Store> direct(TreePath code) {
        if (code.getLeaf() instanceof AssignmentTree assignment) {
            TreePath target = new TreePath(code, assignment.getVariable());
            return origins.fieldOfTarget(target)
                    .map(field -> new Store(code, field, new TreePath(code, assignment.getExpression())));
        }
        String callee = source.callee(code);
        List<TreePath> arguments = SourceIndex.arguments(code);
        return !arguments.isEmpty() && (INSERTS.matcher(callee).matches() || SETTER.matcher(callee).matches())
                ? SourceIndex.receiver(code).flatMap(origins::field).map(it -> new Store(code, it, arguments.getLast()))
                : Optional.empty();
    }

    /** The stores of its arguments that a method of the same object makes. */
    private Stream<Store> byCall(TreePath code) {
        List<Store> stores = new ArrayList<>();
        List<TreePath> arguments = SourceIndex.arguments(code);
        for (TreePath inner : calledBody(code)) {
            ExecutableElement method = (ExecutableElement) Objects.requireNonNull(source.element(code));
            direct(inner).ifPresent(store -> held(store).forEach(object -> {
                int position = method.getParameters().indexOf(source.element(object));
                if (position >= 0 && position < arguments.size()) {
                    stores.add(new Store(code, store.field, arguments.get(position)));
                }
            }));
        }
        return stores.stream();
    }

    private List<TreePath> calledBody(TreePath code) {
        return code.getLeaf() instanceof MethodInvocationTree
                && SourceIndex.receiver(code).filter(it -> !it.getLeaf().toString().equals("this")).isEmpty()
                        ? methods.getOrDefault(source.element(code), List.of())
                        : List.of();
    }

    private List<TreePath> held(Store store) {
        return origins.objects(store.value, store.field, source.callee(store.code).matches("java\\..*All"));
    }

    /** Whether two stores put the object of one variable into different places. */
    private boolean share(Store first, Store second) {
        if (first.field.equals(second.field) && !haveOtherPlaces(first.code, second.code)) {
            return false;
        }
        Set<Element> variables = new HashSet<>();
        held(first).forEach(object -> origins.variable(object).ifPresent(variables::add));
        // The method that makes both stores gets the error itself.
        boolean inOneCall = first.code.getLeaf().equals(second.code.getLeaf())
                && first.value.getLeaf().equals(second.value.getLeaf());
        return !inOneCall
                && held(second).stream().flatMap(it -> origins.variable(it).stream()).anyMatch(variables::contains)
                && mayBothRun(first.code, second.code);
    }

    /** Whether two stores into one field go to different parts of its value. */
    private boolean haveOtherPlaces(TreePath first, TreePath second) {
        return !place(first).isEmpty() && !place(second).isEmpty() && !place(first).equals(place(second));
    }

    /** The source that names the place of a store; empty if that is in another method. */
    private String place(TreePath code) {
        String callee = source.callee(code);
        String place = code.getLeaf() instanceof AssignmentTree assignment ? assignment.getVariable().toString()
                : !calledBody(code).isEmpty() ? ""
                        : SourceIndex.receiver(code).orElseThrow().getLeaf()
                                + (SETTER.matcher(callee).matches() ? callee
                                        : callee.matches(".*\\.put(IfAbsent)?")
                                                ? SourceIndex.arguments(code).getFirst().getLeaf().toString()
                                                : "");
        return place.replaceFirst("^this\\.", "");
    }

    static boolean mayBothRun(TreePath first, TreePath second) {
        Set<Tree> aroundSecond = new HashSet<>();
        second.forEach(aroundSecond::add);
        for (TreePath inner = first; !aroundSecond.contains(inner.getLeaf()); inner = inner.getParentPath()) {
            Tree parent = inner.getParentPath().getLeaf();
            if (inner.getLeaf() instanceof BlockTree block
                    && JUMPS.contains(block.getStatements().getLast().getKind())) {
                return false;
            } else if (aroundSecond.contains(parent)) {
                return !(inner.getLeaf() instanceof CaseTree) && !(parent instanceof TryTree)
                        && !(parent instanceof IfTree choice && choice.getThenStatement().equals(inner.getLeaf()));
            }
        }
        return true;
    }

    /** The other fields from which a store takes an object, and which the method does not make give it up. */
    private Stream<Element> keepers(Store store, List<TreePath> body) {
        List<Tree> order = body.stream().map(TreePath::getLeaf).toList();
        return held(store).stream().flatMap(object -> origins.reads(object).stream()).flatMap(read -> {
            Element field = Objects.requireNonNull(source.element(read));
            int position = order.indexOf(read.getLeaf());
            Stream<TreePath> around = Stream.iterate(read, Objects::nonNull, TreePath::getParentPath)
                    .filter(_ -> !SourceIndex.isAssigned(read));
            return field.equals(store.field) || Stream.concat(around, body.stream().skip(position + 1L))
                    .flatMap(code -> Stream.concat(Stream.of(code), calledBody(code).stream()))
                    .anyMatch(code -> givesUp(code, field)) ? Stream.empty() : Stream.of(field);
        });
    }

    private boolean givesUp(TreePath code, Element field) {
        if (code.getLeaf() instanceof AssignmentTree assignment) {
            TreePath target = new TreePath(code, assignment.getVariable());
            return origins.fieldOfTarget(target).equals(Optional.of(field)) && origins.isShareable(target, field);
        }
        return REMOVES.matcher(source.callee(code)).matches()
                && SourceIndex.receiver(code).flatMap(origins::field).equals(Optional.of(field));
    }
}
