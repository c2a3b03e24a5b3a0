package io.kay.internal.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * What the bytes of an actor type's keys mean. Snapshots, journals and links list it after the schemas of their messages.
 * As a text it has the names, the encoding and any maximum length of each part: {@code seat.hall|seat.room text 8,
 * seat.number number 0}. The word {@code shard} follows the shard key.
 *
 * <p>Its entry has a name such as {@code key of Seat}, and a tag that no message has. The files of Birch have no such
 * entries.
 *
 * @param parts in the order of their bytes; none if the type has no key
 * @param shard the position of the shard key, or {@link Sharding#WHOLE}
 */
public record KeySchema(List<Part> parts, int shard) {

    /** Of a type without a key. */
    public static final KeySchema NONE = new KeySchema(List.of(), Sharding.WHOLE);

    private static final String SHARD = " shard";

    /**
     * One value of a key.
     *
     * @param names that of its field, then the former ones
     * @param encoding see {@link io.kay.internal.row.KeyFormat}
     * @param maxLength 0 if there is none
     */
    public record Part(List<String> names, String encoding, int maxLength) {

        private boolean meansSame(Part other) {
            return encoding.equals(other.encoding)
                    && (names.contains(other.names.getFirst()) || other.names.contains(names.getFirst()));
        }
    }

    /** The key of an actor type. */
    public static KeySchema of(ActorTypeDefinition<?> type) {
        KeyDefinition key = type.key();
        return key == null ? NONE : new KeySchema(of(type.layout(), key.name()).parts, Sharding.partOf(type));
    }

    /** The key that a getter would be; {@link #NONE} if no key can have its type. */
    public static KeySchema of(StateLayout layout, String getter) {
        List<String> taken = layout.fields().stream().map(StateField::name).toList();
        List<Part> parts = new ArrayList<>();
        for (StateField field : KeyFormat.fields(layout, getter)) {
            String encoding = switch (field.kind()) {
                case STRING, TEXT, ENUM -> "text";
                case INT, LONG -> "number";
                case UUID -> "uuid";
                default -> null;
            };
            if (encoding == null) {
                return NONE;
            }
            Stream<String> former = field.formerly()
                    .stream()
                    .filter(name -> !taken.contains(name) && name.matches("[^ |]+"));
            parts.add(new Part(Stream.concat(Stream.of(field.name()), former).toList(), encoding,
                    field.kind() == FieldKind.TEXT ? (field.size() - FieldKind.TEXT.size()) / Character.BYTES : 0));
        }
        return new KeySchema(List.copyOf(parts), Sharding.WHOLE);
    }

    /** The schemas of all types with a key as texts, by {@link #entryName}. */
    public static Map<String, String> entries(Collection<ActorTypeDefinition<?>> types) {
        Map<String, String> entries = new TreeMap<>();
        types.stream()
                .filter(type -> type.key() != null)
                .forEach(type -> entries.put(entryName(type.name()), of(type).text()));
        return Collections.unmodifiableMap(entries);
    }

    /** What a list of message classes calls the key of an actor type. */
    public static String entryName(String type) {
        return MessageTypes.KEY_OF + type;
    }

    String text() {
        return parts.stream()
                .map(part -> String.join("|", part.names) + " " + part.encoding + " " + part.maxLength
                        + (parts.indexOf(part) == shard ? SHARD : ""))
                .collect(Collectors.joining(", "));
    }

    /** Reads a text of {@link #entries}. Any other text gives a schema that means the same as no real key. */
    public static KeySchema parse(String text) {
        List<Part> parts = new ArrayList<>();
        int shard = Sharding.WHOLE;
        for (String part : text.split(", ", -1)) {
            if (part.endsWith(SHARD)) {
                shard = parts.size();
            }
            String[] words = part.replaceFirst(SHARD + "$", "").split(" ", -1);
            parts.add(words.length == 3 && words[2].matches("\\d{1,9}")
                    ? new Part(List.of(words[0].split("\\|", -1)), words[1], Integer.parseInt(words[2]))
                    : new Part(List.of(part), "unknown", 0));
        }
        return new KeySchema(List.copyOf(parts), shard);
    }

    /** The names of the fields. */
    public List<String> fields() {
        return parts.stream().map(part -> part.names.getFirst()).toList();
    }

    /** Whether the same bytes name the same instance under both schemas. */
    public boolean meansSame(KeySchema other) {
        return parts.size() == other.parts.size()
                && IntStream.range(0, parts.size()).allMatch(i -> parts.get(i).meansSame(other.parts.get(i)));
    }

    /** Whether equal keys lead to the same domain under both schemas. */
    public boolean placesAlike(KeySchema other) {
        return shard == other.shard;
    }

    /** What places an instance, for people. */
    public String placedBy() {
        return shard == Sharding.WHOLE ? "the whole key" : fields().get(shard);
    }

    /** For people, like the components of a message: {@code (seat.hall text, seat.number number)}. */
    @Override
    public String toString() {
        return parts.isEmpty() ? "none"
                : parts.stream()
                        .map(part -> part.names.getFirst() + " " + part.encoding)
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
