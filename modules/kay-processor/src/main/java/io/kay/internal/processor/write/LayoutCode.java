package io.kay.internal.processor.write;

import java.util.List;
import java.util.Optional;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/** Writes the {@code StateField}s of a layout: where values lie, for readers that use no generated code. */
public final class LayoutCode {

    private LayoutCode() {}

    /** The description of a field of a row. */
    static CodeBlock field(RowLayout.Field field, ElementCodecs elements) {
        return completed(field, now(field, elements));
    }

    /** The description of a field of an element, where a decimal is always a text. */
    static CodeBlock ofElement(RowLayout.Field field, ElementCodecs elements) {
        return completed(field, field.shape() instanceof Shape.Decimal ? of(field, "DECIMAL") : now(field, elements));
    }

    // StateField.of("pieces", FieldKind.INT, 0)
    //
    // StateField.of("year", FieldKind.INT, …).as(FieldForms.named("Year"))
    private static CodeBlock completed(RowLayout.Field field, CodeBlock basic) {
        CodeBlock now = basic;
        if (field.isBoundedList()) {
            now = CodeBlock.of("$L.bounded($L)", now, field.maxLength());
        }
        Optional<String> form = form(field);
        if (form.isPresent()) {
            now = CodeBlock.of("$L.as($T.named($S))", now,
                    ClassName.get("io.kay.internal.message.schema", "FieldForms"),
                    form.get());
        }
        return field.formerly().isEmpty() ? now
                : CodeBlock.of("$L.formerly($L)", now, CodeBlock.join(
                        field.formerly().stream().map(name -> CodeBlock.of("$S", name)).toList(), ", "));
    }

    /** The name of a field's form, as the engine's {@code FieldForms} reads it. */
    private static Optional<String> form(RowLayout.Field field) {
        if (field.shape() instanceof Shape.Growing map && map.key().isPresent()) {
            return map.key().map(key -> ":" + Schemas.of(key));
        }
        return field.form()
                .map(value -> value.origin() instanceof Shape.Origin.Converted converted ? converted.form()
                        : "=" + Schemas.declared(value));
    }

    // StateField.enumeration("color", 172, List.of("RED", "GREEN", "DARK_BLUE"))
    private static CodeBlock now(RowLayout.Field field, ElementCodecs elements) {
        return switch (field.shape()) {
            case Shape.Primitive primitive -> of(field, field.isAlarm() ? "ALARM" : primitive.scalar().name());
            case Shape.Address _ -> of(field, "ID");
            case Shape.Value value -> of(field, value.value().kind());
            case Shape.Decimal _ -> CodeBlock.of("$T.decimal($S, $L)", Names.STATE_FIELD, field.name(), field.offset());
            case Shape.Text _ when field.grows() -> of(field, "STRING");
            case Shape.Growing growing when (growing.kind() == GrowingKind.TEXT_LIST && growing.element().isEmpty())
                    || growing.element().orElse(null) instanceof Shape.Text ->
                CodeBlock.of("$T.texts($S, $T.$L, $L)", Names.STATE_FIELD, field.name(), Names.FIELD_KIND,
                        growing.kind().name(), field.offset());
            case Shape.Growing growing when growing.element().isPresent() -> records(field, growing, elements);
            case Shape.Growing growing -> of(field, growing.kind().name());
            case Shape.Text _ -> CodeBlock.of("$T.text($S, $L, $L)", Names.STATE_FIELD, field.name(), field.offset(),
                    field.maxLength());
            case Shape.Enumeration enumeration -> CodeBlock.of("$T.enumeration($S, $L, $L)", Names.STATE_FIELD,
                    field.name(), field.offset(), listOf(enumeration.constants()
                            .stream()
                            .map(constant -> CodeBlock.of("$S", constant))
                            .toList(), ", "));
            case Shape.Composite _,Shape.Sequence _,Shape.Mapping _,Shape.Option _ ->
                throw new IllegalArgumentException(field.name());
        };
    }

    // StateField.of("price", FieldKind.LONG, 8)
    private static CodeBlock of(RowLayout.Field field, String kind) {
        return CodeBlock.of("$T.of($S, $T.$L, $L)", Names.STATE_FIELD, field.name(), Names.FIELD_KIND, kind,
                field.offset());
    }

    // StateField.records("items", FieldKind.RECORD_LIST, 8, ItemElement.INSTANCE.bytes(),
    //         ItemElement.INSTANCE.fields())
    private static CodeBlock records(RowLayout.Field field, Shape.Growing growing, ElementCodecs elements) {
        CodeBlock codec = elements.instance(growing.element().orElseThrow());
        return CodeBlock.of("$T.records($S, $T.$L, $L, $L.bytes(), $L.fields())", Names.STATE_FIELD, field.name(),
                Names.FIELD_KIND, growing.kind().name(), field.offset(), codec, codec);
    }

    /** A list of values. */
    // List.of("RED", "GREEN", "DARK_BLUE")
    public static CodeBlock listOf(List<CodeBlock> items, String separator) {
        return CodeBlock.of("$T.of($L)", List.class, listed(items, separator));
    }

    /** The same with the type of the items, which takes the compiler long to infer if each has another one. */
    // List.<MessageCodec<?>>of(…)
    static CodeBlock listOf(ClassName generic, List<CodeBlock> items) {
        return CodeBlock.of("$T.<$T<?>>of($L)", List.class, generic, listed(items, ",\n"));
    }

    /** On lines of their own if the separator breaks lines. */
    // "RED", "GREEN", "DARK_BLUE"
    static CodeBlock listed(List<CodeBlock> items, String separator) {
        CodeBlock joined = CodeBlock.join(items, separator);
        return items.size() > 1 && separator.endsWith("\n") ? CodeBlock.of("\n$L", joined) : joined;
    }
}
