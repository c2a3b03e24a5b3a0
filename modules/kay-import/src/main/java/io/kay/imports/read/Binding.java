package io.kay.imports.read;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * How the columns of a header, or the members of a JSON object, make a record. It is worked out once, so that a row
 * looks up no name.
 */
final class Binding {

    /** A cell that states an empty text and not a missing value, as {@code ""} does in CSV. */
    enum Cell {
        EMPTY_TEXT
    }

    private static final int LISTED_COLUMNS = 10;

    /** A component. It has one column, or parts that have columns, or nothing. */
    private static final class Node {

        final Shape shape;
        final String path;
        final boolean hasInitialValue;
        int column = -1;
        Node @Nullable [] parts;

        Node(Shape shape, String path, boolean hasInitialValue) {
            this.shape = shape;
            this.path = path;
            this.hasInitialValue = hasInitialValue;
        }

        /** The parts of a record, made when a column first names one. */
        Node[] parts(RecordShape record) {
            if (parts == null) {
                parts = record.components.stream()
                        .map(part -> new Node(part.shape(), path.isEmpty() ? part.name() : path + "." + part.name(),
                                record.hasInitialValues))
                        .toArray(Node[]::new);
            }
            return parts;
        }
    }

    final List<String> names;

    private final RecordShape record;
    private final Node root;
    private final @Nullable Shape[] shapes;
    private final List<String> unknown = new ArrayList<>();
    /** Each makes a problem anew, as a problem collects its path. */
    private final List<Flaw> flaws = new ArrayList<>();

    private record Flaw(String column, String cause, String remedy) {}

    Binding(RecordShape record, List<String> names) {
        this.record = record;
        this.names = names;
        this.root = new Node(record, "", false);
        this.shapes = new Shape[names.size()];
        root.parts(record);
        for (int column = 0; column < names.size(); column++) {
            bind(column);
        }
        requireColumns(root);
        unknown.forEach(name -> record.columns.addUnused(record.prefix + (record.hidden ? "…" : name)));
    }

    private void bind(int column) {
        String name = names.get(column);
        if (name.isEmpty() || record.columns.ignores(record, name, names)) {
            return;
        }
        List<List<Integer>> targets = record.columns.targets(record, name, names);
        if (targets.isEmpty() && record.given != null && !record.columns.targets(record.given, name, names).isEmpty()) {
            flaws.add(new Flaw(name, "has a value in both the form and the file",
                    "leave out the form's value, or remove the column"));
        } else if (targets.isEmpty()) {
            unknown.add(name);
        } else if (targets.size() > 1) {
            flaws.add(new Flaw(name, "may name several components", "spell it exactly, or set the option rename"));
        } else {
            Node node = root;
            for (int index : targets.getFirst()) {
                RecordShape inner = RecordShape.inside(node.shape);
                node = inner == null || node.column >= 0 ? node : node.parts(inner)[index];
            }
            if (node.column >= 0 || node.parts != null) {
                flaws.add(new Flaw(name, "is a duplicate: an earlier column also gives " + node.path,
                        "delete one, or name it in the option ignore if their names differ"));
            } else {
                node.column = column;
                shapes[column] = node.shape;
            }
        }
    }

    private void requireColumns(Node node) {
        if (node.parts != null) {
            for (Node part : node.parts) {
                requireColumns(part);
            }
        } else if (node.column < 0) {
            String similar = record.hidden ? null
                    : unknown.stream()
                            .filter(name -> name.length() < Limits.VALUE_CHARS)
                            .filter(name -> resembles(name, node) || lacksPrefix(name, node))
                            .findFirst()
                            .orElse(null);
            RecordShape inner = RecordShape.inside(node.shape);
            if (inner != null && !isOptional(node) && (similar == null || !Names.resembles(similar, node.path))) {
                node.parts(inner);
                requireColumns(node);
            } else if (similar != null && lacksPrefix(similar, node)) {
                flaws.add(new Flaw(node.path, "is missing, and the column " + Shown.text(similar) + " is part of it",
                        "begin its name with \"" + node.path + ".\", or name it in the option rename or ignore"));
            } else if (similar != null) {
                flaws.add(new Flaw(node.path, "is missing, and the column " + Shown.text(similar) + " resembles it",
                        "correct its name, or name it in the option rename or ignore"));
            } else if (node.path.equals(record.generatedKey)) {
                flaws.add(new Flaw(node.path, "is missing, and an import generates no keys",
                        "give each row a key, by which a repeated import knows it, or call Actors.create for each"
                                + spare()));
            } else if (!isOptional(node)) {
                flaws.add(new Flaw(node.path, "is missing",
                        "add it, or give it a column by the option rename" + spare()));
            }
        }
    }

    private static boolean resembles(String name, Node node) {
        RecordShape inner = RecordShape.inside(node.shape);
        return Names.resembles(name, node.path) || (inner != null && (name.startsWith(node.path + ".")
                || inner.components.stream().anyMatch(part -> Names.resembles(name, node.path + part.name()))));
    }

    /** Without this check, a file with {@code city} in place of {@code address.city} would make each address null. */
    private static boolean lacksPrefix(String name, Node node) {
        RecordShape inner = RecordShape.inside(node.shape);
        return inner != null && node.shape instanceof Shape.Wrapper wrapper && wrapper.isNullable()
                && !name.equals("id") // each export begins with this column
                && inner.components.stream().anyMatch(part -> part.plain().equals(Names.plain(name)));
    }

    /** A line that was taken for the header may be a row, so its cells are not listed if one may be hidden. */
    private String spare() {
        return unknown.isEmpty() || record.secret ? ""
                : unknown.stream()
                        .limit(LISTED_COLUMNS)
                        .map(name -> Shown.text(name, 30))
                        .collect(Collectors.joining(", ",
                                " (unused: ", unknown.size() > LISTED_COLUMNS ? ", …)" : ")"));
    }

    private static boolean isOptional(Node node) {
        return node.hasInitialValue || (node.shape instanceof Shape.Wrapper wrapper && wrapper.empty != null);
    }

    /** The shape that reads a column; null if none does. */
    @Nullable
    Shape shapeOf(int column) {
        return column < shapes.length ? shapes[column] : null;
    }

    /** What keeps any row from being read. */
    List<BadValue> flaws() {
        return flaws.stream().map(flaw -> new BadValue(flaw.cause, flaw.remedy).in(flaw.column)).toList();
    }

    /**
     * Makes the record.
     *
     * @param cells a {@code String}, a {@link Cell} or a {@link Json} for each column
     * @return null if it has added failures
     */
    @Nullable
    Object read(List<?> cells, List<BadValue> failures) {
        if (!flaws.isEmpty()) {
            failures.addAll(flaws());
            return null;
        }
        return read(root, record, record.columns.emptyWords().isEmpty() ? cells : withoutEmptyWords(cells), failures);
    }

    /** The texts of JSON have quotes, so as in CSV, the option emptyWord applies only where no text is expected. */
    private List<Object> withoutEmptyWords(List<?> cells) {
        List<Object> row = new ArrayList<>(cells);
        for (int column = 0; column < shapes.length; column++) {
            Shape shape = shapes[column];
            if (shape != null && shape.isNeverAWord() && row.get(column) instanceof Json json) {
                String word = switch (MongoValues.unwrap(json, true)) {
                    case Json.Text(String text) -> Names.trim(text);
                    case Json.Digits(String text) -> text;
                    default -> "";
                };
                if (!word.isEmpty() && record.columns.emptyWords().contains(word)) {
                    row.set(column, "");
                }
            }
        }
        return row;
    }

    private @Nullable Object read(Node node, Shape shape, List<?> cells, List<BadValue> failures) {
        try {
            if (node.column >= 0) {
                Object cell = cells.get(node.column);
                if (cell == Cell.EMPTY_TEXT) {
                    return shape.ofJson(new Json.Text(""));
                }
                return cell instanceof String text ? shape.ofCell(text) : shape.ofJson((Json) cell);
            }
            if (node.hasInitialValue && node.parts == null) {
                return Shape.Absent.UNSET;
            }
            if (shape instanceof Shape.Wrapper wrapper) {
                if (wrapper.empty != null && isEmpty(node, cells, wrapper.isNullable())) {
                    return wrapper.empty;
                }
                Object inner = read(node, wrapper.inner, cells, failures);
                return inner == null ? null : wrapper.wrap.apply(inner);
            }
            RecordShape whole = (RecordShape) shape;
            Node[] parts = node.parts(whole);
            @Nullable
            Object[] values = new Object[parts.length];
            boolean complete = true;
            for (int i = 0; i < parts.length; i++) {
                values[i] = read(parts[i], parts[i].shape, cells, failures);
                complete &= values[i] != null;
            }
            return complete ? whole.create(values) : null;
        } catch (BadValue bad) {
            failures.add(node == root ? bad : bad.in(node.column >= 0 ? names.get(node.column) : node.path));
            return null;
        }
    }

    private static boolean isEmpty(Node node, List<?> cells, boolean emptyTextCounts) {
        if (node.column >= 0) {
            Object cell = cells.get(node.column);
            return cell.equals("") || cell == Json.Literal.NULL || (cell == Cell.EMPTY_TEXT && !emptyTextCounts);
        }
        for (int i = 0; node.parts != null && i < node.parts.length; i++) {
            if (!isEmpty(node.parts[i], cells, emptyTextCounts)) {
                return false;
            }
        }
        return true;
    }
}
