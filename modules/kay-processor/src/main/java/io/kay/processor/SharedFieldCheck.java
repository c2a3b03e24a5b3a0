package io.kay.processor;

import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a final field of an actor type whose value is mutable and not thread-safe: all instances and all workers
 * share it. If the type of the field is an interface such as {@code Map}, the initializer tells the class, with javac.
 */
final class SharedFieldCheck {

    private static final String SILENCE = "kay";
    private static final ClassName COLLECTION = ClassName.get("java.util", "Collection");
    private static final ClassName MAP = ClassName.get("java.util", "Map");
    private static final Set<String> BUILDERS = Set.of("java.lang.StringBuilder", "java.lang.StringBuffer");

    private final Mirrors mirrors;
    private final Sources sources;
    private final Findings findings;
    private final @Nullable Trees trees;

    SharedFieldCheck(Mirrors mirrors, Sources sources, Findings findings) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.findings = findings;
        this.trees = mirrors.trees(); // null for other compilers: then the declared type must do
    }

    /** Warns of a final instance field, unless the warning is suppressed. */
    void check(TypeElement actorType, VariableElement field) {
        Set<Modifier> modifiers = field.getModifiers();
        if (!modifiers.contains(Modifier.FINAL) || modifiers.contains(Modifier.STATIC)) {
            return;
        }
        mutable(field).ifPresent(what -> findings.advise(field, actorType, Names.display(actorType) + "."
                + field.getSimpleName() + ": all instances and all workers share this " + what
                + "; declare the data of one instance as state, or add @SuppressWarnings(\"" + SILENCE
                + "\") if the value is thread-safe"));
    }

    /**
     * Judges by their types those final fields of a plain class whose code {@link FinalValueCheck} will not see: the
     * ones from a library, and all with another compiler than javac.
     */
    void checkWithoutCode(TypeElement actor) {
        MutableTypes types = new MutableTypes(mirrors, actor);
        for (TypeElement declaring : mirrors.hierarchy(actor)) {
            boolean hasSource = sources.contains(declaring);
            for (VariableElement field : ElementFilter.fieldsIn(declaring.getEnclosedElements())) {
                if (!field.getModifiers().contains(Modifier.FINAL) || field.getModifiers().contains(Modifier.STATIC)
                        || isGiven(field, mirrors) || !types.isData(field.asType())
                        || !types.isMutable(field.asType())) {
                    continue;
                }
                if (hasSource && (trees != null || mutable(field).isPresent())) {
                    findings.files().judged(declaring);
                } else if (hasSource || !findings.files().wasJudged(declaring)) {
                    findings.advise(field, actor, sharedObject(field, field.asType(), mirrors));
                }
            }
        }
    }

    /** Whether a constructor has a parameter that fits a field. */
    static boolean isGiven(VariableElement field, Mirrors mirrors) {
        return ElementFilter.constructorsIn(Members.declaring(field).getEnclosedElements())
                .stream()
                .flatMap(constructor -> constructor.getParameters().stream())
                .anyMatch(parameter -> mirrors.types().isAssignable(parameter.asType(), field.asType()));
    }

    /** The warning for a final field of a plain class. */
    static String sharedObject(VariableElement field, TypeMirror type, Mirrors mirrors) {
        String name = type.getKind() == TypeKind.DECLARED ? mirrors.element(type).getSimpleName().toString() : "array";
        return Members.path(field) + ": instances share this " + (name.isEmpty() ? "object" : name)
                + ", and nothing stores it; keep the data of one instance in a field that is not final, or add static"
                + " if the object is thread-safe and meant for all";
    }

    /** Names the array, collection or builder of which {@link #check} warns. */
    Optional<String> mutable(VariableElement field) {
        if (field.asType().getKind() == TypeKind.ARRAY) {
            return Optional.of("array");
        }
        return mutable(field.asType()).or(() -> created(field).flatMap(this::mutable));
    }

    private Optional<String> mutable(TypeMirror type) {
        if (type.getKind() != TypeKind.DECLARED) {
            return Optional.empty();
        }
        TypeElement element = mirrors.element(type);
        boolean collection = mirrors.packageOf(element).getQualifiedName().contentEquals("java.util")
                && element.getKind().isClass()
                && (mirrors.as(type, COLLECTION).isPresent() || mirrors.as(type, MAP).isPresent());
        return collection || BUILDERS.contains(element.getQualifiedName().toString())
                ? Optional.of(element.getSimpleName().toString())
                : Optional.empty();
    }

    /** The class of what a field is made with, if that stands beside it. */
    private Optional<TypeMirror> created(VariableElement field) {
        TreePath path = trees == null ? null : trees.getPath(field);
        if (trees == null || path == null || !(path.getLeaf() instanceof VariableTree declared)
                || !(declared.getInitializer() instanceof NewClassTree creation)) {
            return Optional.empty();
        }
        Tree name = creation.getIdentifier();
        Element made = trees.getElement(new TreePath(new TreePath(path, creation), name));
        return Optional.ofNullable(made).map(Element::asType);
    }
}
