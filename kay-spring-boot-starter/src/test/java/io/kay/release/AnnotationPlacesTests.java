package io.kay.release;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.ClassUtils;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.release.AnnotationCell.Mark;
import io.kay.release.AnnotationCell.Place;

/** No annotation of kay is ignored in silence, wherever Java allows it. {@code table.txt} says what happens instead. */
@Slow
@Promise(page = "docs/reference/api.md", value = "No annotation of kay is ignored in silence")
class AnnotationPlacesTests {

    private static final Path FOLDER = Path.of("src/test/resources/annotations");
    private static final String IDLE = "idle";
    private static final String SILENT = "silent";
    /** The verdicts for which this test can only show that the compiler has nothing to say. */
    private static final Set<String> ELSEWHERE = Set.of("tested", "needless");

    private final Map<String, Class<?>> offered = PublicTypes.offered()
            .stream()
            .filter(type -> type.flags().has(AccessFlag.ANNOTATION))
            .map(type -> type.thisClass().asInternalName().replace('/', '.'))
            .filter(name -> !name.contains("$")) // the containers of repeatable annotations, which nobody writes
            .map(name -> ClassUtils.resolveClassName(name, null))
            .collect(Collectors.toMap(Class::getSimpleName, type -> type));

    /** The paragraphs of a file. Each is a line and the indented lines after it. */
    private static Stream<List<String>> paragraphs(String file) throws IOException {
        return Pattern.compile("\\n(?=\\S)")
                .splitAsStream(Files.readString(FOLDER.resolve(file)).replaceAll("(?m) *//.*", ""))
                .map(text -> text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList())
                .filter(lines -> !lines.isEmpty());
    }

    private static String name(String annotation) {
        return annotation.replaceAll("^@|[( ].*", "");
    }

    @Test
    void eachAnnotationIsDecided() throws IOException {
        assertThat(paragraphs("table.txt").map(row -> name(row.getFirst()))).as("rows of table.txt")
                .containsExactlyInAnyOrderElementsOf(offered.keySet());
    }

    @Test
    void theTestsThatTheTablesNameExist() throws IOException {
        Map<String, Path> tests = new HashMap<>();
        for (Pom pom : Pom.jars()) {
            Path sources = pom.target().resolveSibling("src/test/java");
            try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.of()) {
                files.forEach(file -> tests.put(String.valueOf(file.getFileName()), file));
            }
        }
        String tables =
                Files.readString(FOLDER.resolve("table.txt")) + Files.readString(FOLDER.resolve("entrances.txt"));
        for (var named : Pattern.compile("(\\w+)#(\\w+)").matcher(tables).results().toList()) {
            assertThat(tests).containsKey(named.group(1) + ".java");
            assertThat(Files.readString(requireNonNull(tests.get(named.group(1) + ".java")))).as(named.group())
                    .contains("void " + named.group(2) + "(");
        }
    }

    @Test
    void eachCellIsAsTheTableSays(@TempDir Path folder) throws IOException {
        Map<AnnotationCell, String> expected = table();
        Map<AnnotationCell, String> found = new HashMap<>();
        CellCompiler compiler = new CellCompiler(folder);

        List<AnnotationCell> refused = having(expected, "refused");
        compiler.process(refused);
        refused.forEach(cell -> found.put(cell, compiler.errors(cell).isEmpty() ? "accepted" : "refused"));

        // Annotations without effect do not disturb each other, so those of a place share one program. But
        // @Receive would make the compiler refuse the annotations of a call beside it.
        List<AnnotationCell> idle = having(expected, IDLE).stream()
                .collect(Collectors.groupingBy(cell -> Map.entry(cell.place(), cell.packageName().endsWith("Receive")),
                        Collectors.mapping(cell -> cell.marks().getFirst(), Collectors.toList())))
                .entrySet()
                .stream()
                .map(marks -> new AnnotationCell(marks.getKey().getKey(), marks.getValue()))
                .toList();
        List<AnnotationCell> quiet = expected.keySet()
                .stream()
                .filter(cell -> !Set.of("refused", IDLE).contains(expected.get(cell)))
                .toList();
        compiler.process(idle);
        for (AnnotationCell cell : idle) {
            cell.marks().forEach(mark -> found.put(cell(cell.place(), mark), said(compiler, cell, mark)));
        }
        compiler.process(withTwins(quiet));
        for (AnnotationCell cell : quiet) {
            assertThat(compiler.errors(cell.withoutMarks())).as(cell.place().name()).isEmpty();
            assertThat(compiler.warnings(cell.withoutMarks())).as(cell.place().name()).isEmpty();
            String said = said(compiler, cell, cell.marks().getFirst());
            boolean differs = !compiler.generated(cell).equals(compiler.generated(cell.withoutMarks()));
            found.put(cell, said.equals(SILENT) && differs ? "effect" : said);
        }
        run(quiet.stream()
                .filter(cell -> SILENT.equals(found.get(cell)) && !ELSEWHERE.contains(expected.get(cell)))
                .toList(), compiler, found);

        assertThat(expected.keySet()
                .stream()
                .filter(cell -> !requireNonNull(found.get(cell))
                        .equals(ELSEWHERE.contains(expected.get(cell)) ? SILENT : expected.get(cell)))
                .map(cell -> "\n@" + cell.marks().getFirst().name() + " at " + cell.place().name() + ": "
                        + found.get(cell) + " instead of " + expected.get(cell))
                .collect(Collectors.joining())).isEmpty();
    }

    private static String said(CellCompiler compiler, AnnotationCell cell, Mark mark) {
        Pattern named = Pattern.compile("(?s)(?=.*has no effect).*@" + mark.name() + "\\b.*");
        List<String> errors = compiler.errors(cell);
        return errors.stream().anyMatch(named.asMatchPredicate()) ? IDLE
                : errors.isEmpty() ? SILENT : "refused by " + errors;
    }

    /** Compares what the engine makes of cells with what it makes of the same programs without their annotations. */
    private static void run(List<AnnotationCell> cells, CellCompiler compiler, Map<AnnotationCell, String> found)
            throws IOException {
        assertThat(compiler.compile(withTwins(cells), "-proc:full"))
                .as("%s", cells.stream().flatMap(cell -> compiler.errors(cell).stream()).toList())
                .isTrue();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {compiler.output().toUri().toURL()})) {
            for (AnnotationCell cell : cells) {
                Mark mark = cell.marks().getFirst();
                String without = new AnnotationProbe(loader, cell.withoutMarks()).observe(mark);
                try {
                    found.put(cell,
                            new AnnotationProbe(loader, cell).observe(mark).equals(without) ? SILENT : "effect");
                } catch (RuntimeException e) {
                    found.put(cell, e.toString().contains("@" + mark.name()) ? "start" : e.toString());
                }
            }
        }
    }

    private static List<AnnotationCell> withTwins(List<AnnotationCell> cells) {
        return cells.stream().flatMap(cell -> Stream.of(cell, cell.withoutMarks())).distinct().toList();
    }

    private static List<AnnotationCell> having(Map<AnnotationCell, String> table, String verdict) {
        return table.keySet().stream().filter(cell -> verdict.equals(table.get(cell))).toList();
    }

    private static AnnotationCell cell(Place place, Mark mark) {
        return new AnnotationCell(place, List.of(mark));
    }

    /** The verdict on each annotation at each place where Java allows it. */
    private Map<AnnotationCell, String> table() throws IOException {
        List<Place> places = paragraphs("places.txt").map(lines -> {
            String[] head = lines.getFirst().split(" ", 2);
            return new Place(head[0], ElementType.valueOf(head[1]), String.join("\n", lines.subList(1, lines.size())));
        }).toList();
        Map<AnnotationCell, String> table = new LinkedHashMap<>();
        for (List<String> row : paragraphs("table.txt").toList()) {
            Mark mark = new Mark(requireNonNull(offered.get(name(row.getFirst()))), row.getFirst());
            Map<String, String> verdicts = new HashMap<>();
            for (String line : row.subList(1, row.size())) {
                List<String> words = new ArrayList<>(List.of(line.split(" +")));
                String verdict = words.removeFirst();
                assertThat(words.removeIf(word -> word.contains("#"))).as("a test in %s", line)
                        .isEqualTo(verdict.equals("tested"));
                words.forEach(place -> verdicts.put(place, verdict));
            }
            for (Place place : places.stream().filter(each -> each.takes(mark)).toList()) {
                String verdict = verdicts.remove(place.name());
                table.put(cell(place, mark), verdict == null ? verdicts.getOrDefault("*", IDLE) : verdict);
            }
            assertThat(verdicts.keySet()).as("places of %s", mark.name()).isSubsetOf("*");
        }
        return table;
    }
}
