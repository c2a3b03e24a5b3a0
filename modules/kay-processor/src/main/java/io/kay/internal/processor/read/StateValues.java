package io.kay.internal.processor.read;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Finds the user's records and classes whose fields kay stores as part of a field or getter. */
public record StateValues(Mirrors mirrors, Element state) {

    /** Those in a type, at any depth. */
    public Set<TypeElement> in(TypeMirror type) {
        Set<TypeElement> found = new LinkedHashSet<>();
        collect(type, found);
        return found;
    }

    private void collect(TypeMirror type, Set<TypeElement> found) {
        if (type instanceof ArrayType array) {
            collect(array.getComponentType(), found);
        }
        if (type.getKind() != TypeKind.DECLARED || mirrors.is(type, ClassName.get("io.kay", "External"))
                || mirrors.has(mirrors.element(type), Names.ACTOR_TYPE) || isConverted(type)) {
            return;
        }
        ((DeclaredType) type).getTypeArguments().forEach(argument -> collect(argument, found));
        TypeElement value = mirrors.element(type);
        if ((value.getKind() == ElementKind.CLASS || mirrors.isRecord(value)) && !ValueClasses.isForeign(value)
                && found.add(value)) {
            new ValueClasses(mirrors).fields(value).forEach(field -> collect(field.asType(), found));
        }
    }

    /** Whether a converter of the user's decides what is stored of a class. */
    public boolean isConverted(TypeMirror type) {
        Converters converters = new Converters(mirrors);
        Types types = mirrors.types();
        return Stream.of(state, mirrors.element(type))
                .flatMap(user -> converters.namedFor(user).stream())
                .flatMap(named -> converters.read(named).stream())
                .anyMatch(converter -> types.isSubtype(types.erasure(type), types.erasure(converter.value())));
    }
}
