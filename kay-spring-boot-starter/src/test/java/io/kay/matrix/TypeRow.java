package io.kay.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One type of the table {@code matrix/types.txt}. Its samples are the lesser value, the greater and the absent one. */
record TypeRow(String declaration, Compared compared, String openApi, String sql, List<Sample> samples) {

    static final List<String> KEYS = List.of("lesser", "greater", "absent");

    /** What queries can compare, and the best index that the compiler takes. */
    enum Compared {
        ORDER("@OrderedIndex"),
        EQUALITY("@Index"),
        /** Each part has an order. One of them is {@code number}. */
        PARTS("@OrderedIndex"),
        /** The part {@code number} has an order, and {@code roles} is packed. */
        SOME_PARTS(""),
        MEMBERS("@Index"),
        KEYS(""),
        NONE("");

        final String index;

        Compared(String index) {
            this.index = index;
        }
    }

    record Sample(int number, String java, String json, String sql) {

        /** The key of the instance that has this value. */
        String key() {
            return KEYS.get(number);
        }

        boolean isAbsent() {
            return key().equals("absent");
        }
    }

    static List<TypeRow> all() {
        String table = MatrixSources.resource("types.txt").replaceAll("(?m)^(#.*)?\\R", "");
        return Stream.of(table.split("\\R(?=\\S)")).map(TypeRow::parse).toList();
    }

    private static TypeRow parse(String text) {
        List<String[]> lines = text.lines().map(line -> line.strip().split(" +\\| *", -1)).toList();
        List<Sample> samples = new ArrayList<>();
        for (String[] cells : lines.subList(1, lines.size())) {
            samples.add(new Sample(samples.size(), cells[0], cells[1], cells[2]));
        }
        String[] head = lines.getFirst();
        if (samples.size() == 2) {
            samples.add(new Sample(2, "null", "null", head[2].replaceAll("\\w+( \\w+)?", "NULL")));
        }
        String[] kinds = head[1].split(", ", -1);
        return new TypeRow(head[0], Compared.valueOf(kinds[0]), kinds[1], head[2], samples);
    }

    /** The name of the actor type that holds values of this type. */
    String holder() {
        return "Of" + unmarked().replace("[]", "Array").replaceAll("java\\.|\\W", "");
    }

    String unmarked() {
        return declaration.replaceAll(" ?@Nullable ", "");
    }

    /** The declaration of an element that may be absent. */
    String marked() {
        return declaration.contains("@Nullable") || !samples.getLast().java().equals("null") ? declaration
                : declaration.replaceFirst("\\w+$", "@Nullable $0");
    }

    boolean hasParts() {
        return compared == Compared.PARTS || compared == Compared.SOME_PARTS;
    }

    boolean isCollection() {
        return compared == Compared.MEMBERS || compared == Compared.KEYS;
    }
}
