package io.kay.processor;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

/** Refuses a {@code @Unique} that would have no effect. The engine reads the annotation itself, so no code is written for it. */
final class UniquePlacement {

    private static final ClassName UNIQUE = ClassName.get("io.kay.transaction", "Unique");
    private static final ClassName TOGETHER = UNIQUE.peerClass("UniqueTogether");
    private static final List<ClassName> NO_VALUES = Stream.concat(
            Stream.of(ClassName.get(Collection.class), ClassName.get(Map.class)),
            Stream.of("Alarm", "Answer", "External", "World", "IntList", "LongList", "DoubleList", "IdList", "TextList",
                    "RecordList", "LongMap", "IdMap", "TextMap").map(name -> ClassName.get("io.kay", name)))
            .toList();

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Findings findings;

    UniquePlacement(Mirrors mirrors, Diagnostics diagnostics, Findings findings) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.findings = findings;
    }

    void check(TypeElement type) {
        for (Element marked : Stream.<Element>concat(Stream.of(type), members(type)).toList()) {
            String path = Names.display(type) + (marked.equals(type) ? "" : "." + marked.getSimpleName());
            for (AnnotationMirror rule : rules(marked)) {
                if (mirrors.isRecord(type) || mirrors.has(type, Names.IN_BROWSER)) {
                    diagnostics.error(type, path + ": @Unique works neither in a record nor in a page; annotate a field"
                            + " of an actor type on the server");
                    return;
                }
                List<String> fields =
                        marked.equals(type) ? values(rule, "fields").map(String::valueOf).toList() : List.of();
                if (fields.isEmpty() && marked.equals(type)) {
                    diagnostics.error(marked, path + ": put @Unique on one field, or"
                            + " @UniqueTogether(fields = {\"row\", \"number\"}) on the class");
                } else if (fields.isEmpty()) {
                    checkState(marked, marked, path);
                    checkFirstValue(marked, path);
                } else if (mirrors.has(type, Names.ACTOR_TYPE)) {
                    fields.forEach(field -> checkNamed(type, field));
                }
            }
        }
    }

    private static Stream<? extends Element> members(TypeElement type) {
        return type.getEnclosedElements().stream().filter(member -> !(member instanceof TypeElement));
    }

    private List<AnnotationMirror> rules(Element marked) {
        return Stream.concat(mirrors.annotation(marked, marked instanceof TypeElement ? TOGETHER : UNIQUE).stream(),
                mirrors.annotation(marked, TOGETHER.nestedClass("List"))
                        .stream()
                        .flatMap(list -> values(list, "value"))
                        .map(AnnotationMirror.class::cast))
                .toList();
    }

    private Stream<Object> values(AnnotationMirror annotation, String member) {
        return mirrors.value(annotation, member).getValue() instanceof List<?> values
                ? values.stream().map(value -> ((AnnotationValue) value).getValue())
                : Stream.empty();
    }

    /** The start checks the rest of a path such as {@code address.city}. */
    private void checkNamed(TypeElement type, String field) {
        Map<String, Element> state = new TreeMap<>();
        mirrors.hierarchy(type)
                .stream()
                .flatMap(UniquePlacement::members)
                .filter(UniquePlacement::isState)
                .forEach(member -> state.put(member.getSimpleName().toString(), member));
        Element member = state.get(field.split("\\.", -1)[0]);
        String path = Names.display(type) + "." + field;
        if (member == null) {
            diagnostics.error(type, path + ": @Unique names no field; use one of " + state.keySet());
        } else {
            checkState(member, type, path);
        }
    }

    private void checkState(Element member, Element where, String path) {
        if (!isState(member) || (typeOf(member) instanceof DeclaredType declared
                && NO_VALUES.stream().anyMatch(name -> mirrors.as(declared, name).isPresent()))) {
            diagnostics.error(where, path + ": @Unique marks state that is one value, by its field or its abstract"
                    + " getter; keep the value in such a field, and annotate that");
        }
    }

    /** Zero is seldom a meant value, but the first constant of an enum is one like any other. */
    private void checkFirstValue(Element member, String path) {
        if (typeOf(member) instanceof DeclaredType type && type.asElement().getKind() == ElementKind.ENUM
                && !Nullness.isMarked(member, type)) {
            findings.refuse(member, member, path + ": @Unique exempts the first constant, so any number of instances"
                    + " could have it; declare it as @Nullable " + mirrors.display(type));
        }
    }

    private static boolean isState(Element member) {
        return member instanceof ExecutableElement method ? Members.isGetter(method)
                : Collections.disjoint(member.getModifiers(), Set.of(Modifier.STATIC, Modifier.FINAL));
    }

    private static TypeMirror typeOf(Element member) {
        return member instanceof ExecutableElement method ? method.getReturnType() : member.asType();
    }
}
