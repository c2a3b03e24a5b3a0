package io.kay.imports.read;

import java.util.List;
import java.util.stream.IntStream;

/** Makes rows of JSON objects, however a file lays them out. */
abstract class JsonRows<B> implements RowReader<B> {

    final FileText text;
    final Births<B> births;

    JsonRows(FileText text, Births<B> births) {
        this.text = text;
        this.births = births;
        births.numbers.usualSign('.');
    }

    final Row<B> row(long line, Json json) {
        if (!(json instanceof Json.Members(var names, var values))) {
            return failed(line, new BadValue("the row is not a JSON object", "write it as {\"column\": 1}"));
        }
        if (names.size() > Limits.COLUMNS) {
            throw Limits.tooManyColumns(line);
        }
        Binding binding = births.shape.bindingOf(names);
        if (Exports.beginsWithId(names) && values.getFirst() instanceof Json.Text(String id) && Exports.isId(id)
                && births.mistakesIds(binding)) {
            return failed(line, Exports.idIsNoField());
        }
        Row<B> row = births.row(line, binding, values);
        if (row.birth() == null && IntStream.range(0, names.size()).allMatch(at -> binding.shapeOf(at) == null)
                && values.stream().anyMatch(JsonRows::holdsObjects)) {
            return failed(line, new BadValue("the object has no column, but an array of objects",
                    "if these are the rows, save that array alone, as jq .data does for one named data"));
        }
        return row;
    }

    private static boolean holdsObjects(Json json) {
        return json instanceof Json.Elements(var values) && values.stream().anyMatch(Json.Members.class::isInstance);
    }

    final Row<B> failed(long line, BadValue bad) {
        return births.failed(line, List.of(bad));
    }

    @Override
    public final List<String> unusedColumns() {
        return births.columns.unused();
    }
}
