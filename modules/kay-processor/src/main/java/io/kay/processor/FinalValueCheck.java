package io.kay.processor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;

/**
 * Warns of a final field of a plain class whose value was meant for one instance: a mutable object, or a value that is
 * drawn anew for each object. The constructor runs once for many instances, and nothing stores a final field.
 */
record FinalValueCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, SharedFieldCheck sharedFields,
        Findings findings) {

    /** The usual names of methods that give another value at each call. */
    private static final Pattern VARYING = Pattern.compile(".*\\.(now|(random|next|generate|getAnd)([A-Z]\\w*)?"
            + "|\\w+AndGet|new(Id|Uuid|UUID))|java\\.lang\\.System\\.(currentTimeMillis|nanoTime)"
            + "|java\\.time\\.(Clock|InstantSource)\\.(instant|millis)");

    void check() {
        for (Element element : source.assigned()) {
            if (element instanceof VariableElement field && field.getKind() == ElementKind.FIELD
                    && field.getModifiers().contains(Modifier.FINAL) && !field.getModifiers().contains(Modifier.STATIC)
                    && parts.contains(Members.declaring(field)) && sharedFields.mutable(field).isEmpty()) {
                source.values(field).forEach(value -> check(field, value));
            }
        }
    }

    private void check(VariableElement field, TreePath value) {
        TypeElement actor = Members.declaring(field);
        MutableTypes types = new MutableTypes(mirrors, actor);
        List<TreePath> inputs = new ArrayList<>();
        collectInputs(value, inputs, new HashSet<>());
        boolean given = inputs.stream()
                .anyMatch(input -> source.element(input) instanceof VariableElement variable
                        && variable.getEnclosingElement() instanceof ExecutableElement owner
                        && owner.getKind() == ElementKind.CONSTRUCTOR && owner.getParameters().contains(variable));
        inputs.stream()
                .filter(input -> types.isData(field.asType()) && varies(input))
                .findFirst()
                .map(input -> Members.path(field) + ": " + name(input) + " runs once for many instances, and again at"
                        + " each start; remove final and set the field in a @Spawn method, or add static")
                .or(() -> mutable(value, given, types, new HashSet<>())
                        .map(type -> SharedFieldCheck.sharedObject(field, type, mirrors)))
                .ifPresent(text -> findings.advise(value, field, text));
    }

    /** Collects all that is evaluated for a value. Lambdas run later, and static fields are the same for all. */
    private void collectInputs(TreePath value, List<TreePath> inputs, Set<Element> seen) {
        SourceIndex.inside(value).filter(part -> function(part).equals(function(value))).forEach(part -> {
            inputs.add(part);
            Element named = part.getLeaf() instanceof MemberReferenceTree ? null : source.element(part);
            if (named != null && !isStaticField(named) && seen.add(named)) {
                source.values(named).forEach(other -> collectInputs(other, inputs, seen));
            }
        });
    }

    private static Optional<Tree> function(TreePath path) {
        return SourceIndex.around(path, Tree.Kind.LAMBDA_EXPRESSION, Tree.Kind.METHOD).map(TreePath::getLeaf);
    }

    private static boolean isStaticField(Element element) {
        return element.getKind().isField() && element.getModifiers().contains(Modifier.STATIC);
    }

    private boolean varies(TreePath input) {
        return switch (input.getLeaf()) {
            case UnaryTree count when count.getKind().name().endsWith("CREMENT") ->
                source.element(new TreePath(input, count.getExpression())) instanceof VariableElement counter
                        && isStaticField(counter);
            case NewClassTree creation ->
                creation.getArguments().isEmpty() && source.callee(input).equals("java.util.Date.<init>");
            default -> VARYING.matcher(source.callee(input)).matches() && !isSetting(input);
        };
    }

    /** A record of settings may have a component such as {@code nextDelay}. */
    private boolean isSetting(TreePath call) {
        return source.element(call) instanceof ExecutableElement method
                && mirrors.elements().recordComponentFor(method) != null;
    }

    private String name(TreePath input) {
        Tree tree = input.getLeaf();
        return tree instanceof MethodInvocationTree && source.element(input) instanceof ExecutableElement call
                ? Members.declaring(call).getSimpleName() + "." + call.getSimpleName() + "()"
                : tree.toString();
    }

    /**
     * The mutable object that an expression makes, perhaps inside a record.
     *
     * @param given whether it uses the constructor's arguments. It is then a service, unless it creates plain data
     */
    private Optional<TypeMirror> mutable(TreePath value, boolean given, MutableTypes types, Set<Element> seen) {
        for (TreePath origin : source.origins(value, seen)) {
            String callee = source.callee(origin);
            boolean creates = origin.getLeaf() instanceof NewClassTree || origin.getLeaf() instanceof NewArrayTree;
            boolean singleton = callee.endsWith(".getInstance") && !callee.startsWith("java.");
            Optional<TypeMirror> found = source.type(origin)
                    .filter(type -> given ? creates && types.isData(type) && !types.isCollection(type)
                            : creates || (!callee.isEmpty() && !singleton))
                    .filter(type -> types.isMutable(type) || isSeeded(origin));
            if (found.isEmpty() && (callee.equals("java.util.Optional.of")
                    || (source.element(origin) instanceof ExecutableElement constructor
                            && mirrors.elements().isCanonicalConstructor(constructor)))) {
                found = SourceIndex.arguments(origin)
                        .stream()
                        .flatMap(argument -> mutable(argument, given, types, seen).stream())
                        .findFirst();
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Without a seed, nobody can tell whether a generator is shared. */
    private boolean isSeeded(TreePath creation) {
        return source.callee(creation).matches("java\\.util\\.(Splittable)?Random\\.<init>")
                && !SourceIndex.arguments(creation).isEmpty();
    }
}
