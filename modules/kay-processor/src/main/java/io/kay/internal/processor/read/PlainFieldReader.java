package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.PlainField.Kind;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/** Decides how each field of a plain class is loaded and stored. */
public final class PlainFieldReader {

    private PlainFieldReader() {}

    /** Those of superclasses come first. */
    public static List<PlainField> all(Mirrors mirrors, Members members) {
        List<PlainField> fields = new ArrayList<>();
        for (VariableElement field : mirrors.variableFields(members.type())) {
            fields.add(of(field, members.valueType(field), fields.size(), new ShapeProbe(mirrors, members.type())));
        }
        return List.copyOf(fields);
    }

    static PlainField of(VariableElement field, TypeMirror mirror, int index, ShapeProbe probe) {
        TypeName type = TypeName.get(mirror);
        Kind kind = kind(field, mirror, probe.mirrors());
        if (EnumSet.range(Kind.LIST, Kind.MAP).contains(kind) && probe.isComposite(mirror)) {
            kind = Kind.LARGE; // it has a converter
        }
        boolean isValue = EnumSet.range(Kind.SCALAR, Kind.LARGE).contains(kind);
        boolean mutable = isValue ? probe.isMutable(mirror)
                : EnumSet.range(Kind.LIST, Kind.MAP).contains(kind) && type instanceof ParameterizedTypeName
                        && probe.isMutable(((DeclaredType) mirror).getTypeArguments().getLast());
        if (isValue && mutable) {
            kind = type.equals(Names.SEEDED_RANDOM) && !Nullness.isMarked(field, mirror) ? Kind.RANDOM : Kind.MUTABLE;
        }
        return new PlainField(field, type, mirror, kind,
                type instanceof ParameterizedTypeName generic ? generic.typeArguments() : List.of(), mutable,
                1L << Math.min(index, Long.SIZE - 1));
    }

    private static Kind kind(VariableElement field, TypeMirror type, Mirrors mirrors) {
        if (mirrors.has(field, Names.KEY)) {
            return Kind.GIVEN;
        } else if (type.getKind() != TypeKind.DECLARED) {
            return type.getKind().isPrimitive() ? Kind.SCALAR
                    : TypeName.get(type).equals(ArrayTypeName.of(TypeName.BYTE)) ? Kind.BYTES : Kind.LARGE;
        }
        TypeElement named = mirrors.element(type);
        return switch (named.getQualifiedName().toString()) {
            case "java.lang.String" -> Kind.TEXT;
            case "java.math.BigDecimal", "java.util.Optional" -> Kind.LARGE;
            case "java.util.List", "java.util.Collection" -> Kind.LIST;
            case "java.util.Set" -> Kind.SET;
            case "java.util.Map" -> Kind.MAP;
            case "io.kay.World" -> Kind.WORLD;
            case "io.kay.Alarm" -> Kind.ALARM;
            case "io.kay.External" -> Kind.GIVEN;
            case "io.kay.Id" -> field.getSimpleName().contentEquals("id") ? Kind.OWN_ID : Kind.SMALL;
            default ->
                named.getKind() == ElementKind.ENUM ? Kind.SCALAR : mirrors.isRecord(named) ? Kind.LARGE : Kind.SMALL;
        };
    }
}
