package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.read.ShapeReader.Usage;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;
import io.kay.internal.processor.source.TypeQualifier;

/** Pairs the abstract methods of an actor type into state, and reports those that make no pair. */
final class PropertyReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources;
    private final MaxLengths maxLengths;

    PropertyReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.sources = sources;
        this.maxLengths = new MaxLengths(mirrors, diagnostics);
    }

    /** The state, supertypes first, in the order of declaration. */
    List<Property> read(Members members) {
        Map<String, Accessors> byName = new LinkedHashMap<>();
        Set<String> clashing = new AccessorClashes(mirrors, diagnostics, sources).report(members);
        for (ExecutableElement method : members.abstractMethods()) {
            if (!clashing.contains(method.getSimpleName().toString()) && isAccessor(method, members)) {
                Accessors accessors = byName.computeIfAbsent(method.getSimpleName().toString(),
                        _ -> new Accessors(mirrors, members));
                if (method.getReturnType().getKind() == TypeKind.VOID) {
                    accessors.addSetter(method);
                } else {
                    accessors.addGetter(method);
                }
            }
        }
        List<Property> properties = new ArrayList<>();
        byName.forEach((name, accessors) -> pair(name, accessors, members).ifPresent(properties::add));
        return properties;
    }

    private boolean isAccessor(ExecutableElement method, Members members) {
        Element where = sources.reportable(method, members.type());
        int parameters = method.getReturnType().getKind() == TypeKind.VOID ? 1 : 0;
        if (!method.getTypeParameters().isEmpty() || method.getParameters().size() != parameters) {
            diagnostics.error(where,
                    Members.path(method) + ": an abstract method is state, and this is neither a getter"
                            + " T name() nor a setter void name(T value); give it a body or one of these forms");
            return false;
        }
        if (!method.getModifiers().contains(Modifier.PUBLIC) && !method.getModifiers().contains(Modifier.PROTECTED)
                && !mirrors.packageOf(method).equals(mirrors.packageOf(members.type()))) {
            diagnostics.error(where, Members.path(method) + ": " + Names.display(members.type())
                    + " in another package cannot implement this accessor; make it protected or public");
            return false;
        }
        return true;
    }

    private Optional<Property> pair(String name, Accessors accessors, Members members) {
        ExecutableElement getter = accessors.getter();
        if (getter == null) {
            for (ExecutableElement setter : accessors.setters()) {
                String type = mirrors.display(accessors.valueType(setter));
                diagnostics.error(sources.reportable(setter, members.type()), Members.path(setter)
                        + ": a setter without a getter; declare: abstract " + type + " " + name + "()");
            }
            return Optional.empty();
        }
        TypeMirror type = members.signature(getter).getReturnType();
        Element where = sources.reportable(getter, members.type());
        boolean isKey = members.keys().contains(name);
        boolean isAlarm = !isKey && mirrors.is(type, Names.ALARM);
        ShapeReader reader = new ShapeReader(mirrors, diagnostics, mirrors.packageOf(members.type()),
                TypeQualifier.forSubclass(members.base(), mirrors), isKey ? Usage.KEY : Usage.STATE);
        Optional<Shape> shape = isAlarm ? Optional.of(Property.ALARM)
                : reader.readDeclared(getter, type, where, Members.path(getter))
                        .map(read -> withKeys(read, getter, reader));
        shape.filter(_ -> mirrors.has(members.type(), Names.IN_BROWSER))
                .flatMap(Shapes::beyondPages)
                .ifPresent(part -> diagnostics.error(where, Shapes.notForPages(Members.path(getter), part)));
        int maxLength = shape.orElse(null) instanceof Shape.Growing list && list.kind().isView()
                ? maxLengths.ofList(getter, list, where, Members.path(getter))
                : maxLengths.ofGetter(getter, type, where, Members.path(getter));
        if (isKey) {
            refuseSetters(accessors, members);
            return shape.map(read -> new Property(name, mirrors.formerNames(getter), read, maxLength, getter,
                    Optional.empty()));
        }
        if (isAlarm || isView(type)) {
            for (ExecutableElement superfluous : accessors.setters()) {
                diagnostics.error(sources.reportable(superfluous, members.type()), Members.path(superfluous) + ": "
                        + mirrors.display(type) + " is modified in place; remove the setter");
            }
            return shape.map(read -> new Property(name, mirrors.formerNames(getter), read, maxLength, getter,
                    Optional.empty()));
        }
        if (accessors.setters().isEmpty()) {
            diagnostics.error(where,
                    Members.path(getter) + ": a getter without a setter; declare: abstract void " + name
                            + "(" + mirrors.display(type) + " value)");
        }
        Optional<ExecutableElement> setter = matchingSetter(type, accessors, members);
        return setter.isEmpty() ? Optional.empty()
                : shape.map(read -> new Property(name, mirrors.formerNames(getter), read, maxLength, getter, setter));
    }

    /** The accessor of a plain class's map says what the texts of its keys stand for. */
    private Shape withKeys(Shape shape, ExecutableElement getter, ShapeReader reader) {
        return !(shape instanceof Shape.Growing map) ? shape
                : new Shape.Growing(map.type(), map.kind(), map.element(), mirrors.annotation(getter, Names.KEYED_BY)
                        .flatMap(keys -> reader.read((TypeMirror) mirrors.value(keys, "value").getValue(), getter,
                                Members.path(getter))));
    }

    /** An instance gets its key at birth, before any handler runs. */
    private void refuseSetters(Accessors accessors, Members members) {
        for (ExecutableElement setter : accessors.setters()) {
            diagnostics.error(sources.reportable(setter, members.type()),
                    Members.path(setter) + ": an instance keeps the key it was born with; remove the setter");
        }
    }

    private boolean isView(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED
                && GrowingKind.of(ClassName.get(mirrors.element((DeclaredType) type))).isPresent();
    }

    private Optional<ExecutableElement> matchingSetter(TypeMirror type, Accessors accessors, Members members) {
        Optional<ExecutableElement> match = Optional.empty();
        for (ExecutableElement setter : accessors.setters()) {
            TypeMirror taken = accessors.valueType(setter);
            if (mirrors.types().isSameType(taken, type)) {
                match = Optional.of(setter);
            } else {
                diagnostics.error(sources.reportable(setter, members.type()),
                        Members.path(setter) + ": the setter takes "
                                + mirrors.display(taken) + ", but the getter returns " + mirrors.display(type)
                                + "; use one type for both");
            }
        }
        return match;
    }
}
