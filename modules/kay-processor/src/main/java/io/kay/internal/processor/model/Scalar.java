package io.kay.internal.processor.model;

import javax.lang.model.type.TypeKind;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.source.Names;

/** The primitive types, and how blocks and rows call them. */
public enum Scalar {

    BOOLEAN("Boolean", 1), BYTE("Byte", Byte.BYTES), SHORT("Short", Short.BYTES), CHAR("Char", Character.BYTES),
    INT("Int", Integer.BYTES), LONG("Long", Long.BYTES), FLOAT("Float", Float.BYTES), DOUBLE("Double", Double.BYTES);

    private final String blockSuffix;
    private final int size;

    Scalar(String blockSuffix, int size) {
        this.blockSuffix = blockSuffix;
        this.size = size;
    }

    public static Scalar of(TypeKind primitive) {
        return valueOf(primitive.name());
    }

    /** The end of the names of methods of {@code Block}: {@code putDouble}, {@code nextDouble}. */
    public String blockSuffix() {
        return blockSuffix;
    }

    /** Bytes. */
    public int size() {
        return size;
    }

    /** Whether it is a whole number, a character or a boolean: these are equal in all languages if their bytes are. */
    boolean isExact() {
        return this != FLOAT && this != DOUBLE;
    }

    /** The name of its layout in {@code RowAccess}. */
    public String rowConstant() {
        return this == BOOLEAN ? BYTE.name() : name();
    }

    /** The type of its bytes, whatever they stand for. */
    public TypeName storedType() {
        return switch (this) {
            case BOOLEAN, BYTE -> TypeName.BYTE;
            case SHORT -> TypeName.SHORT;
            case CHAR -> TypeName.CHAR;
            case INT -> TypeName.INT;
            case LONG -> TypeName.LONG;
            case FLOAT -> TypeName.FLOAT;
            case DOUBLE -> TypeName.DOUBLE;
        };
    }

    /** Reads its bytes from a row, whatever they stand for. */
    // chunk.get(RowAccess.LONG, row + 8)
    public CodeBlock getStored(CodeBlock distance) {
        return CodeBlock.of("chunk.get($T.$L, row + $L)", Names.ROW_ACCESS, rowConstant(), distance);
    }

    /** Reads it from a row. */
    // chunk.get(RowAccess.LONG, row + 8)
    public CodeBlock getFromRow(CodeBlock distance) {
        return this == BOOLEAN
                ? CodeBlock.of("$T.getBoolean(chunk, row + $L)", Names.ROW_ACCESS, distance)
                : CodeBlock.of("chunk.get($T.$L, row + $L)", Names.ROW_ACCESS, name(), distance);
    }

    /** Writes it to a row. */
    // chunk.set(RowAccess.LONG, row + 8, due)
    public CodeBlock setInRow(CodeBlock distance, CodeBlock value) {
        return this == BOOLEAN
                ? CodeBlock.of("$T.setBoolean(chunk, row + $L, $L)", Names.ROW_ACCESS, distance, value)
                : CodeBlock.of("chunk.set($T.$L, row + $L, $L)", Names.ROW_ACCESS, name(), distance, value);
    }
}
