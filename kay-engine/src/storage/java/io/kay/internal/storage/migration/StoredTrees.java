package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.PackedCodec;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.message.Block;

/** Reads stored values as {@link ValueTrees}. It runs no code of the user. */
final class StoredTrees {

    private StoredTrees() {}

    /** The value at the cursor of a block. */
    static @Nullable Object of(Schema schema, Block block) {
        return switch (schema) {
            case Schema.Option(Schema element) -> block.nextBoolean() ? of(element, block) : null;
            case Schema.Named named -> of(named.stored(), block);
            case Schema.Recursion recursion -> of(recursion.record(), block);
            case Schema.Composite whole -> {
                Map<String, @Nullable Object> parts = new HashMap<>();
                whole.components().forEach(part -> parts.put(part.name(), of(part.schema(), block)));
                yield parts;
            }
            case Schema.Sequence(Schema.Fixed(FieldKind kind)) when kind == FieldKind.BYTE ->
                new ValueTrees.Bytes(block.nextBytes());
            case Schema.Sequence(Schema element) -> {
                List<@Nullable Object> elements = new ArrayList<>();
                for (int left = block.nextInt(); left > 0; left--) {
                    elements.add(of(element, block));
                    block.seek(block.cursor() + (element.isEmpty() ? 1 : 0));
                }
                yield elements;
            }
            case Schema.Mapping(Schema key, Schema value) -> IntStream.range(0, block.nextInt())
                    .mapToObj(_ -> Arrays.asList(of(key, block), of(value, block)))
                    .toList();
            default -> Scalars.read(schema, block);
        };
    }

    /** The element of a list or map that consists of some fields. */
    static @Nullable Object of(List<StateField> fields, FieldBytes element) {
        Map<String, @Nullable Object> parts = new HashMap<>();
        for (StateField field : fields) {
            StateField rest = field.rest();
            if (field.isFlag() && element.isZero(field)) {
                put(parts, field.subject(), null);
            } else if (!field.isHidden() && FieldBytes.isPresent(field, element.bytes())) {
                put(parts, field.name(), rest == null ? of(field, element)
                        : Map.of("first", of(field, element), "rest", of(rest, element)));
            }
        }
        return parts.getOrDefault(StateField.PLAIN, parts);
    }

    private static Object of(StateField field, FieldBytes element) {
        byte[] bytes = element.get(field);
        if (field.isPacked()) {
            return Objects.requireNonNull(of(FieldSchemas.of(field), PackedCodec.open(bytes)));
        }
        return field.kind() != FieldKind.BYTES ? Scalars.read(field, bytes) : new ValueTrees.Bytes(bytes);
    }

    @SuppressWarnings("unchecked") // a name that a path goes through is that of a record
    private static void put(Map<String, @Nullable Object> parts, String path, @Nullable Object tree) {
        String[] names = path.split("\\.", 2);
        if (names.length == 1) {
            parts.put(path, tree);
        } else {
            Object inner = Objects.requireNonNull(parts.computeIfAbsent(names[0], _ -> new HashMap<>()));
            put((Map<String, @Nullable Object>) inner, names[1], tree);
        }
    }
}
