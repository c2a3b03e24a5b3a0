package io.kay.internal.processor.write;

import java.util.List;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;

/** A number at a fixed offset of a row. During a handler it lies in a field of the flyweight, or in the stage. */
record Cell(Scalar scalar, int offset) {

    static final Cell ID = new Cell(Scalar.LONG, 0);

    /** The cells of a value; none for texts, alarms, lists and what grows. */
    static List<Cell> of(RowLayout.Field field) {
        if (field.shape() instanceof Shape.Value(_, JdkValue value)) {
            return value.eachPart((part, at) -> new Cell(part.scalar(), field.offset() + at));
        }
        return field.isAlarm() ? List.of()
                : field.scalar().stream().map(scalar -> new Cell(scalar, field.offset())).toList();
    }

    TypeName type() {
        return scalar == Scalar.BOOLEAN ? TypeName.BOOLEAN : scalar.storedType();
    }

    /** The name of its field and of its two methods in the flyweight. */
    String name() {
        return "cell$" + offset;
    }

    // cell$8()
    CodeBlock get() {
        return CodeBlock.of("$L()", name());
    }

    // cell$8(value)
    CodeBlock set(CodeBlock value) {
        return CodeBlock.of("$L($L)", name(), value);
    }

    // stage.word(1)
    //
    // (int) stage.bits(…)
    CodeBlock getFromStage() {
        CodeBlock bits = scalar.size() < Long.BYTES ? CodeBlock.of("stage.bits($L, $L)", offset, scalar.size())
                : offset % Long.BYTES == 0 ? CodeBlock.of("stage.word($L)", offset / Long.BYTES)
                        : CodeBlock.of("stage.halves($L)", offset);
        return switch (scalar) {
            case LONG -> bits;
            case DOUBLE -> CodeBlock.of("$T.longBitsToDouble($L)", Double.class, bits);
            case FLOAT -> CodeBlock.of("$T.intBitsToFloat((int) $L)", Float.class, bits);
            case BOOLEAN -> CodeBlock.of("(byte) $L != 0", bits);
            case BYTE, SHORT, CHAR, INT -> CodeBlock.of("($T) $L", type(), bits);
        };
    }

    // stage.word(1, value)
    //
    // stage.bits(…, 4, value)
    CodeBlock setInStage() {
        CodeBlock bits = switch (scalar) {
            case DOUBLE -> CodeBlock.of("$T.doubleToRawLongBits(value)", Double.class);
            case FLOAT -> CodeBlock.of("$T.floatToRawIntBits(value)", Float.class);
            case BOOLEAN -> CodeBlock.of("value ? 1 : 0");
            case BYTE, SHORT, CHAR, INT, LONG -> CodeBlock.of("value");
        };
        if (scalar.size() < Long.BYTES) {
            return CodeBlock.of("stage.bits($L, $L, $L)", offset, scalar.size(), bits);
        }
        return offset % Long.BYTES == 0 ? CodeBlock.of("stage.word($L, $L)", offset / Long.BYTES, bits)
                : CodeBlock.of("stage.halves($L, $L)", offset, bits);
    }

    /** A mask as a literal. */
    static String hex(long mask) {
        return "0x" + Long.toHexString(mask) + "L";
    }
}
