package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;

import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/** Writes the statements of codec methods that put values of fixed size at constant offsets of a block, or get them. */
record FixedOffsetCode(EnumConstants enums) {

    /**
     * Statements that put a value.
     *
     * @param expression the value; cheap enough to be repeated
     * @param path what an error calls the value
     * @param delta bytes from the start of the message
     */
    // block.putLong(offset + 34, present(message.k(), "Scalars.k").bits());
    void put(CodeBlock.Builder code, Shape shape, CodeBlock expression, String path, int delta, NameAllocator names) {
        CodeBlock present = shape.isReference() ? CodeBlock.of("present($L, $S)", expression, path) : expression;
        switch (shape) {
            case Shape.Primitive primitive ->
                code.addStatement("block.put$L($L, $L)", primitive.scalar().blockSuffix(), offset(delta), present);
            case Shape.Address _ -> code.addStatement("block.putLong($L, $L.bits())", offset(delta), present);
            case Shape.Enumeration enumeration ->
                code.addStatement("block.putShort($L, $L)", offset(delta), enums.number(enumeration, present));
            case Shape.Value value -> {
                String local = names.newName("value");
                code.addStatement("$T $L = $L", value.type(), local, present);
                value.value()
                        .eachPart((part, at) -> code.addStatement("block.put$L($L, $L.$L())",
                                part.scalar().blockSuffix(), offset(delta + at), local, part.accessor()));
            }
            case Shape.Composite composite -> {
                String local = names.newName(Names.decapitalized(composite.simpleName()));
                code.addStatement("$T $L = $L", composite.type(), local, present);
                putComponents(code, composite, CodeBlock.of("$L", local), delta, names);
            }
            case Shape.Decimal _,Shape.Text _,Shape.Sequence _,Shape.Mapping _,Shape.Option _,Shape.Growing _ ->
                throw new IllegalArgumentException(path + " has no fixed size");
        }
    }

    /** Statements that put the components of a record that is not null. */
    // block.putDouble(offset + 42, point.x());
    // block.putFloat(offset + 50, point.y());
    void putComponents(CodeBlock.Builder code, Shape.Composite composite, CodeBlock record, int delta,
            NameAllocator names) {
        int next = delta;
        for (Shape.Component component : composite.components()) {
            CodeBlock value = CompositeCode.component(composite, record, component);
            put(code, component.shape(), value, composite.path(component), next, names);
            next += component.shape().fixedSize();
        }
    }

    /** An expression that gets a value. */
    // new Point(block.getDouble(offset + 42), block.getFloat(offset + 50))
    CodeBlock get(Shape shape, int delta) {
        return switch (shape) {
            case Shape.Primitive primitive ->
                CodeBlock.of("block.get$L($L)", primitive.scalar().blockSuffix(), offset(delta));
            case Shape.Address _ -> CodeBlock.of("new $T<>(block.getLong($L))", Names.ID, offset(delta));
            case Shape.Value value -> value.value()
                    .create((part, at) -> CodeBlock.of("block.get$L($L)", part.scalar().blockSuffix(),
                            offset(delta + at)));
            case Shape.Enumeration enumeration ->
                enums.constant(enumeration, CodeBlock.of("block.getShort($L) & 0xFFFF", offset(delta)));
            case Shape.Composite composite -> {
                List<CodeBlock> arguments = new ArrayList<>();
                int next = delta;
                for (Shape.Component component : composite.components()) {
                    arguments.add(get(component.shape(), next));
                    next += component.shape().fixedSize();
                }
                yield CompositeCode.create(composite, arguments);
            }
            case Shape.Decimal _,Shape.Text _,Shape.Sequence _,Shape.Mapping _,Shape.Option _,Shape.Growing _ ->
                throw new IllegalArgumentException(shape + " has no fixed size");
        };
    }

    // offset + 42
    private static CodeBlock offset(int delta) {
        return delta == 0 ? CodeBlock.of("offset") : CodeBlock.of("offset + $L", delta);
    }
}
