package io.kay.internal.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Reads {@code conversions.txt}, and compiles it to two versions of an application. In each, a change is a record, and
 * its components are also fields of the actor type {@code Shelf}.
 */
final class ConversionTable {

    static final String REFUSED = "refused";

    private static final String SOURCE = """
            package table;

            import java.math.*;
            import java.time.*;
            import java.util.*;
            import org.jspecify.annotations.Nullable;
            import io.kay.annotation.*;
            import io.kay.failure.Refusal;
            import io.kay.upgrade.Backfill;
            import io.kay.value.ConvertedBy;

            public class App {
                public enum Tier { IRON, GOLD }
                public enum MoreTiers { ONYX, GOLD, IRON }
                public enum Renamed { IRON, @Formerly("GOLD") TOP }
                public enum Merged { @Formerly({"GOLD", "IRON"}) ANY }
                public record Price(int cents) {}
                public record WidePrice(long cents) {}
                public record Amount(@Formerly("cents") long minor, @Backfill("EUR") String currency) {}
                public static class PriceClass {
                    int cents;
                    PriceClass(int cents) { this.cents = cents; }
                }
                public static class Parcel {
                    int cents;
                    String unit = "kg";
                    Parcel() {}
                    Parcel(int cents) { this.cents = cents; }
                }
                public record Tree(int size, List<Tree> twigs) {}
                public record WideTree(long size, List<WideTree> twigs) {}
                @Formerly("Code") @ConvertedBy(Sku.class) public record Sku(String text) {
                    public static String toStored(Sku sku) { return sku.text; }
                    public static Sku fromStored(String text) { return new Sku(text); }
                }
                @ConvertedBy(Code.class) public record Code(String text) {
                    public static String toStored(Code code) { return code.text; }
                    public static Code fromStored(String text) { return new Code(text); }
                }
                @ConvertedBy(Cents.class) public record Cents(long number) {
                    public static long toStored(Cents cents) { return cents.number; }
                    public static Cents fromStored(long number) { return new Cents(number); }
                }
            """;

    /** @param outcomes by place, those that differ from the usual one */
    record Change(int number, String before, String value, String after, String outcome, Map<String, String> outcomes) {

        String outcome(String place) {
            return outcomes.getOrDefault(place, outcome);
        }

        /** Each outcome that is a value. */
        List<String> results() {
            return Stream.concat(Stream.of(outcome), outcomes.values().stream())
                    .filter(each -> !each.equals(REFUSED))
                    .distinct()
                    .toList();
        }

        @Override
        public String toString() {
            return before + " | " + value + " | " + after;
        }
    }

    final List<Change> changes = new ArrayList<>();
    final Class<?> shelfBefore;
    final Class<?> shelfAfter;
    private final ClassLoader loader;

    ConversionTable(Path folder) throws IOException, ClassNotFoundException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/conversions.txt"))) {
            String[] cells = line.strip().split(" \\| ", -1);
            if (line.startsWith(" ")) {
                assertThat(cells).as("places, outcome and reason of: " + line).hasSize(3);
                Stream.of(cells[0].split(", ")).forEach(place -> changes.getLast().outcomes.put(place, cells[1]));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                changes.add(new Change(changes.size(), cells[0], cells[1], cells[2], cells[3], new LinkedHashMap<>()));
            }
        }
        Path source = Files.writeString(folder.resolve("App.java"), SOURCE + version(true) + version(false) + "}");
        assertThat(ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", folder.toString(), "-cp", System.getProperty("java.class.path"), "-nowarn",
                        "-processor", "io.kay.processor.KayProcessor", source.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
        shelfBefore = loader.loadClass("table.App$Before");
        shelfAfter = loader.loadClass("table.App$After");
    }

    /** The records have methods that make their values. The earlier actor type can be filled with those. */
    private String version(boolean isBefore) {
        String name = isBefore ? "Before" : "After";
        StringBuilder records = new StringBuilder();
        StringBuilder fields = new StringBuilder();
        StringBuilder fill = new StringBuilder();
        for (Change change : changes) {
            String record = name + change.number;
            List<String> declarations = List.of((isBefore ? change.before : change.after)
                    .replaceAll("\\b[xy]\\b", "$0" + change.number)
                    .split("; "));
            String values = (isBefore ? List.of(change.value) : change.results()).stream()
                    .map(value -> "new " + record + "(" + value + ")")
                    .collect(Collectors.joining(", "));
            records.append("@Refusal public record " + record + "(" + String.join(", ", declarations) + ") {"
                    + " public static List<" + record + "> all() { return List.of(" + values + "); } }\n");
            if (declarations.toString().contains("@MaxLength")) { // it is an error in a record that no handler takes
                fields.append("public void take" + record + "(" + record + " bounded) {}\n");
            }
            for (String declaration : declarations) {
                fields.append("@SuppressWarnings(\"kay\") private " + declaration + ";\n");
                fill.append("%1$s = %2$s.all().getFirst().%1$s();\n"
                        .formatted(declaration.substring(declaration.lastIndexOf(' ') + 1), record));
            }
        }
        return records + "@ActorType(name = \"Shelf\") public static class " + name + " { @Key private int key;\n"
                + fields + "public void fill" + name + "() {" + (isBefore ? fill : "") + "} }\n";
    }

    Object value(Change change) throws ReflectiveOperationException {
        return all(loader.loadClass("table.App$Before" + change.number)).getFirst();
    }

    Class<? extends Record> after(Change change) throws ClassNotFoundException {
        return loader.loadClass("table.App$After" + change.number).asSubclass(Record.class);
    }

    /** The record that the table expects in a place, or {@link #REFUSED}. */
    Object expected(Change change, String place) throws ReflectiveOperationException {
        int index = change.results().indexOf(change.outcome(place));
        return index < 0 ? REFUSED : all(after(change)).get(index);
    }

    private static List<?> all(Class<?> record) throws ReflectiveOperationException {
        return (List<?>) record.getMethod("all").invoke(null);
    }
}
