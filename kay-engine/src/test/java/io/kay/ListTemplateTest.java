package io.kay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Each growing list and map of the state is written once, for {@code int} elements or {@code long} keys. The other
 * element and key types are derived from that file by the substitutions below. The derived files are checked in. After a
 * change to a template, the command in the head of the derived files writes them again.
 */
class ListTemplateTest {

    private static final Path SOURCES = Path.of("src", "main", "java", "io", "kay");

    private static final String HEAD = """
            // Derived from %s by ListTemplateTest, which also holds the substitutions. Change that file, then run:
            // ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write \
            -Dsurefire.failIfNoSpecifiedTests=false
            """;

    private static final List<Derivation> DERIVATIONS = List.of(
            new Derivation("IntList", "LongList", List.of(
                    with("Integer", "Long"),
                    with("intValue", "longValue"),
                    with("IntList", "LongList"),
                    with("IntConsumer", "LongConsumer"),
                    with("@code int}", "@code long}"),
                    with("int value", "long value"),
                    with("int get(", "long get("),
                    with("int removeAt(", "long removeAt("),
                    with("int[] ", "long[] "))),
            new Derivation("IntList", "DoubleList", List.of(
                    with("Integer", "Double"),
                    with("intValue", "doubleValue"),
                    with("IntList", "DoubleList"),
                    with("IntConsumer", "DoubleConsumer"),
                    with("@code int}", "@code double}"),
                    with("int value", "double value"),
                    with("int get(", "double get("),
                    with("int removeAt(", "double removeAt("),
                    with("int[] ", "double[] "))),
            new Derivation("IntList", "IdList", List.of(
                    with("interface IntList", "interface IdList<A>"),
                    // Objects need only one forEach, and Java has no array of a generic type.
                    between("    /**\n     * As {@link #forEach", "    /** {@return an iterator"),
                    between("@SuppressWarnings", "public"),
                    with("import java.util.function.IntConsumer;\n", ""),
                    with("void forEach(IntConsumer", "@Override\n    void forEach(Consumer<? super Id<A>>"),
                    with("Integer", "Id<A>"),
                    with("{@code int}s", "ids"),
                    with("modified in place.", "modified in place. Each id takes eight bytes."),
                    with("int value", "Id<A> value"),
                    with("int get(", "Id<A> get("),
                    with("int removeAt(", "Id<A> removeAt("),
                    // Users name the type of the ids.
                    with("\n */\npublic",
                            "\n *\n * @param <A> the actor type or trait that the ids address\n */\npublic"))),
            new Derivation("IdList", "TextList", List.of(
                    between("// Derived", "package"),
                    between(" *\n * @param <A>", " */"),
                    with("IdList<A>", "TextList"),
                    with("Id<A>", "String"),
                    with("list of ids", "list of texts"),
                    with("Each id takes eight bytes.", "The texts need no bound."))),
            new Derivation("internal/row/RowIntList", "internal/row/RowLongList", List.of(
                    with("IntList", "LongList"),
                    with("IntConsumer", "LongConsumer"),
                    with("@code int}", "@code long}"),
                    with("Integer", "Long"),
                    with("RowAccess.INT", "RowAccess.LONG"),
                    with("int value", "long value"),
                    with("int read(", "long read("),
                    with("int get(", "long get("),
                    with("int removeAt(", "long removeAt("),
                    with("int removed", "long removed"),
                    with("int[]", "long[]"),
                    with("new int[", "new long["))),
            new Derivation("internal/row/RowIntList", "internal/row/RowDoubleList", List.of(
                    with("IntList", "DoubleList"),
                    with("IntConsumer", "DoubleConsumer"),
                    with("@code int}", "@code double}"),
                    with("Integer", "Double"),
                    with("RowAccess.INT", "RowAccess.DOUBLE"),
                    with("int value", "double value"),
                    with("int get(", "double get("),
                    with("int removeAt(", "double removeAt("),
                    with("int removed", "double removed"),
                    with("int[]", "double[]"),
                    with("new int[", "new double["),
                    with("int read(", "double read("),
                    with(", value);", ", Double.doubleToRawLongBits(value));"),
                    // Equal as Double.equals says: NaN is found, and 0.0 is not -0.0.
                    with("read(tail(word), at(word, i)) == value",
                            "Double.compare(read(tail(word), at(word, i)), value) == 0"))),
            new Derivation("internal/row/RowIntList", "internal/row/RowIdList", List.of(
                    with("RowIntList extends RowValue implements IntList",
                            "RowIdList<A> extends RowValue implements IdList<A>"),
                    with("RowIntList", "RowIdList"),
                    with("import io.kay.IntList;", "import io.kay.Id;\nimport io.kay.IdList;"),
                    with("IntConsumer action", "Consumer<? super Id<A>> action"),
                    with("IntConsumer", "Consumer"),
                    with("{@code int}s", "ids"),
                    with("Integer.BYTES", "Long.BYTES"),
                    with("RowAccess.INT", "RowAccess.LONG"),
                    with("Integer", "Id<A>"),
                    with("static int read(", "static <A> Id<A> read("),
                    with("tail.get(RowAccess.LONG, at)", "new Id<>(tail.get(RowAccess.LONG, at))"),
                    with("int value", "Id<A> value"),
                    with("int get(", "Id<A> get("),
                    with("int removeAt(", "Id<A> removeAt("),
                    with("int removed", "Id<A> removed"),
                    with(", value);", ", value.bits());"),
                    // A search creates no Id for each element.
                    with("read(tail(word), at(word, i)) == value",
                            "tail(word).get(RowAccess.LONG, at(word, i)) == value.bits()"),
                    // Java has no array of a generic type.
                    with("""

                                @Override
                                public int[] toArray() {
                                    long word = word();
                                    int[] copy = new int[size(word)];
                                    if (Tails.isPaged(word)) {
                                        for (int i = 0; i < copy.length; i++) {
                                            copy[i] = get(i);
                                        }
                                    } else if (copy.length > 0) {
                                        MemorySegment.copy(tail(word), RowAccess.LONG, at(word, 0), copy, 0, copy.length);
                                    }
                                    return copy;
                                }
                            """,
                            ""))),

            new Derivation("internal/row/BoundedLongList", "internal/row/BoundedIntList", List.of(
                    with("Long", "Int"),
                    with("long", "int"),
                    with("word(1 + index);", "ListWords.intIn(word(ListWords.wordOfInt(index)), index);"),
                    with("word(1 + index, bits);",
                            "int at = ListWords.wordOfInt(index);\n        word(at, ListWords.withInt(word(at), index, bits));"))),
            new Derivation("internal/row/BoundedLongList", "internal/row/BoundedDoubleList", List.of(
                    with("Long", "Double"),
                    with("long", "double"),
                    with("word(1 + index);", "Double.longBitsToDouble(word(1 + index));"),
                    with("double bits", "double value"),
                    with("index, bits)", "index, Double.doubleToRawLongBits(value))"),
                    with("read(i) == value", "Double.compare(read(i), value) == 0"))),
            new Derivation("internal/row/BoundedLongList", "internal/row/BoundedIdList", List.of(
                    text -> text.substring(0, text.indexOf("\n    @Override\n    public final long[]")) + "}\n",
                    with("LongList extends BoundedList implements LongList",
                            "IdList<A> extends BoundedList implements IdList<A>"),
                    with("import io.kay.LongList;", "import io.kay.Id;\nimport io.kay.IdList;"),
                    with("LongList", "IdList"),
                    with("LongConsumer action", "Consumer<? super Id<A>> action"),
                    with("LongConsumer", "Consumer"),
                    with("{@code long}s", "ids"),
                    with("long value", "Id<A> value"),
                    with("long get(", "Id<A> get("),
                    with("long remove", "Id<A> remove"),
                    with("read(existing(index))", "new Id<>(read(existing(index)))"),
                    with("(index), value)", "(index), value.bits())"),
                    with("open(index);", "long bits = value.bits();\n        open(index);"),
                    with("write(index, value)", "write(index, bits)"),
                    with("== value", "== value.bits()"))),

            new Derivation("LongMap", "TextMap", List.of(
                    with("LongMap", "TextMap"),
                    with("<Long,", "<String,"),
                    with("from numbers to", "from texts to"),
                    with("long key", "String key"))),
            new Derivation("LongMap", "IdMap", List.of(
                    with("<Long,", "<Id<A>,"),
                    with("interface LongMap<R>", "interface IdMap<A, R>"),
                    with("from numbers to", "from ids to"),
                    with("long key", "Id<A> key"),
                    with("interface Visitor<R>", "interface Visitor<A, R>"),
                    with("Visitor<? super R>", "Visitor<A, ? super R>"),
                    with("\n * @param <R>",
                            "\n * @param <A> the actor type or trait that the ids address\n * @param <R>"),
                    with("\n     * @param <R>",
                            "\n     * @param <A> the actor type or trait that the ids address\n     * @param <R>"))),
            new Derivation("internal/row/RowLongMap", "internal/row/RowIdMap", List.of(
                    with("RowLongMap<R> extends RowMap<R> implements LongMap<R>",
                            "RowIdMap<A, R> extends RowMap<R> implements IdMap<A, R>"),
                    with("RowLongMap", "RowIdMap"),
                    with("import io.kay.LongMap;", "import io.kay.Id;\nimport io.kay.IdMap;"),
                    with("from numbers to", "from ids to"),
                    with("long key", "Id<A> key"),
                    with("Key(key", "Key(key.bits()"),
                    with("visit(key(i)", "visit(new Id<>(key(i))"),
                    with("Visitor<? super R>", "Visitor<A, ? super R>"))),
            new Derivation("internal/row/RowLongMap", "internal/row/RowTextMap", List.of(
                    with("LongMap", "TextMap"),
                    with("public class", "public final class"),
                    with("RowMap<R>", "RowEntryMap<String, R>"),
                    with("numbers to values of fixed size", "texts to values"),
                    with("long key", "String key"),
                    with("ElementCodec", "ValueCodec"),
                    with("offset, codec", "offset, ValueCodec.TEXT, codec"))),
            new Derivation("internal/row/RowLongMap", "internal/row/RowLongTextMap", List.of(
                    with("RowLongMap", "RowLongTextMap"),
                    with("public class", "public final class"),
                    with("RowMap<R>", "RowEntryMap<Long, R>"),
                    with("values of fixed size", "texts"),
                    with("ElementCodec", "ValueCodec"),
                    with("offset, codec", "offset, ValueCodec.LONG, codec"))),
            new Derivation("internal/row/RowIdMap", "internal/row/RowIdTextMap", List.of(
                    between("// Derived", "package"),
                    with("RowIdMap", "RowIdTextMap"),
                    with("public class", "public final class"),
                    with("RowMap<R>", "RowEntryMap<Long, R>"),
                    with("values of fixed size", "texts"),
                    with("ElementCodec", "ValueCodec"),
                    with("offset, codec", "offset, ValueCodec.LONG, codec"))));

    private static UnaryOperator<String> with(String from, String to) {
        return text -> {
            assertThat(text).contains(from);
            return text.replace(from, to);
        };
    }

    /** Leaves out everything from one text to just before the next. */
    private static UnaryOperator<String> between(String first, String next) {
        return text -> {
            assertThat(text).containsSubsequence(first, next);
            int start = text.indexOf(first);
            return text.substring(0, start) + text.substring(text.indexOf(next, start));
        };
    }

    /** A file below {@code io/kay} and the template that it is derived from, both without {@code .java}. */
    private record Derivation(String template, String derived, List<UnaryOperator<String>> substitutions) {

        void check() throws IOException {
            String text = Files.readString(file(template));
            for (UnaryOperator<String> substitution : substitutions) {
                text = substitution.apply(text);
            }
            text = HEAD.formatted(template.substring(template.lastIndexOf('/') + 1) + ".java") + text;
            if ("write".equals(System.getProperty("kay.templates"))) {
                Files.writeString(file(derived), text);
            }
            assertThat(Files.readString(file(derived))).isEqualTo(text);
        }

        private static Path file(String name) {
            return SOURCES.resolve(name + ".java");
        }
    }

    @TestFactory
    Stream<DynamicTest> eachDerivedFileIsItsTemplateWithTheSubstitutions() {
        return DERIVATIONS.stream()
                .map(derivation -> DynamicTest.dynamicTest(derivation.derived(), derivation::check));
    }
}
