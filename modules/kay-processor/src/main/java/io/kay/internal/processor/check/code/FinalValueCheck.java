package io.kay.internal.processor.check.code;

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

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses a final field of an actor type whose value was meant for one instance: a mutable object, or a value that is
 * drawn anew for each object. The constructor runs once for many instances, and nothing stores a final field.
 */
public record FinalValueCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings)
        implements Check<TreePath> {

    /** The methods that give a collection which cannot change. */
    private static final Pattern FIXED = Pattern.compile(".*(Immutable\\w*\\.[\\w.]+|Stream\\.toList"
            + "|\\.(List|Set|Map)\\.(of\\w*|copyOf)|Collections\\.(empty|unmodifiable|singleton)\\w*)");

    @Override
    public void check(TreePath topLevel) {
        for (Element element : source.assigned()) {
            if (element instanceof VariableElement field && field.getKind() == ElementKind.FIELD
                    && field.getModifiers().contains(Modifier.FINAL) && !field.getModifiers().contains(Modifier.STATIC)
                    && parts.hasEitherStyle(Members.declaring(field))) {
                source.values(field).forEach(value -> check(field, value));
            }
        }
    }

    private void check(VariableElement field, TreePath value) {
        TypeElement actor = Members.declaring(field);
        boolean isPlain = parts.contains(actor);
        MutableTypes types = new MutableTypes(mirrors, actor);
        ValueInputs inputs = new ValueInputs(mirrors, source);
        List<TreePath> all = inputs.of(value);
        boolean given = all.stream()
                .anyMatch(input -> source.element(input) instanceof VariableElement variable
                        && variable.getEnclosingElement() instanceof ExecutableElement owner
                        && owner.getKind() == ElementKind.CONSTRUCTOR && owner.getParameters().contains(variable));
        Optional<TreePath> varying = all.stream().filter(inputs::varies).findFirst();
        String declared = mirrors.display(field.asType()) + " " + field.getSimpleName();
        varying.filter(_ -> types.isData(field.asType()))
                .map(input -> Members.path(field) + ": " + name(input) + " runs once for many instances, and again at"
                        + " each start; write `" + (isPlain ? "private " + declared : "abstract " + declared + "()")
                        + ";` and set it in a @Spawn method. If it is meant for all, write `static final " + declared
                        + "`")
                // Without a fixed seed, nobody can tell whether a generator is shared.
                .or(() -> source.origins(value)
                        .stream()
                        .filter(origin -> varying.isEmpty() && isSeeded(origin))
                        .findFirst()
                        .map(_ -> Members.path(field) + ": each partition gets a generator with this seed, and again at"
                                + " each start, so its numbers repeat; " + CopiedRandomCheck.OWN_GENERATOR))
                .or(() -> mutable(value, field, given, new HashSet<>()).filter(_ -> !isOnlyRead(field))
                        .map(type -> MutableTypes.sharedObject(field, type, isPlain, mirrors)))
                .ifPresent(text -> findings.refuse(value, field, text));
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
     * @param given whether it uses the constructor's arguments. It is then a service or a copy of settings, unless it
     *        creates plain data, or a collection that handlers change
     */
    private Optional<TypeMirror> mutable(TreePath value, VariableElement field, boolean given, Set<Element> seen) {
        MutableTypes types = new MutableTypes(mirrors, Members.declaring(field));
        for (TreePath origin : source.origins(value, seen)) {
            String callee = source.callee(origin);
            boolean creates = origin.getLeaf() instanceof NewClassTree || origin.getLeaf() instanceof NewArrayTree;
            boolean singleton = callee.endsWith(".getInstance") && !callee.startsWith("java.");
            Optional<TypeMirror> found = source.type(origin)
                    .filter(_ -> creates || (!callee.isEmpty() && !singleton && !callee.contains(".requireNonNull")))
                    .filter(type -> !given
                            || (types.isCollection(type) ? isChanged(field) : creates && types.isData(type)))
                    .filter(type -> types.isMutable(type)
                            || (types.isCollection(type) && !FIXED.matcher(callee).matches()));
            if (found.isEmpty() && (callee.matches("java\\.util\\.(Optional|List|Set|Map)\\.of")
                    || (source.element(origin) instanceof ExecutableElement constructor
                            && mirrors.elements().isCanonicalConstructor(constructor)))) {
                found = SourceIndex.arguments(origin)
                        .stream()
                        .flatMap(argument -> mutable(argument, field, given, seen).stream())
                        .findFirst();
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private boolean isSeeded(TreePath creation) {
        return source.callee(creation).matches("java\\.util\\.(Splittable)?Random\\.<init>")
                && !SourceIndex.arguments(creation).isEmpty();
    }

    private boolean isChanged(VariableElement field) {
        return usesAfterConstruction(field).stream().anyMatch(use -> new ValueChanges(source).change(use).isPresent());
    }

    /** Whether a field is a table or a format, which does the same for all instances as it would for one. */
    private boolean isOnlyRead(VariableElement field) {
        List<TreePath> uses = usesAfterConstruction(field);
        ValueReads reads = new ValueReads(source, new MutableTypes(mirrors, Members.declaring(field)));
        return field.getModifiers().contains(Modifier.PRIVATE) && !uses.isEmpty()
                && uses.stream().allMatch(reads::onlyReads);
    }

    private List<TreePath> usesAfterConstruction(VariableElement field) {
        return source.uses(field)
                .stream()
                .filter(use -> SourceIndex.around(use, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION)
                        .filter(function -> !(source.element(function) instanceof ExecutableElement method
                                && method.getKind() == ElementKind.CONSTRUCTOR))
                        .isPresent())
                .toList();
    }
}
