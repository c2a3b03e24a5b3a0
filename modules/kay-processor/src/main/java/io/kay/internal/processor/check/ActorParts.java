package io.kay.internal.processor.check;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Tells the checks of method bodies which classes, fields and methods belong to a plain actor class. */
public final class ActorParts {

    /** The name of the check that asks for the {@linkplain #holder holders} of values. */
    public static final String COLLECTION_CLASS = "collection-class";

    private final Mirrors mirrors;
    private final Set<String> inherited = new HashSet<>();
    private final Set<String> ofEitherStyle = new HashSet<>();
    private final Set<String> unset = new HashSet<>();
    /** For each class that is a value in state, the name of an actor type that stores it. */
    private final Map<String, String> holders = new HashMap<>();

    public ActorParts(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    /** Notes a plain class and its supertypes. */
    public void add(TypeElement actor) {
        if (mirrors.trees() == null) {
            return;
        }
        mirrors.hierarchy(actor).forEach(type -> inherited.add(type.getQualifiedName().toString()));
        for (VariableElement field : mirrors.variableFields(actor)) {
            for (TypeElement value : new StateValues(mirrors, actor).in(field.asType())) {
                if (!Waivers.isWaived(field, COLLECTION_CLASS)) {
                    holders.putIfAbsent(value.getQualifiedName().toString(), actor.getQualifiedName().toString());
                }
            }
        }
    }

    /** Whether a class is a plain one or its supertype. */
    public boolean contains(@Nullable Element element) {
        return element instanceof TypeElement type
                && (inherited.contains(type.getQualifiedName().toString()) || isPlainOrKeyed(type));
    }

    /** Notes an actor type, which may have accessors, and its supertypes. */
    public void addOfEitherStyle(TypeElement actor) {
        mirrors.hierarchy(actor).forEach(type -> ofEitherStyle.add(type.getQualifiedName().toString()));
    }

    /** Whether a class is an actor type, plain or with accessors, or its supertype. */
    public boolean hasEitherStyle(TypeElement type) {
        return ofEitherStyle.contains(type.getQualifiedName().toString());
    }

    public boolean isPlainOrKeyed(TypeElement type) {
        return mirrors.isPlain(type) || hasKeyField(type);
    }

    boolean hasKeyField(TypeElement type) {
        return ElementFilter.fieldsIn(type.getEnclosedElements())
                .stream()
                .anyMatch(field -> !field.getModifiers().contains(Modifier.FINAL) && mirrors.has(field, Names.KEY));
    }

    /** Whether an element is a field that handlers assign and kay stores. */
    public boolean isState(Element element) {
        return element.getKind() == ElementKind.FIELD
                && Collections.disjoint(element.getModifiers(), Set.of(Modifier.FINAL, Modifier.STATIC))
                && contains(element.getEnclosingElement()) && !isSetByKay(element);
    }

    /** An actor type that stores a field of a value; empty for any other element. */
    public Optional<Element> holder(Element field) {
        if (field.getKind() != ElementKind.FIELD
                || !Collections.disjoint(field.getModifiers(), Set.of(Modifier.STATIC, Modifier.TRANSIENT))) {
            return Optional.empty();
        }
        return Optional.ofNullable(holders.get(Members.declaring(field).getQualifiedName().toString()))
                .map(mirrors.elements()::getTypeElement);
    }

    public boolean isSetByKay(Element field) {
        TypeMirror type = field.asType();
        return mirrors.has(field, Names.KEY) || mirrors.is(type, Names.WORLD) || mirrors.is(type, Names.ALARM)
                || mirrors.is(type, ClassName.get("io.kay", "External"))
                || (mirrors.is(type, Names.ID) && field.getSimpleName().contentEquals("id"));
    }

    public boolean isView(Element field) {
        return field.getKind() == ElementKind.FIELD && Stream.of(List.class, Set.class, Collection.class, Map.class)
                .anyMatch(view -> mirrors.is(field.asType(), ClassName.get(view)));
    }

    public void noteUnset(Element field) {
        unset.add(name(field));
    }

    /** Whether an ordinary object could have null in a field, as neither an initializer nor each birth assigns it. */
    public boolean mayBeUnset(Element field) {
        return unset.contains(name(field));
    }

    /** Whether the arguments and the result of a method travel as messages. */
    public boolean isHandler(@Nullable Element element) {
        return element instanceof ExecutableElement method && method.getKind() == ElementKind.METHOD
                && method.getModifiers().contains(Modifier.PUBLIC) && !method.getModifiers().contains(Modifier.STATIC)
                && !Members.isOfObject(method) && !mirrors.has(method, Names.ON_ALARM)
                && !mirrors.has(Members.declaring(method), Names.ACTOR_TRAIT) && contains(Members.declaring(method));
    }

    private static String name(Element field) {
        return Members.declaring(field).getQualifiedName() + "." + field.getSimpleName();
    }
}
