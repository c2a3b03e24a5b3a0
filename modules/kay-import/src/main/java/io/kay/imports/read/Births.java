package io.kay.imports.read;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.kay.Id;

/** Makes the births of one file from cells, whatever its format. */
final class Births<B> {

    final ReadOptions options;
    final Numbers numbers;
    final Columns columns;
    final RecordShape shape;

    private final Class<B> type;
    private final List<BadValue> failures = new ArrayList<>();

    Births(Class<B> type, ReadOptions options) {
        this(type, options, shapes -> shapes.ofBirth(type));
    }

    Births(Class<B> type, ReadOptions options, Function<Shapes, RecordShape> row) {
        this.type = type;
        this.options = options;
        this.numbers = new Numbers(options.decimalSign());
        this.columns = new Columns(options);
        this.shape = row.apply(new Shapes(numbers, new Times(options.dateOrder(), options.zone()), columns,
                options.cells().listSeparator()));
        columns.requireTargets(shape);
    }

    /** Whether the first column of an export would give its ids to a component that is no id, and nobody asked for it. */
    boolean mistakesIds(Binding binding) {
        Shape first = binding.shapeOf(0);
        return first != null && !(first instanceof Shape.Word word && word.type == Id.class)
                && !columns.renames(shape, binding.names.getFirst(), binding.names);
    }

    Row<B> row(long line, Binding binding, List<?> cells) {
        failures.clear();
        Object birth = binding.read(cells, failures);
        numbers.requireOneSign(line);
        return birth == null ? failed(line, failures) : new Row<>(line, type.cast(birth), List.of());
    }

    Row<B> failed(long line, List<BadValue> reasons) {
        return new Row<>(line, null, reasons.stream().map(bad -> bad.at(line)).toList());
    }
}
