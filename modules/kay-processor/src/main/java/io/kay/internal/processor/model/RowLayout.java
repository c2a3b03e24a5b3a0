package io.kay.internal.processor.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.source.Names;

/**
 * The offsets of state in a row. Numbers come first, large ones before small ones: so they are aligned and share few
 * cache lines. Texts come last, each at a multiple of four.
 *
 * @param properties the state in the order of declaration
 * @param fields the values the state consists of, in the order of declaration, by path from the actor type:
 *     {@code position.x}
 * @param stride bytes of a row
 * @param columnar whether each eight bytes of a row are in a column of their own
 */
public record RowLayout(List<Property> properties, Map<String, Field> fields, int stride, boolean columnar) {

    private static final int FIRST_FIELD = 8;

    public static final Shape FLAG = new Shape.Primitive(TypeName.BOOLEAN, Scalar.BOOLEAN);

    /**
     * One value in a row, at an offset from its start, and the paths it had before.
     *
     * @param form the converted or packed value that it stands for
     */
    public record Field(String path, List<String> formerly, Shape shape, int maxLength, int offset,
            Optional<Shape.Composite> form) {

        /** Whether it is the engine's, a flag or the rest of a form, so that no query names it. */
        public boolean isHidden() {
            return path.contains("#");
        }

        /** The type that the user has declared for the value. */
        public TypeName declaredType() {
            return form.map(Shape::type).orElse(shape.type());
        }

        /** State that the engine keeps for an instance. No accessor can have its name; see {@code StateField}. */
        static Field hidden(String name, Shape shape) {
            return new Field("#" + name, List.of(), shape, 0, 0, Optional.empty());
        }

        /** Its name in a layout. A plain element has no path; see {@code StateField.PLAIN}. */
        public String name() {
            return path.isEmpty() ? "this" : path;
        }

        public boolean isAlarm() {
            return shape.equals(Property.ALARM);
        }

        public boolean isBoundedList() {
            return shape instanceof Shape.Growing && maxLength > 0;
        }

        public int size() {
            if (isBoundedList()) {
                return Math.toIntExact(listBytes((Shape.Growing) shape, maxLength));
            }
            return isText() ? Integer.BYTES + 2 * maxLength
                    : grows() && !(shape instanceof Shape.Growing)
                            ? GrowingKind.BYTES.rowBytes()
                            : shape.fixedSize();
        }

        /** The power of two that the offset of a number should be a multiple of; a text needs none. */
        int alignment() {
            return isText() ? 0 : Math.min(Long.BYTES, Integer.lowestOneBit(size()));
        }

        /** Whether the value lies outside the row. */
        public boolean grows() {
            return (shape instanceof Shape.Growing && !isBoundedList()) || shape instanceof Shape.Decimal
                    || (shape instanceof Shape.Text && maxLength == 0);
        }

        /** The primitive type that is stored in the row; empty for a text and for values outside the row. */
        public Optional<Scalar> scalar() {
            return switch (shape) {
                case Shape.Primitive primitive -> Optional.of(primitive.scalar());
                case Shape.Address _ -> Optional.of(Scalar.LONG);
                case Shape.Enumeration _ -> Optional.of(Scalar.SHORT);
                default -> Optional.empty();
            };
        }

        private boolean isText() {
            return shape instanceof Shape.Text && maxLength > 0;
        }

        private Field at(int newOffset) {
            return new Field(path, formerly, shape, maxLength, newOffset, form);
        }
    }

    /** Whether {@code Tails} is needed: for a value outside the row, or to tell when a view is stale. */
    public boolean grows() {
        return fields.values().stream().anyMatch(field -> field.grows() || field.isBoundedList());
    }

    /** The distance from the start of a row to its byte at an offset. */
    // 20
    //
    // 2L * Columns.BYTES + 4
    public CodeBlock distance(int offset) {
        if (!columnar) {
            return CodeBlock.of("$L", offset);
        }
        int inColumn = offset % Long.BYTES;
        return CodeBlock.of("$LL * $T.BYTES$L", offset / Long.BYTES, Names.COLUMNS,
                inColumn == 0 ? "" : " + " + inColumn);
    }

    public static RowLayout of(List<Property> properties, List<Field> hidden, boolean columnar) {
        List<Field> declared = new ArrayList<>();
        for (Property property : properties) {
            flatten(property.name(), property.formerly(), property.shape(), property.maxLength(), Optional.empty(),
                    declared);
        }
        declared.addAll(hidden);
        return packed(properties, declared, FIRST_FIELD, Long.BYTES, columnar);
    }

    /** The offsets of components in an element of a list or map; paths start at the record. */
    public static RowLayout of(Shape element) {
        List<Field> declared = new ArrayList<>();
        flatten("", List.of(), element, 0, Optional.empty(), declared);
        return packed(List.of(), declared, 0, 1, false);
    }

    private static RowLayout packed(List<Property> properties, List<Field> declared, int firstField, int alignment,
            boolean columnar) {
        Map<String, Field> fields = new LinkedHashMap<>();
        declared.forEach(field -> fields.put(field.path(), field));
        int end = firstField;
        List<Field> packed = declared.stream()
                .sorted(Comparator.comparing(Field::isText)
                        .thenComparing(Comparator.comparingInt(Field::alignment).reversed())
                        .thenComparing(Field::isBoundedList)
                        .thenComparing(Comparator.comparingInt(Field::size).reversed()))
                .toList();
        for (Field field : packed) {
            int offset = field.isText() || field.grows() ? aligned(end, Integer.BYTES) : end;
            if (columnar && !field.isText() && field.size() > Long.BYTES) { // no number may lie in two columns
                offset = aligned(offset, Long.BYTES);
            }
            fields.put(field.path(), field.at(offset));
            end = Math.addExact(offset, field.size());
        }
        return new RowLayout(properties, fields, aligned(end, alignment), columnar);
    }

    /** Bytes of a bounded list in its row, as in {@code io.kay.internal.row.ListWords}. */
    public static long listBytes(Shape.Growing list, int maxLength) {
        long words = list.kind() == GrowingKind.INT_LIST ? maxLength / 2
                : (long) maxLength * Math.ceilDiv(elementBytes(list), Long.BYTES);
        return Long.BYTES * (1 + words);
    }

    public static int elementBytes(Shape.Growing list) {
        return list.element()
                .map(record -> of(record).stride())
                .orElse(list.kind() == GrowingKind.INT_LIST ? Integer.BYTES : Long.BYTES);
    }

    /** The path of a component. */
    public static String path(String parent, Shape.Composite composite, Shape.Component component) {
        return hasPathOfWhole(composite, component) ? parent : inside(parent, nameOf(composite, component));
    }

    /** The path of the boolean that says whether a value is present; see {@code StateField.isFlag}. */
    public static String flagOf(String path) {
        return inside(path, "#present");
    }

    private static boolean hasPathOfWhole(Shape.Composite composite, Shape.Component component) {
        return composite.isStoredAsPart() || (composite.isPair() && component.name().equals("first"));
    }

    private static String nameOf(Shape.Composite composite, Shape.Component component) {
        return (composite.isPair() ? "#" : "") + component.name();
    }

    private static String inside(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    private static void flatten(String path, List<String> formerly, Shape shape, int maxLength,
            Optional<Shape.Composite> form, List<Field> fields) {
        if (shape instanceof Shape.Option option) {
            flatten(path, formerly, option.element(), maxLength, form, fields);
            flatten(flagOf(path), formerly.stream().map(RowLayout::flagOf).toList(), FLAG, 0, Optional.empty(), fields);
        } else if (shape instanceof Shape.Composite composite) {
            for (Shape.Component component : composite.components()) {
                if (hasPathOfWhole(composite, component)) {
                    flatten(path, formerly, component.shape(), component.maxLength(),
                            composite.isRecord() ? form : Optional.of(composite), fields);
                } else {
                    flatten(path(path, composite, component),
                            formerPaths(path, formerly, nameOf(composite, component), component), component.shape(),
                            component.maxLength(), Optional.empty(), fields);
                }
            }
        } else {
            fields.add(new Field(path, formerly, shape, maxLength, 0, form));
        }
    }

    /** Every name of the parent with every name of the component, but for those of now. */
    private static List<String> formerPaths(String parent, List<String> formerParents, String name,
            Shape.Component component) {
        List<String> paths = new ArrayList<>();
        for (String former : component.formerly()) {
            paths.add(parent.isEmpty() ? former : parent + "." + former);
        }
        for (String formerParent : formerParents) {
            paths.add(formerParent + "." + name);
            component.formerly().forEach(former -> paths.add(formerParent + "." + former));
        }
        return paths;
    }

    private static int aligned(int offset, int alignment) {
        return (offset + alignment - 1) / alignment * alignment;
    }
}
