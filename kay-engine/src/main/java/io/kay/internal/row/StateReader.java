package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Excerpt;
import io.kay.Id;

/** Reads a row without the code generated for its type, for inspecting instances from outside. */
public final class StateReader {

    private static final int SHOWN_OF_PAGE = 32 << 10;

    private StateReader() {}

    /** The id in a row. */
    public static long id(MemorySegment chunk, long row) {
        return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET);
    }

    /** All fields by name, records as nested maps. An absent value is null, also as an element. */
    public static SequencedMap<String, Object> read(StateLayout layout, MemorySegment chunk, long row, Tails tails) {
        return withCompanions(layout, chunk, row, tails, read(layout.fields(),
                MemorySegment.ofArray(layout.copy(chunk, row)), 0, field -> tails.content(chunk, row, field)));
    }

    /** Like {@link #read}, but returns only the beginning of large values, as an {@link Excerpt}. */
    public static SequencedMap<String, Object> excerpt(StateLayout layout, MemorySegment chunk, long row,
            Tails tails) {
        return withCompanions(layout, chunk, row, tails, excerpt(layout.fields(),
                MemorySegment.ofArray(layout.copy(chunk, row)), 0,
                field -> RowView.beginning(tails, chunk, row, field)));
    }

    private static SequencedMap<String, Object> withCompanions(StateLayout layout, MemorySegment chunk, long row,
            Tails tails, SequencedMap<String, Object> state) {
        for (StateField field : layout.growing()) {
            if (field.kind() == FieldKind.EXTERNAL) {
                state.put(field.name(), tails.companions.get(chunk, row, field.offset()) != null);
            }
        }
        return state;
    }

    static SequencedMap<String, Object> excerpt(List<StateField> fields, MemorySegment chunk, long row,
            Function<StateField, RowView.Beginning> contents) {
        return read(fields, chunk, row, field -> beginning(field,
                field.isBoundedList() ? shown(field, ListWords.content(chunk, field)) : contents.apply(field)),
                StateReader::shortText);
    }

    static RowView.Beginning shown(StateField field, byte[] content) {
        return new RowView.Beginning(Arrays.copyOf(content, Math.min(content.length, shownBytes(field))),
                content.length);
    }

    /** Maximum number of bytes of a growing value that an excerpt needs. */
    static int shownBytes(StateField field) {
        return switch (field.kind()) {
            case STRING, DECIMAL -> 1 + Character.BYTES * Excerpt.MAX_LENGTH;
            case TEXT_LIST, TEXT_MAP, LONG_TEXT_MAP, ID_TEXT_MAP -> SHOWN_OF_PAGE;
            case BYTES -> field.isPacked() ? SHOWN_OF_PAGE : Excerpt.MAX_LENGTH;
            default -> Excerpt.MAX_ELEMENTS * field.elementBytes();
        };
    }

    private static Object beginning(StateField field, RowView.Beginning content) {
        if (field.kind() == FieldKind.STRING) {
            return text(content);
        }
        if (field.kind() == FieldKind.DECIMAL) {
            return text(content) instanceof String whole ? RowAccess.decimal(whole) : text(content);
        }
        if (field.kind().isSlotted()) {
            List<SlottedPage.Entry> whole = SlottedPage.read(content.first());
            int shown = Math.min(whole.size(), Excerpt.MAX_ELEMENTS);
            int size = SlottedPage.count(content.first());
            Object first = entries(field, whole.subList(0, shown));
            return shown < size ? new Excerpt(first, shown, size) : first;
        }
        if (field.isPacked() && content.first().length < content.size()) {
            return new Excerpt(new byte[0], 0, content.size()); // its raw bytes would show parts that are masked
        }
        int shown = content.first().length / field.elementBytes();
        int size = content.size() / field.elementBytes();
        Object first = growing(field, content.first());
        return shown < size ? new Excerpt(first, shown, size) : first;
    }

    private static Object text(RowView.Beginning content) {
        if (content.size() == 0) {
            return "";
        }
        String first = TextBytes.decode(content.first());
        int length = (content.size() - 1) / TextBytes.charBytes(content.first());
        return length <= Excerpt.MAX_LENGTH ? first
                : new Excerpt(first.substring(0, Excerpt.MAX_LENGTH), Excerpt.MAX_LENGTH, length);
    }

    private static Object shortText(String text) {
        return text.length() <= Excerpt.MAX_LENGTH ? text
                : new Excerpt(text.substring(0, Excerpt.MAX_LENGTH), Excerpt.MAX_LENGTH, text.length());
    }

    /** All fields of a row or an element. */
    static SequencedMap<String, Object> read(List<StateField> fields, MemorySegment chunk, long row,
            Function<StateField, byte[]> contents) {
        return read(fields, chunk, row, field -> growing(field, contents.apply(field)), text -> text);
    }

    @SuppressWarnings("NullAway") // an absent value is null
    private static SequencedMap<String, Object> read(List<StateField> fields, MemorySegment chunk, long row,
            Function<StateField, Object> growing, Function<String, Object> text) {
        Function<StateField, Object> stored = stored(chunk, row, growing, text);
        SequencedMap<String, Object> state = new LinkedHashMap<>();
        for (StateField field : fields) {
            boolean absent = field.isFlag() && !RowAccess.getBoolean(chunk, row + field.offset());
            if (field.isHidden() && !absent) {
                continue;
            }
            String[] path = (absent ? field.subject() : field.name()).split("\\.", -1);
            SequencedMap<String, Object> target = state;
            for (int i = 0; i < path.length - 1; i++) {
                target = nested(target, path[i]);
            }
            target.put(path[path.length - 1], absent ? null : presented(field, chunk, row, stored));
        }
        return state;
    }

    private static Function<StateField, Object> stored(MemorySegment chunk, long row,
            Function<StateField, Object> growing, Function<String, Object> text) {
        return field -> switch (field.kind()) {
            case TEXT -> text.apply(RowAccess.getText(chunk, row + field.offset()));
            case FieldKind kind when kind.hasTail() -> growing.apply(field);
            default -> value(field, chunk, row + field.offset(), row + field.offset() + Long.BYTES);
        };
    }

    /** A value in its form, or null if it is absent. */
    private static @Nullable Object presented(StateField field, MemorySegment chunk, long row,
            Function<StateField, Object> stored) {
        if (field.mayBeAbsent() && !RowAccess.getBoolean(chunk, row + field.presentAt())) {
            return null;
        }
        Object value = stored.apply(field);
        FieldForm form = field.form();
        StateField rest = field.rest();
        return form == null || value instanceof Excerpt ? value
                : form.show(value, rest == null ? null : stored.apply(rest));
    }

    /** The value that some bytes hold, of a kind that has a fixed size. */
    public static Object fixed(FieldKind kind, byte[] bytes) {
        return value(StateField.of(StateField.PLAIN, kind, 0), MemorySegment.ofArray(bytes), 0, Long.BYTES);
    }

    @SuppressWarnings("unchecked")
    private static SequencedMap<String, Object> nested(SequencedMap<String, Object> map, String name) {
        return (SequencedMap<String, Object>) map.computeIfAbsent(name, _ -> new LinkedHashMap<String, Object>());
    }

    /**
     * The value of a field that neither is a text nor grows, at an offset of the chunk.
     *
     * @param rest where its bytes after the first eight are
     */
    static Object value(StateField field, MemorySegment chunk, long offset, long rest) {
        return switch (field.kind()) {
            case BOOLEAN -> RowAccess.getBoolean(chunk, offset);
            case BYTE -> chunk.get(RowAccess.BYTE, offset);
            case SHORT -> chunk.get(RowAccess.SHORT, offset);
            case CHAR -> chunk.get(RowAccess.CHAR, offset);
            case INT -> chunk.get(RowAccess.INT, offset);
            case LONG -> chunk.get(RowAccess.LONG, offset);
            case FLOAT -> chunk.get(RowAccess.FLOAT, offset);
            case DOUBLE -> chunk.get(RowAccess.DOUBLE, offset);
            case ENUM -> field.constants().get(Short.toUnsignedInt(chunk.get(RowAccess.SHORT, offset)));
            case ID -> new Id<>(chunk.get(RowAccess.LONG, offset));
            case INSTANT -> Instant.ofEpochSecond(chunk.get(RowAccess.LONG, offset),
                    chunk.get(RowAccess.INT, rest));
            case DURATION -> Duration.ofSeconds(chunk.get(RowAccess.LONG, offset),
                    chunk.get(RowAccess.INT, rest));
            case LOCAL_DATE -> LocalDate.ofEpochDay(chunk.get(RowAccess.LONG, offset));
            case UUID -> new UUID(chunk.get(RowAccess.LONG, offset),
                    chunk.get(RowAccess.LONG, rest));
            case ALARM -> alarm(chunk.get(RowAccess.LONG, offset));
            case ANSWER -> Answer.ofBits(chunk.get(RowAccess.LONG, offset), chunk.get(RowAccess.LONG, rest)).toString();
            case EXTERNAL -> chunk.get(RowAccess.INT, offset) != 0;
            default -> throw new IllegalArgumentException(field.name() + " is not in the row");
        };
    }

    private static Object alarm(long due) {
        return due == RowAlarm.UNSET ? "not set" : RowAlarm.instant(due);
    }

    static Object growing(StateField field, byte[] bytes) {
        MemorySegment content = MemorySegment.ofArray(bytes);
        return switch (field.kind()) {
            case BYTES -> bytes;
            case STRING -> TextBytes.decode(bytes);
            case DECIMAL -> RowAccess.decimal(TextBytes.decode(bytes));
            case INT_LIST -> elements(field, bytes, at -> content.get(RowAccess.INT, at));
            case LONG_LIST -> elements(field, bytes, at -> content.get(RowAccess.LONG, at));
            case DOUBLE_LIST -> elements(field, bytes, at -> content.get(RowAccess.DOUBLE, at));
            case ID_LIST -> elements(field, bytes, at -> new Id<>(content.get(RowAccess.LONG, at)));
            case RECORD_LIST -> elements(field, bytes, at -> element(field, content, at));
            case TEXT_LIST, TEXT_MAP, LONG_TEXT_MAP, ID_TEXT_MAP -> entries(field, SlottedPage.read(bytes));
            case LONG_MAP, ID_MAP -> map(field, content);
            default -> throw new IllegalArgumentException(field.name() + " does not grow");
        };
    }

    private static List<Object> elements(StateField field, byte[] bytes, LongFunction<Object> element) {
        List<Object> elements = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += field.elementBytes()) {
            elements.add(element.apply(at));
        }
        return elements;
    }

    private static Map<Object, Object> map(StateField field, MemorySegment content) {
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (long at = 0; at < content.byteSize(); at += field.elementBytes()) {
            long key = content.get(RowAccess.LONG, at);
            entries.put(field.kind() == FieldKind.ID_MAP ? new Id<>(key) : key,
                    element(field, content, at + Long.BYTES));
        }
        return entries;
    }

    /** A map with text keys is a sorted map, which tells it from a record. */
    private static Object entries(StateField field, List<SlottedPage.Entry> entries) {
        if (field.kind() == FieldKind.TEXT_LIST) {
            return entries.stream().map(entry -> valueOf(field, entry)).toList();
        }
        Map<Object, Object> map = field.kind() == FieldKind.TEXT_MAP ? new TreeMap<>() : new LinkedHashMap<>();
        for (SlottedPage.Entry entry : entries) {
            Object key = switch (field.kind()) {
                case TEXT_MAP -> TextBytes.decode(entry.key());
                case ID_TEXT_MAP -> new Id<>(number(entry.key()));
                default -> number(entry.key());
            };
            map.put(key, valueOf(field, entry));
        }
        return map;
    }

    private static Object valueOf(StateField field, SlottedPage.Entry entry) {
        return field.holdsTexts() ? TextBytes.decode(entry.value())
                : element(field, MemorySegment.ofArray(entry.value()), 0);
    }

    private static Object element(StateField field, MemorySegment content, long at) {
        Map<String, Object> values =
                read(field.element(), content, at, text -> ElementTexts.read(content, at, text.offset()));
        return values.getOrDefault(StateField.PLAIN, values);
    }

    private static long number(byte[] key) {
        return MemorySegment.ofArray(key).get(RowAccess.LONG, 0);
    }

    /** Reads single fields of a row, as {@link #read} gives them. */
    public static Function<StateField, Object> fields(StateLayout layout, MemorySegment chunk, long row, Tails tails) {
        return fields(layout.copy(chunk, row), field -> tails.content(chunk, row, field));
    }

    /** As {@link #fields}, for the state before the last handler call, of whose row a copy is given. */
    public static Function<StateField, Object> fieldsBefore(byte[] before, MemorySegment chunk, long row, Tails tails) {
        return fields(before, field -> TailRewind.contentBefore(tails, chunk, row, field));
    }

    @SuppressWarnings("NullAway") // an absent value is null
    private static Function<StateField, Object> fields(byte[] copy, Function<StateField, byte[]> tails) {
        MemorySegment row = MemorySegment.ofArray(copy);
        Function<StateField, Object> stored = stored(row, 0,
                field -> growing(field, field.hasTail() ? tails.apply(field) : ListWords.content(row, field)),
                text -> text);
        return field -> presented(field, row, 0, stored);
    }
}
