package io.kay.internal.row;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One value in a row.
 *
 * @param name the accessor's name; record components follow after dots: {@code position.x}
 * @param kind the kind of value
 * @param offset bytes from the start of the row
 * @param size size in bytes
 * @param constants names of the enum constants by ordinal, otherwise empty
 * @param elementBytes size of one element if the value is a list or has a tail, otherwise 0
 * @param element fields of a record in a list or map, with offsets from its start; otherwise empty
 * @param formerly earlier names of the field
 * @param inRow how many elements of a bounded list, or digits of a decimal, the row itself holds; otherwise 0
 * @param form what the stored value stands for; null if it stands for itself
 * @param presentAt the offset of the nearest {@linkplain #isFlag flag} around the value; -1 if it cannot be absent
 * @param rest the hidden field with the second part of its form, such as the zone of a time; otherwise null
 */
public record StateField(String name, FieldKind kind, int offset, int size, List<String> constants, int elementBytes,
        List<StateField> element, List<String> formerly, int inRow, @Nullable FieldForm form, int presentAt,
        @Nullable StateField rest) {

    /** The name of the only field of an element that is no record. No component can have it. */
    public static final String PLAIN = "this";
    private static final String FLAG = "#present";
    private static final String REST = "#rest";

    public StateField {
        formerly = List.copyOf(formerly);
        constants = List.copyOf(constants);
        element = linked(element);
    }

    /** A value that stands for itself. */
    public StateField(String name, FieldKind kind, int offset, int size, List<String> constants, int elementBytes,
            List<StateField> element, List<String> formerly, int inRow) {
        this(name, kind, offset, size, constants, elementBytes, element, formerly, inRow, null, -1, null);
    }

    /** Neither a bounded list nor a decimal in the row. */
    public StateField(String name, FieldKind kind, int offset, int size, List<String> constants, int elementBytes,
            List<StateField> element, List<String> formerly) {
        this(name, kind, offset, size, constants, elementBytes, element, formerly, 0);
    }

    /** A value of a kind with a fixed size. */
    public static StateField of(String name, FieldKind kind, int offset) {
        int elementBytes = switch (kind) {
            case INT_LIST -> Integer.BYTES;
            case LONG_LIST, DOUBLE_LIST, ID_LIST -> Long.BYTES;
            case STRING, DECIMAL, BYTES -> 1;
            default -> 0;
        };
        return new StateField(name, kind, offset, kind.size(), List.of(), elementBytes, List.of(), List.of());
    }

    /** A text of at most {@code maxLength} chars. */
    public static StateField text(String name, int offset, int maxLength) {
        return new StateField(name, FieldKind.TEXT, offset, FieldKind.TEXT.size() + 2 * maxLength, List.of(), 0,
                List.of(), List.of());
    }

    /** A decimal that has a tail only while it does not fit into the row; see {@link DecimalWords}. */
    public static StateField decimal(String name, int offset) {
        return new StateField(name, FieldKind.DECIMAL, offset, FieldKind.DECIMAL.size(), List.of(), 1, List.of(),
                List.of(), DecimalWords.DIGITS);
    }

    /** An enum constant. */
    public static StateField enumeration(String name, int offset, List<String> constants) {
        return new StateField(name, FieldKind.ENUM, offset, FieldKind.ENUM.size(), constants, 0, List.of(),
                List.of());
    }

    /** A list of records, or a map to values of fixed size. */
    public static StateField records(String name, FieldKind kind, int offset, int recordBytes,
            List<StateField> element) {
        int key = kind == FieldKind.RECORD_LIST ? 0 : Long.BYTES;
        return new StateField(name, kind, offset, kind.size(), List.of(), kind.isSlotted() ? 1 : key + recordBytes,
                element, List.of());
    }

    /** A list of texts, or a map to texts. */
    public static StateField texts(String name, FieldKind kind, int offset) {
        return records(name, kind, offset, 0, List.of(of(PLAIN, FieldKind.STRING, 0)));
    }

    /** The same list in the row; see {@link ListWords}. */
    public StateField bounded(int maxLength) {
        return new StateField(name, kind, offset, ListWords.bytes(kind, elementBytes, maxLength), constants,
                elementBytes, element, formerly, maxLength);
    }

    /** Whether it is a list that lies in the row. */
    public boolean isBoundedList() {
        return inRow > 0 && kind != FieldKind.DECIMAL;
    }

    boolean packsDecimals() {
        return inRow > 0 && kind == FieldKind.DECIMAL;
    }

    /** Whether the value may lie in a tail, so that only {@link Tails} reads and writes its bytes in the row. */
    public boolean hasTail() {
        return kind.hasTail() && !isBoundedList();
    }

    /** Whether its elements are plain values, as opposed to records. */
    public boolean holdsPlainValues() {
        return !element.isEmpty() && element.get(0).name.equals(PLAIN);
    }

    /** Whether its elements are texts without a bound, a form or a flag. */
    public boolean holdsTexts() {
        return element.size() == 1 && holdsPlainValues() && element.get(0).kind == FieldKind.STRING
                && element.get(0).form == null;
    }

    /** Whether its elements have {@link ElementTexts}. */
    public boolean holdsRecordsWithTexts() {
        return !holdsTexts() && !element.stream().filter(StateField::hasTail).toList().isEmpty();
    }

    /** Whether it is no value of the user by itself. It is saved and migrated like others, but not shown. */
    public boolean isHidden() {
        return name.indexOf('#') >= 0;
    }

    /** Whether the engine keeps this value of a row for itself. */
    public boolean isOfEngine() {
        return name.charAt(0) == '#';
    }

    /** The same value with earlier names. */
    public StateField formerly(String... names) {
        return new StateField(name, kind, offset, size, constants, elementBytes, element, List.of(names), inRow, form,
                presentAt, rest);
    }

    /** The same value with a form. */
    public StateField as(FieldForm given) {
        return new StateField(name, kind, offset, size, constants, elementBytes, element, formerly, inRow, given,
                presentAt, rest);
    }

    /**
     * Whether it is the boolean that says if its {@link #subject} is present. It follows the fields of that value, which
     * are all zero or empty while the value is absent, their own flags too. So each value is absent in a new row.
     */
    public boolean isFlag() {
        return name.endsWith(FLAG);
    }

    /** The path of the value to which a flag or a rest belongs; {@link #PLAIN} for a whole element. */
    public String subject() {
        int mark = name.indexOf('#');
        return mark == 0 ? PLAIN : name.substring(0, mark - 1);
    }

    /** Whether this flag says if a field is present. */
    public boolean covers(StateField field) {
        String subject = subject();
        return subject.equals(PLAIN) || (field.name + ".").startsWith(subject + ".");
    }

    public boolean mayBeAbsent() {
        return presentAt >= 0;
    }

    public boolean isPacked() {
        return form != null && form.isPacked();
    }

    /** The fields of a row or an element, each with its flag and its rest. Both follow from the names. */
    static List<StateField> linked(List<StateField> fields) {
        List<StateField> linked = new ArrayList<>();
        for (int i = fields.size() - 1; i >= 0; i--) { // backwards, so that a rest is the same field as in the list
            StateField field = fields.get(i);
            int flag = -1;
            for (int later = i + 1; flag < 0 && later < fields.size(); later++) {
                flag = fields.get(later).isFlag() && fields.get(later).covers(field) ? fields.get(later).offset : -1;
            }
            StateField rest = i + 1 < fields.size() && fields.get(i + 1).name.endsWith(REST) ? linked.get(0) : null;
            linked.add(0, new StateField(field.name, field.kind, field.offset, field.size, field.constants,
                    field.elementBytes, field.element, field.formerly, field.inRow, field.form, flag, rest));
        }
        return List.copyOf(linked);
    }
}
