package io.kay.internal.processor.write;

import static io.kay.internal.processor.source.Names.overriding;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/** Writes the codecs of one actor type for the values that it stores in the encoding of messages. */
final class PackedCodecs {

    private final ClassName definition;
    private final Map<String, TypeSpec> codecs = new LinkedHashMap<>();

    PackedCodecs(ClassName definition) {
        this.definition = definition;
    }

    /** The codec of a value, which errors call by its path. */
    // Packed0.INSTANCE
    CodeBlock instance(Shape.Origin.Packed packed, String path) {
        ClassName next = definition.nestedClass("Packed" + codecs.size());
        TypeSpec codec = codecs.computeIfAbsent(path + Schemas.identity(packed.content()) + packed.levelsAround(),
                _ -> write(next, packed, path));
        return CodeBlock.of("$T.INSTANCE", definition.nestedClass(codec.name()));
    }

    Collection<TypeSpec> typeSpecs() {
        return codecs.values();
    }

    // private static final class Packed0 extends DeepCodec<…> {
    //     static final Packed0 INSTANCE = new Packed0();
    private static TypeSpec write(ClassName name, Shape.Origin.Packed packed, String path) {
        Shape content = packed.content();
        EnumConstants enums = new EnumConstants();
        RecordMethods records = new RecordMethods(enums);
        CodeBlock value = CodeBlock.of("value");
        CodeBlock.Builder bound = CodeBlock.builder();
        CursorCode measuring = records.cursorCode(bound, String.valueOf(packed.levelsAround() + 1));
        bound.addStatement("int bound = $L", measuring.constantBound(content));
        measuring.bound(content, value, path, "values");
        CodeBlock.Builder put = CodeBlock.builder();
        records.cursorCode(put).put(content, value, path, "values");
        CodeBlock.Builder next = CodeBlock.builder();
        CodeBlock result = records.cursorCode(next).next(content, "values");
        return TypeSpec.classBuilder(name)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .superclass(ParameterizedTypeName.get(ClassName.get("io.kay.internal.dispatch.plain", "DeepCodec"),
                        content.type()))
                .addField(FieldSpec.builder(name, "INSTANCE", Modifier.STATIC, Modifier.FINAL)
                        .initializer("new $T()", name)
                        .build())
                .addMethod(overriding("bound").returns(int.class)
                        .addParameter(content.type(), "value")
                        .addCode(bound.addStatement("return bound").build())
                        .build())
                .addMethod(overriding("put").addParameter(Names.BLOCK, "block")
                        .addParameter(content.type(), "value")
                        .addCode(put.build())
                        .build())
                .addMethod(overriding("next").returns(content.type())
                        .addParameter(Names.BLOCK, "block")
                        .addCode(next.addStatement("return $L", result).build())
                        .build())
                .addMethods(records.methods())
                .addFields(enums.fieldSpecs())
                .build();
    }
}
