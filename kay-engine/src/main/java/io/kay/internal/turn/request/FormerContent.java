package io.kay.internal.turn.request;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Decimals;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.schema.MessageValues;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.route.FormerCalls;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateReader;
import io.kay.message.Block;

/**
 * Compares a call with a request that another version has remembered. Only a hash of that one is stored. So the call is
 * converted to the other version, and hashed as that would have done it. Any thread.
 *
 * <p>A hash depends on two things that a schema does not tell: whether a value is an {@code Optional} or may be null,
 * and whether bytes are an array or a list. Each combination of these choices is tried.
 */
public final class FormerContent {

    private static final int MAX_CHOICES = 10;

    private final Block bytes;
    /** Has a bit for each of the choices. */
    private final int chosen;
    /** Numbers the places of the schema at which the payload needs a choice. */
    private final IdentityHashMap<Schema, Integer> choices = new IdentityHashMap<>();

    private FormerContent(byte[] payload, int chosen) {
        this.bytes = new Block(MemorySegment.ofArray(payload));
        this.chosen = chosen;
        bytes.seek(0);
    }

    /**
     * Whether a call is certainly another one than the remembered request. In doubt it is a repetition, as a conflict
     * would withhold the answer to a request that has taken effect.
     *
     * @param schema the remembered hash of the schema
     * @param content the remembered hash of the content, whose lower half counts
     */
    public static boolean differs(FormerCalls known, int schema, long content, MessageType type, Object call) {
        MessageCodec<Object> codec = type.untyped();
        for (FormerCalls.Former former : known.of(codec)) {
            if (former.schema().hashCode() == schema && former.isComparable()) {
                byte[] room = new byte[codec.bound(call)];
                byte[] payload = Arrays.copyOf(room, codec.write(call, new Block(MemorySegment.ofArray(room)), 0));
                byte[] converted = former.convert(payload);
                // Some hashes do not follow from the bytes. The call's own hash shows whether this is one of them.
                return converted == null || (!mayHave(content, codec, former.schema(), converted)
                        && mayHave(RequestHash.byValue(codec, call), codec, codec.declaredSchema(), payload));
            }
        }
        return false;
    }

    private static boolean mayHave(long hash, MessageCodec<?> codec, String schema, byte[] payload) {
        if ((int) hash == (int) RequestHash.byValue(codec, MessageValues.of(schema, payload))) {
            return true;
        }
        Schema parsed = SchemaParser.parse(schema.replace(" with a key", ""));
        for (int chosen = 0, combinations = 1; chosen < combinations; chosen++) {
            FormerContent reader = new FormerContent(payload, chosen);
            Object values = Objects.requireNonNull(reader.next(parsed));
            if (reader.choices.size() > MAX_CHOICES || (int) hash == (int) RequestHash.byValue(codec, values)
                    || (int) hash == (int) RequestHash.asWritten(codec, values)) {
                return true;
            }
            combinations = 1 << reader.choices.size();
        }
        return false;
    }

    /** Reads an object that has the hash of the value which was written. */
    private @Nullable Object next(Schema schema) {
        return switch (schema) {
            case Schema.Fixed fixed -> StateReader.fixed(fixed.kind(), take(fixed.bytes()));
            case Schema.Text _ -> bytes.nextString();
            case Schema.Decimal _ -> Decimals.next(bytes);
            case Schema.Enumeration all -> all.constants().get(Short.toUnsignedInt(bytes.nextShort()));
            case Schema.Option option -> {
                Object value = take(1)[0] == 0 ? null : next(option.element());
                yield choose(option) ? Optional.ofNullable(value) : value;
            }
            case Schema.Sequence(Schema.Fixed element) when element.kind() == FieldKind.BYTE && !choose(schema) ->
                bytes.nextBytes();
            case Schema.Sequence(Schema element) -> {
                List<@Nullable Object> elements = new ArrayList<>();
                for (int left = bytes.nextInt(); left > 0; left--) {
                    elements.add(next(element));
                    bytes.seek(bytes.cursor() + (element.isEmpty() ? 1 : 0));
                }
                yield elements;
            }
            case Schema.Mapping mapping -> {
                Map<@Nullable Object, @Nullable Object> entries = new HashMap<>();
                for (int left = bytes.nextInt(); left > 0; left--) {
                    entries.put(next(mapping.key()), next(mapping.value()));
                }
                yield entries;
            }
            case Schema.Composite whole -> whole.components().stream().map(part -> next(part.schema())).toList();
            case Schema.Named named -> next(named.stored());
            case Schema.Recursion recursion -> next(recursion.record());
        };
    }

    private boolean choose(Schema place) {
        return ((chosen >> choices.computeIfAbsent(place, _ -> choices.size())) & 1) != 0;
    }

    private byte[] take(int length) {
        int start = bytes.cursor();
        bytes.seek(start + length);
        return bytes.bytes().asSlice(start, length).toArray(ValueLayout.JAVA_BYTE);
    }
}
