package io.kay.internal.processor.write;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes the constants for queries, the file {@code Car__Fields}. They have the names that {@code QuerySchema} gives.
 * No other generated class uses it, so a page does not compile it.
 */
public final class FieldsWriter {

    private static final String PACKAGE = "io.kay.query";
    private static final ClassName FIELD = ClassName.get(PACKAGE, "Field");
    private static final ClassName ID = ClassName.get("io.kay", "Id");
    private static final ClassName STRING = ClassName.get(String.class);
    private static final ClassName DECIMAL = ClassName.get(BigDecimal.class);

    private final Mirrors mirrors;
    private final ActorModel actor;
    private final Map<String, FieldSpec> constants = new LinkedHashMap<>();

    /** The paths of the nullable values. */
    private final List<String> nullable = new ArrayList<>();
    private final Set<String> named = new HashSet<>();

    public FieldsWriter(Mirrors mirrors, ActorModel actor) {
        this.mirrors = mirrors;
        this.actor = actor;
    }

    // public final class …__Fields {
    public JavaFile write() {
        if (!actor.rows().fields().containsKey("id")
                && actor.rows().properties().stream().noneMatch(each -> each.isKey() && each.name().equals("id"))) {
            scalar("id", ParameterizedTypeName.get(ID, actor.name()));
        }
        for (RowLayout.Field field : actor.rows().fields().values()) {
            field(field.path(), field);
        }
        // These come last, so that marking a record as nullable renames no other constant.
        nullable.removeAll(named);
        nullable.forEach(path -> add(path, FIELD.nestedClass("Whole"), List.of()));
        ClassName name = Names.fields(actor.name());
        TypeSpec.Builder fields = TypeSpec.classBuilder(name)
                .addJavadoc("The fields of {@link $T}, for queries.\n", actor.name())
                .addAnnotations(Names.generatedAnnotations(mirrors, actor.type()))
                .addModifiers(Modifier.FINAL)
                .addOriginatingElement(actor.type())
                .addFields(constants.values())
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build());
        if (actor.type().getModifiers().contains(Modifier.PUBLIC)) {
            fields.addModifiers(Modifier.PUBLIC);
        }
        return JavaFile.builder(name.packageName(), fields.build()).indent("    ").build();
    }

    private void field(String path, RowLayout.Field field) {
        if (field.isHidden()) {
            if (path.endsWith(RowLayout.flagOf(""))) {
                nullable.add(path.substring(0, path.lastIndexOf('.')));
            }
        } else if (field.shape() instanceof Shape.Growing growing) {
            growing(path, growing);
        } else if (field.form().map(Shape.Composite::origin).orElse(null) instanceof Shape.Origin.Converted converted
                && converted.form().startsWith("$")) {
            add(path, FIELD, List.of(Names.raw(field.declaredType()), actor.name()), field.declaredType());
        } else {
            scalar(path, field.isAlarm() ? ClassName.get(Instant.class) : field.declaredType());
        }
    }

    private void growing(String path, Shape.Growing growing) {
        switch (growing.kind() == GrowingKind.TEXT_LIST && growing.element().isPresent() ? GrowingKind.RECORD_LIST
                : growing.kind()) {
            case INT_LIST -> list(path, TypeName.INT);
            case LONG_LIST -> list(path, TypeName.LONG);
            case DOUBLE_LIST -> list(path, TypeName.DOUBLE);
            case ID_LIST -> list(path, idOf(growing));
            case TEXT_LIST -> list(path, STRING);
            case RECORD_LIST -> {
                RowLayout.Field plain = RowLayout.of(growing.element().orElseThrow()).fields().get("");
                collection(path, plain == null ? ClassName.get(Void.class) : plain.declaredType());
                elements(plain == null ? path : path + ".value", growing);
            }
            case LONG_MAP, LONG_TEXT_MAP -> map(path, TypeName.LONG, growing);
            case ID_MAP, ID_TEXT_MAP -> map(path, idOf(growing), growing);
            case TEXT_MAP -> map(path, growing.key().map(Shape::type).orElse(STRING), growing);
            case BYTES, EXTERNAL -> {
                // they cannot be compared
            }
        }
    }

    private static TypeName idOf(Shape.Growing growing) {
        return growing.type() instanceof ParameterizedTypeName generic
                ? ParameterizedTypeName.get(ID, generic.typeArguments().getFirst())
                : ID;
    }

    private void list(String path, TypeName element) {
        collection(path, element);
        scalar(path + ".value", element);
    }

    private void map(String path, TypeName key, Shape.Growing growing) {
        collection(path, key);
        scalar(path + ".key", key);
        elements(path + ".value", growing);
    }

    private void elements(String path, Shape.Growing growing) {
        RowLayout.of(growing.element().orElseThrow())
                .fields()
                .forEach((inside, field) -> {
                    boolean isFlagOfRecord = inside.equals(RowLayout.flagOf("")) && !path.endsWith(".value");
                    field(inside.isEmpty() ? path : path + (isFlagOfRecord ? ".value." : ".") + inside, field);
                });
    }

    private void collection(String path, TypeName element) {
        add(path, "CollectionField", Optional.empty(), element.box());
    }

    private void scalar(String path, TypeName declared) {
        TypeName type = declared.box();
        TypeName raw = type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
        switch (raw.toString()) {
            case "java.lang.String" -> add(path, "TextField", Optional.empty());
            case "java.lang.Byte", "java.lang.Short", "java.lang.Integer", "java.lang.Long", "java.math.BigDecimal",
                    "java.math.BigInteger" ->
                add(path, "NumberField", Optional.of(raw), type, DECIMAL);
            case "java.lang.Float", "java.lang.Double" ->
                add(path, "NumberField", Optional.of(raw), type, TypeName.DOUBLE.box());
            case "java.time.Duration" -> add(path, "NumberField", Optional.of(raw), type, type);
            case "io.kay.Answer" -> {
                // it cannot be compared
            }
            default -> add(path, "Field", Optional.of(raw), type);
        }
    }

    private void add(String path, String kind, Optional<TypeName> valueClass, TypeName... arguments) {
        add(path, ClassName.get(PACKAGE, kind), valueClass.stream().toList(), arguments);
    }

    // public static final Field<…> ID = new Field<>("id", Id.class);
    private void add(String path, ClassName field, List<TypeName> classes, TypeName... arguments) {
        named.add(path);
        String name = Names.constant(path);
        while (constants.containsKey(name) || name.equals("_")) { // as for position.x beside positionX
            name += "_";
        }
        TypeName type = ParameterizedTypeName.get(field,
                Stream.concat(Stream.of(actor.name()), Stream.of(arguments)).toArray(TypeName[]::new));
        constants.put(name, FieldSpec.builder(type, name, Modifier.PUBLIC, Modifier.STATIC, Modifier.FINAL)
                .addJavadoc("The field {@code $L}.\n", path)
                .initializer("new $T<>($S$L)", field, path,
                        CodeBlock.join(classes.stream().map(each -> CodeBlock.of(", $T.class", each)).toList(), ""))
                .build());
    }
}
