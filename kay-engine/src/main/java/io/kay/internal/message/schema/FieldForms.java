package io.kay.internal.message.schema;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Decimals;
import io.kay.internal.message.PackedCodec;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.Pair;
import io.kay.message.Block;

/** The forms that a field of a layout can have. */
public final class FieldForms {

    private FieldForms() {}

    /** The form that generated code or a stored layout names. */
    public static FieldForm named(String name) {
        return name.startsWith("=") ? new Packed(name.substring(1))
                : name.startsWith(":") ? new Keys(name.substring(1)) : new Converted(name);
    }

    /** A class that is stored as another one. The name is that of its {@link Form}. */
    public record Converted(String name) implements FieldForm {

        private static final Map<String, Optional<Form>> OF_JDK = new ConcurrentHashMap<>();

        /** Empty for a converter of the user, which only the actor's class can tell. */
        public Optional<Form> ofJdk() {
            return OF_JDK.computeIfAbsent(name, Form::named);
        }

        @Override
        public Object show(Object stored, @Nullable Object rest) {
            return ofJdk().filter(Form::isShownAsItself)
                    .map(form -> form.fromStored(rest == null ? stored : new Pair<>(stored, rest)))
                    .orElse(stored);
        }
    }

    /** A map whose keys are stored as the texts of values that have this schema. */
    public record Keys(String schema) implements FieldForm {

        @Override
        public String name() {
            return ":" + schema;
        }

        @Override
        public Object show(Object stored, @Nullable Object rest) {
            return stored;
        }
    }

    /** Bytes that hold a value of this schema, such as a collection inside a record. No bytes are an empty collection. */
    public record Packed(String schema) implements FieldForm {

        @Override
        public String name() {
            return "=" + schema;
        }

        @Override
        public boolean isPacked() {
            return true;
        }

        @Override
        public Object show(Object stored, @Nullable Object rest) {
            return DeepValues.call(() -> Objects
                    .requireNonNull(next(SchemaParser.ofLoaded(schema), PackedCodec.open((byte[]) stored))));
        }
    }

    /** The next value of a block, in the classes that {@link StateReader} gives. It runs no code of the user. */
    private static @Nullable Object next(Schema schema, Block block) {
        return switch (schema) {
            case Schema.Fixed fixed -> StateReader.fixed(fixed.kind(), take(block, fixed.bytes()));
            case Schema.Text _ -> block.nextString();
            case Schema.Decimal _ -> Decimals.next(block);
            case Schema.Enumeration(List<String> constants) -> constants.get(Short.toUnsignedInt(block.nextShort()));
            case Schema.Option(Schema element) -> block.nextBoolean() ? next(element, block) : null;
            case Schema.Sequence(Schema.Fixed(FieldKind kind)) when kind == FieldKind.BYTE -> block.nextBytes();
            case Schema.Sequence(Schema element) -> elements(element, block);
            case Schema.Mapping mapping -> entries(mapping, block);
            case Schema.Composite composite -> {
                Map<String, @Nullable Object> parts = new LinkedHashMap<>();
                composite.components().forEach(part -> parts.put(part.name(), next(part.schema(), block)));
                yield parts;
            }
            case Schema.Recursion recursion -> next(recursion.record(), block);
            case Schema.Named(String name, Schema stored) -> {
                Converted form = new Converted(name);
                Object value = Objects.requireNonNull(next(stored, block));
                yield value instanceof Map<?, ?> pair && form.ofJdk().isPresent()
                        ? form.show(Objects.requireNonNull(pair.get("first")), pair.get("rest"))
                        : form.show(value, null);
            }
        };
    }

    private static List<@Nullable Object> elements(Schema element, Block block) {
        List<@Nullable Object> elements = new ArrayList<>();
        for (int left = block.nextInt(); left > 0; left--) {
            elements.add(next(element, block));
            block.seek(block.cursor() + (element.isEmpty() ? 1 : 0));
        }
        return elements;
    }

    /** A map with text keys is a sorted map, which tells it from a record. */
    private static Map<Object, @Nullable Object> entries(Schema.Mapping mapping, Block block) {
        boolean byText = !(mapping.key() instanceof Schema.Fixed);
        Map<Object, @Nullable Object> entries = byText ? new TreeMap<>() : new LinkedHashMap<>();
        for (int left = block.nextInt(); left > 0; left--) {
            Object key = Objects.requireNonNull(next(mapping.key(), block));
            entries.put(byText ? key.toString() : key, next(mapping.value(), block));
        }
        return entries;
    }

    private static byte[] take(Block block, int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = block.nextByte();
        }
        return bytes;
    }
}
