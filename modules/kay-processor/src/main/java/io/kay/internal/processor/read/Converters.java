package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.Mirrors;

/** Finds the converter of a class: one that {@code @ConvertedBy} names, or one of the engine's {@code JdkForms}. */
public record Converters(Mirrors mirrors) {

    static final ClassName CONVERTED_BY = ClassName.get("io.kay.value", "ConvertedBy");

    /** A class with both methods, and the types between which they convert. */
    public record Converter(TypeElement element, TypeMirror value, TypeMirror stored) {}

    /** The classes that are named as converters for the members of a class, the nearest first. */
    public List<TypeElement> namedFor(Element user) {
        return Stream.iterate(user, each -> each != null, Element::getEnclosingElement)
                .filter(TypeElement.class::isInstance)
                .flatMap(outer -> mirrors.hierarchy((TypeElement) outer)
                        .reversed()
                        .stream()
                        .filter(each -> each.equals(outer) || each.getKind().isClass()))
                .flatMap(this::namedOn)
                .distinct()
                .toList();
    }

    /** The classes in the annotation of this very class. */
    public Stream<TypeElement> namedOn(TypeElement type) {
        return mirrors.annotation(type, CONVERTED_BY)
                .stream()
                .map(named -> mirrors.value(named, "value"))
                .flatMap(value -> value.getValue() instanceof List<?> several ? several.stream() : Stream.of(value))
                .map(value -> ((AnnotationValue) value).getValue())
                .filter(DeclaredType.class::isInstance)
                .map(named -> mirrors.element((DeclaredType) named));
    }

    /** The annotation that gives a generated class the converters of a user's class; empty if that has none. */
    public String repeat(TypeElement user) {
        List<TypeElement> named = namedFor(user);
        return named.isEmpty() ? ""
                : named.stream()
                        .map(converter -> converter.getQualifiedName() + ".class")
                        .collect(Collectors.joining(", ", "@" + CONVERTED_BY + "({", "})\n"));
    }

    public Optional<Converter> ofJdk(TypeElement type) {
        String name = type.getQualifiedName().toString();
        return !name.startsWith("java.") ? Optional.empty()
                : Optional
                        .ofNullable(mirrors.elements()
                                .getTypeElement("io.kay.internal.row.form.JdkForms.Of"
                                        + (name.startsWith("java.sql.") ? "Sql" : "")
                                        + type.getSimpleName()))
                        .flatMap(this::read)
                        .filter(converter -> mirrors.isClass(converter.value, type));
    }

    /** This tells the mutable classes of the JDK, such as {@code Date}, from the others. */
    static boolean hasSetter(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements())
                .stream()
                .anyMatch(method -> method.getSimpleName().toString().startsWith("set")
                        && method.getModifiers().contains(Modifier.PUBLIC)
                        && !method.getModifiers().contains(Modifier.STATIC));
    }

    /** Empty unless the class has exactly one of each method, and their types mirror each other. */
    public Optional<Converter> read(TypeElement converter) {
        return method(converter, "toStored").flatMap(to -> method(converter, "fromStored")
                .filter(from -> feeds(to, from) && feeds(from, to))
                .map(from -> new Converter(converter, from.getReturnType(), to.getReturnType())));
    }

    private boolean feeds(ExecutableElement one, ExecutableElement other) {
        return mirrors.types().isSameType(one.getReturnType(), other.getParameters().getFirst().asType());
    }

    private Optional<ExecutableElement> method(TypeElement converter, String name) {
        List<ExecutableElement> named = ElementFilter.methodsIn(converter.getEnclosedElements())
                .stream()
                .filter(method -> method.getSimpleName().contentEquals(name))
                .toList();
        return named.stream()
                .filter(method -> named.size() == 1 && method.getParameters().size() == 1
                        && method.getModifiers().contains(Modifier.STATIC)
                        && !method.getModifiers().contains(Modifier.PRIVATE)
                        && method.getThrownTypes().stream().noneMatch(mirrors::isChecked))
                .findFirst();
    }
}
