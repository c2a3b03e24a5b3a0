package io.kay.internal.processor.write;

import java.util.Optional;

import com.palantir.javapoet.CodeBlock;

import io.kay.internal.processor.model.Shape;

/** Writes the expressions in which an {@code Optional} and a reference that may be null differ. */
final class OptionCode {

    private OptionCode() {}

    // Optional.empty()
    static CodeBlock absent(Shape.Option option) {
        return option.isNullable() ? CodeBlock.of("null") : CodeBlock.of("$T.empty()", Optional.class);
    }

    // Optional.of(nextPoint(block))
    static CodeBlock of(Shape.Option option, CodeBlock content) {
        return option.isNullable() ? content : CodeBlock.of("$T.of($L)", Optional.class, content);
    }

    // point.isPresent()
    static CodeBlock isPresent(Shape.Option option, Object value) {
        return CodeBlock.of(option.isNullable() ? "$L != null" : "$L.isPresent()", value);
    }

    // point.get()
    static CodeBlock content(Shape.Option option, Object value) {
        return CodeBlock.of(option.isNullable() ? "$L" : "$L.get()", value);
    }
}
