package io.kay.internal.message.schema;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.row.FieldKind;

/** Finds the answer handles in the messages of one class. It reads by the schema, so it runs no user code. Any thread. */
public final class HandleFinder {

    private final Schema schema;

    private HandleFinder(Schema schema) {
        this.schema = schema;
    }

    /**
     * The finder for a class; null if its messages have no handles.
     *
     * @param declaredSchema of the class, with the names of records that contain themselves
     */
    public static @Nullable HandleFinder of(String declaredSchema) {
        if (!declaredSchema.contains("answer")) { // spares a start the parsing of nearly all schemas
            return null;
        }
        Schema schema = SchemaParser.parse(declaredSchema.replace(" with a key", "")); // the key follows the components
        return hasHandle(schema) ? new HandleFinder(schema) : null;
    }

    private static boolean hasHandle(Schema schema) {
        return switch (schema) {
            case Schema.Fixed fixed -> fixed.kind() == FieldKind.ANSWER;
            case Schema.Sequence sequence -> hasHandle(sequence.element());
            case Schema.Mapping mapping -> hasHandle(mapping.key()) || hasHandle(mapping.value());
            case Schema.Named named -> hasHandle(named.stored());
            case Schema.Option option -> hasHandle(option.element());
            case Schema.Composite composite ->
                composite.components().stream().anyMatch(component -> hasHandle(component.schema()));
            case Schema.Enumeration _,Schema.Text _,Schema.Decimal _,Schema.Recursion _ -> false;
        };
    }

    /** The handles in a payload that lead somewhere, in their order. */
    public Set<Answer<?>> in(byte[] payload) {
        Set<Answer<?>> found = new LinkedHashSet<>();
        walk(schema, ByteBuffer.wrap(payload).order(ByteOrder.nativeOrder()), found);
        found.removeIf(AnswerHandles::leadsNowhere);
        return found;
    }

    private static void walk(Schema schema, ByteBuffer bytes, Set<Answer<?>> found) {
        switch (schema) {
            case Schema.Fixed fixed when fixed.kind() == FieldKind.ANSWER ->
                found.add(Answer.ofBits(bytes.getLong(), bytes.getLong()));
            case Schema.Fixed fixed -> skip(bytes, fixed.bytes());
            case Schema.Enumeration _ -> skip(bytes, Short.BYTES);
            case Schema.Text _ -> {
                int header = bytes.getInt();
                skip(bytes, (header >>> 1) << (header & 1));
            }
            case Schema.Decimal _ -> {
                skip(bytes, Short.BYTES);
                skip(bytes, bytes.getInt());
            }
            case Schema.Sequence sequence when sequence.element().isEmpty() -> skip(bytes, bytes.getInt());
            case Schema.Sequence sequence -> {
                for (int left = bytes.getInt(); left > 0; left--) {
                    walk(sequence.element(), bytes, found);
                }
            }
            case Schema.Mapping mapping -> {
                for (int left = bytes.getInt(); left > 0; left--) {
                    walk(mapping.key(), bytes, found);
                    walk(mapping.value(), bytes, found);
                }
            }
            case Schema.Option option -> {
                if (bytes.get() != 0) {
                    walk(option.element(), bytes, found);
                }
            }
            case Schema.Composite composite ->
                composite.components().forEach(component -> walk(component.schema(), bytes, found));
            case Schema.Named named -> walk(named.stored(), bytes, found);
            case Schema.Recursion recursion -> walk(recursion.record(), bytes, found);
        }
    }

    private static void skip(ByteBuffer bytes, int length) {
        bytes.position(bytes.position() + length);
    }
}
