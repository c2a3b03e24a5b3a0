package io.kay.internal.processor.check.declaration;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.sun.source.util.Trees;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.ShapeProbe;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/** Refuses a {@code @Unique} that would have no effect, or would refuse each second birth. The engine reads the annotation itself, so no code is written for it. */
public final class UniquePlacement implements Check<TypeElement> {

    static final ClassName UNIQUE = ClassName.get("io.kay.transaction", "Unique");
    private static final ClassName TOGETHER = UNIQUE.peerClass("UniqueTogether");
    private static final List<ClassName> NO_VALUES = Stream.concat(
            Stream.of(ClassName.get(Collection.class), ClassName.get(Map.class)),
            Stream.of("Alarm", "Answer", "External", "World", "IntList", "LongList", "DoubleList", "IdList", "TextList",
                    "RecordList", "LongMap", "IdMap", "TextMap").map(name -> ClassName.get("io.kay", name)))
            .toList();

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Findings findings;

    public UniquePlacement(Mirrors mirrors, Diagnostics diagnostics, Findings findings) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.findings = findings;
    }

    @Override
    public void check(TypeElement type) {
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
                } else if (mirrors.has(type, Names.ACTOR_TYPE)) {
                    fields.forEach(field -> checkNamed(type, field));
                }
            }
        }
        if (mirrors.has(type, Names.ACTOR_TYPE)) {
            checkBirths(type);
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

    private Map<String, Element> state(TypeElement type) {
        Map<String, Element> state = new TreeMap<>();
        mirrors.hierarchy(type)
                .stream()
                .flatMap(UniquePlacement::members)
                .filter(UniquePlacement::isState)
                .forEach(member -> state.put(member.getSimpleName().toString(), member));
        return state;
    }

    /** The start checks the rest of a path such as {@code address.city}. */
    private void checkNamed(TypeElement type, String field) {
        Map<String, Element> state = state(type);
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

    /** Only null is exempt from a rule. So if a birth leaves the initial value, the second birth is refused. */
    private void checkBirths(TypeElement actor) {
        Trees trees = mirrors.trees();
        Map<String, Element> state = state(actor);
        List<List<String>> rules = mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> Stream.<Element>concat(Stream.of(type), members(type)))
                .flatMap(marked -> rules(marked).stream()
                        .map(rule -> marked instanceof TypeElement
                                ? values(rule, "fields").map(field -> field.toString().split("\\.", -1)[0]).toList()
                                : List.of(marked.getSimpleName().toString())))
                .filter(state.keySet()::containsAll)
                .toList();
        if (trees == null || rules.isEmpty()) {
            return;
        }
        Members members = new Members(mirrors, actor);
        FieldFlow flow = new FieldFlow(mirrors, trees, members, state.keySet());
        Births births = new Births(mirrors, trees, members);
        for (List<String> rule : rules) {
            List<Element> fields =
                    rule.stream().map(state::get).filter(field -> !mirrors.has(field, Names.KEY)).toList();
            if (!fields.isEmpty() && fields.stream().noneMatch(this::mayBeNull)) {
                // A mapper that gets the instance may assign the field. If it does not, the engine refuses the duplicate.
                births.creating()
                        .stream()
                        .filter(birth -> Collections.disjoint(flow.of(birth).assigned(), rule)
                                && !births.isOpaque(birth))
                        .map(birth -> births.hasSpawnMethod() ? Members.path(birth) + " may return without assigning it"
                                : "no @Spawn method assigns it, and " + Members.path(birth)
                                        + " may create an instance without it")
                        .findFirst()
                        .or(() -> Optional.of("no @Spawn method assigns it")
                                .filter(_ -> !births.areKnown() && mirrors.isPlain(actor)))
                        .ifPresent(why -> refuseUnassigned(fields.getLast(), actor, why));
            }
        }
    }

    /** An ordinary class is null until it is assigned. */
    private boolean mayBeNull(Element member) {
        TypeMirror type = typeOf(member);
        return Nullness.isMarked(member, type) || (!type.getKind().isPrimitive() && new ShapeProbe(mirrors,
                Members.declaring(member)).shape(member, type)
                .map(shape -> shape instanceof Shape.Option
                        || (shape instanceof Shape.Composite composite && !composite.isRecord()))
                .orElse(true));
    }

    private void refuseUnassigned(Element field, TypeElement actor, String why) {
        findings.refuse(field, actor, Members.path(field) + " is unique, but " + why + ". All instances would begin"
                + " with the same value, so the second would be refused. Only null is exempt; write `"
                + new DeclarationText(mirrors, field, typeOf(field)).nullable()
                + "`, or assign it in each @Spawn method");
    }

    private static boolean isState(Element member) {
        return member instanceof ExecutableElement method ? Members.isGetter(method)
                : Collections.disjoint(member.getModifiers(), Set.of(Modifier.STATIC, Modifier.FINAL));
    }

    private static TypeMirror typeOf(Element member) {
        return member instanceof ExecutableElement method ? method.getReturnType() : member.asType();
    }
}
