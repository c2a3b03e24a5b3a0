package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;

import io.kay.internal.processor.model.Shape;

/** Writes the fields with the constants of each enum that a generated class reads, as {@code values()} copies them. */
public final class EnumConstants {

    private static final ClassName ORDER = ClassName.get("io.kay.internal.message", "EnumOrder");

    private final Map<Shape.Enumeration, String> fields = new LinkedHashMap<>();

    /** The constant with this ordinal, which must be an {@code int}. */
    // COLOR_VALUES[block.nextShort() & 0xFFFF]
    CodeBlock constant(Shape.Enumeration type, CodeBlock ordinal) {
        return CodeBlock.of("$L[$L]", field(type), ordinal);
    }

    /** The number of constants. */
    // COLOR_VALUES.length
    CodeBlock count(Shape.Enumeration type) {
        return CodeBlock.of("$L.length", field(type));
    }

    /** The number under which a constant is stored, as a short. */
    // EnumOrder.number(COLOR_VALUES_NUMBERS, ….ordinal())
    CodeBlock number(Shape.Enumeration type, CodeBlock constant) {
        return CodeBlock.of("$T.number($L_NUMBERS, $L.ordinal())", ORDER, field(type), constant);
    }

    private String field(Shape.Enumeration type) {
        return fields.computeIfAbsent(type, _ -> newName(type.type()));
    }

    private String newName(ClassName type) {
        String simpleName = type.simpleName().substring(type.simpleName().lastIndexOf('.') + 1);
        String name = simpleName.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_").toUpperCase(Locale.ROOT);
        String unique = name + "_VALUES";
        for (int i = 2; fields.containsValue(unique); i++) {
            unique = name + "_VALUES_" + i;
        }
        return unique;
    }

    /** The fields for all enums that were used. */
    // private static final Color[] COLOR_VALUES = EnumOrder.byNumber(Color.values(), …);
    public List<FieldSpec> fieldSpecs() {
        List<FieldSpec> specs = new ArrayList<>();
        Modifier[] constant = {Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL};
        fields.forEach((type, name) -> {
            specs.add(FieldSpec.builder(ArrayTypeName.of(type.type()), name, constant)
                    .initializer("$T.byNumber($T.values()$L)", ORDER, type.type(),
                            type.constants()
                                    .stream()
                                    .map(each -> CodeBlock.of(", $S", each))
                                    .collect(CodeBlock.joining("")))
                    .build());
            specs.add(FieldSpec.builder(short[].class, name + "_NUMBERS", constant)
                    .initializer("$T.numbers($L)", ORDER, name)
                    .build());
        });
        return specs;
    }
}
