package io.kay.internal.processor.model;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;

/**
 * A class of the JDK whose values consist of some numbers. They travel and are state like a primitive.
 *
 * @param kind what {@code io.kay.internal.row.FieldKind} calls it
 * @param creation makes a value of its parts
 */
public record JdkValue(ClassName type, String kind, String creation, List<Part> parts) {

    private static final int LAST_NANO = 999_999_999;

    /** An answer handle, the one such class that is kay's own. */
    public static final JdkValue ANSWER = new JdkValue(ClassName.get("io.kay", "Answer"), "ANSWER", "$T.ofBits($L)",
            List.of(
                    new Part("high", Scalar.LONG, "high", Long.MIN_VALUE, Long.MAX_VALUE),
                    new Part("low", Scalar.LONG, "low", Long.MIN_VALUE, Long.MAX_VALUE)));

    private static final List<JdkValue> ALL = List.of(
            new JdkValue(ClassName.get(Instant.class), "INSTANT", "$T.ofEpochSecond($L)", List.of(
                    new Part("epochSecond", Scalar.LONG, "getEpochSecond", Instant.MIN.getEpochSecond(),
                            Instant.MAX.getEpochSecond()),
                    new Part("nano", Scalar.INT, "getNano", 0, LAST_NANO))),
            new JdkValue(ClassName.get(Duration.class), "DURATION", "$T.ofSeconds($L)", List.of(
                    new Part("seconds", Scalar.LONG, "getSeconds", Long.MIN_VALUE, Long.MAX_VALUE),
                    new Part("nano", Scalar.INT, "getNano", 0, LAST_NANO))),
            new JdkValue(ClassName.get(LocalDate.class), "LOCAL_DATE", "$T.ofEpochDay($L)", List.of(
                    new Part("epochDay", Scalar.LONG, "toEpochDay", LocalDate.MIN.toEpochDay(),
                            LocalDate.MAX.toEpochDay()))),
            new JdkValue(ClassName.get(UUID.class), "UUID", "new $T($L)", List.of(
                    new Part("high", Scalar.LONG, "getMostSignificantBits", Long.MIN_VALUE, Long.MAX_VALUE),
                    new Part("low", Scalar.LONG, "getLeastSignificantBits", Long.MIN_VALUE, Long.MAX_VALUE))),
            ANSWER);

    /**
     * A number that a value consists of.
     *
     * @param name what pages call it
     * @param accessor the method that returns it
     * @param least the least number that makes a value
     * @param greatest the greatest one
     */
    public record Part(String name, Scalar scalar, String accessor, long least, long greatest) {

        /** Whether some numbers make no value. */
        public boolean isLimited() {
            return least != Long.MIN_VALUE;
        }
    }

    /** The description of a class; empty if it is none of these. */
    public static Optional<JdkValue> of(ClassName type) {
        return ALL.stream().filter(value -> value.type.equals(type)).findFirst();
    }

    /** Bytes of all parts. */
    int size() {
        return parts.stream().mapToInt(part -> part.scalar().size()).sum();
    }

    /**
     * An expression for a value.
     *
     * @param read an expression that reads a part, given its offset from the start of the value
     */
    // Instant.ofEpochSecond(block.getLong(offset), block.getInt(offset + 8))
    public CodeBlock create(BiFunction<Part, Integer, CodeBlock> read) {
        return CodeBlock.of(creation, type, CodeBlock.join(eachPart(read), ", "));
    }

    /** The result of a function for each part, given its offset from the start of the value. */
    public <T> List<T> eachPart(BiFunction<Part, Integer, T> function) {
        List<T> results = new ArrayList<>();
        int offset = 0;
        for (Part part : parts) {
            results.add(function.apply(part, offset));
            offset += part.scalar().size();
        }
        return results;
    }
}
