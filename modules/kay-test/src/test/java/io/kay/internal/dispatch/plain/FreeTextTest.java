package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** Records with texts of any length, as the elements of lists and maps. */
class FreeTextTest {

    private static final String VERSION = """
            @ActorType(partitions = 1) public class Book {
                public record Note(%s) {}
                @Key private String name;
                private List<Note> list;
                private Map<Long, Note> byNumber;
                private Map<String, Note> byName;

                private static Note note(int i) { return new Note(%s); }
                public void fill(int size) {
                    list.clear(); byNumber.clear(); byName.clear();
                    for (int i = 0; i < size; i++) {
                        list.add(note(i));
                        byNumber.put((long) i, note(i));
                        byName.put("k" + (100_000 + i), note(i));
                    }
                }
                public long intact(int size) {
                    return IntStream.range(0, size).filter(i -> Stream.of(list.get(i), byNumber.get((long) i),
                            byName.get("k" + (100_000 + i))).allMatch(note(i)::equals)).count();
                }
            }""";
    private static final String TEXT = "(i % 2 == 0 ? \"x\" : \"\\u20ac\").repeat(i % 7)";

    record Remark(int stars, String text, String by) {}

    @ActorType
    static class Film {
        @Key private String title;
        private List<Remark> remarks;
        private Map<String, Remark> latest;

        public void add(Remark remark) { remarks.add(remark); latest.put(remark.by(), remark); }
    }

    @TempDir private Path directory;
    private Set<String> discarded = Set.of();

    @Test
    void queriesCompareEachComponent() {
        try (ActorTestKit kay = ActorTestKit.of(Film.class).seed(1)) {
            Actors<Film> films = kay.actors(Film.class);
            films.of("a").add(new Remark(1, "", "ann"));
            films.of("a").add(new Remark(2, "worth 5 €", "bob"));
            films.of("b").add(new Remark(3, "bob".repeat(20_000), "ann"));

            Map.<Condition<Film>, Integer>of(Condition.of("remarks.by", Operator.IN, "bob"), 1,
                    Condition.of("remarks.by", Operator.IN, "ann"), 2,
                    Condition.of("remarks.text", Operator.CONTAINS, "5 €"), 1,
                    Condition.of("remarks.text", Operator.EMPTY), 1, Condition.of("remarks.text", Operator.IN, "ann"),
                    0, Condition.of("remarks.stars", Operator.GREATER, 2), 1,
                    Condition.of("latest['ann'].text", Operator.CONTAINS, "bobbob"), 1,
                    Condition.of("latest['ann'].by", Operator.IN, "bob"), 0,
                    Condition.of("latest.key", Operator.IN, "bob"), 1)
                    .forEach((condition, count) -> assertThat(Query.from(films).where(condition).count().join())
                            .as("%s", condition)
                            .isEqualTo((long) count));
        }
    }

    /** The large lists are converted piece by piece. */
    @Test
    @Slow
    void aRecordGainsRenamesAndLosesItsTexts() throws Exception {
        run("int n", "i", "fill", 5, 70_000);
        run("long n, @io.kay.upgrade.Backfill(\"new\") String text", "i, \"new\"", "intact", 5, 70_000);
        run("long n, String text", "i, " + TEXT, "fill", 5, 70_000);
        run("@io.kay.upgrade.Backfill(\"\") String by, @Formerly(\"text\") String words, long n",
                "\"\", " + TEXT + ", i", "intact", 5, 70_000);
        discarded = Set.of("Book.list.by", "Book.list.words", "Book.byNumber.by", "Book.byNumber.words",
                "Book.byName.by", "Book.byName.words");
        run("long n", "i", "intact", 5, 70_000);
    }

    @Test
    @Slow
    void aStoredSnapshotOpens() throws Exception {
        Path stored = Path.of("src/test/resources/free-text");
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve("data").resolve(stored.relativize(file)));
            }
        }

        run("long n, String text", "i, " + TEXT, "intact", 9);
    }

    private void run(String components, String values, String method, int... sizes) throws Exception {
        Path classes = Files.createTempDirectory(directory, "version");
        assertThat(Compiler.JAVAC.compile(classes, List.of(), VERSION.formatted(components, values))).isEmpty();
        Class<?> book = Compiler.load("Book", classes);
        try (Engine kay = new ActorSystemBuilder().actorType(book)
                .askTimeout(Duration.ofMinutes(2))
                .discardFields(discarded)
                .snapshots(SnapshotSettings.in(directory.resolve("data")))
                .start()) {
            for (int size : sizes) {
                assertThat(book.getMethod(method, int.class).invoke(kay.actors(book).of("of " + size), size))
                        .as(components)
                        .isEqualTo(method.equals("fill") ? null : (Long) (long) size);
            }
        }
    }
}
