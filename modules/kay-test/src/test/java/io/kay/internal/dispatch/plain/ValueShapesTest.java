package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** Wide, generic and interlinked classes work as values, or are refused before anything runs. */
@Slow
class ValueShapesTest {

    @TempDir Path temp;

    private static String repeated(int times, IntFunction<String> text) {
        return IntStream.range(0, times).mapToObj(text).collect(Collectors.joining("\n"));
    }

    /** Each entity refers to all before it, and has a list of each one after it. */
    private static String entities(int count) {
        return repeated(count, i -> "public static class E" + i + " { Long id; String name; "
                + repeated(count, j -> i == j ? "" : (j < i ? "E%d e%<d;" : "List<E%d> e%<d;").formatted(j)) + "}");
    }

    private static String wide(int fields) {
        List<String> types = List.of("String", "Long", "ZonedDateTime", "BigDecimal", "int");
        return "public static class Wide {" + repeated(fields, i -> types.get(i % 5) + " f" + i + ";") + "}";
    }

    private String compile(String members, Path... libraries) throws IOException {
        return Compiler.JAVAC.compile(temp.resolve("app"), List.of(libraries),
                "@ActorType public class Shelf { @Key private long key;\n" + members + "}");
    }

    /** Passes a value through a parameter, a field, an element and an answer. */
    private void assertKept(String classes, String type, String filling) throws Exception {
        assertThat(compile(classes + """
                @SuppressWarnings("kay") private %s field;
                private List<%<s> elements;
                public void put(%<s value) { field = value; }
                @SuppressWarnings("kay") public void move() { elements.add(field); }
                public %<s take() { return elements.getFirst(); }
                public static Object sample() { var v = new %<s(); %s return v; }
                """.formatted(type, filling))).isEmpty();
        Class<?> actor = Compiler.load("Shelf", temp.resolve("app"));
        Object sample = actor.getMethod("sample").invoke(null);
        try (Engine system = start(actor)) {
            Object shelf = system.actors(actor).of(1L);
            actor.getMethod("put", sample.getClass()).invoke(shelf, sample);
            actor.getMethod("move").invoke(shelf);
            assertThat(actor.getMethod("take").invoke(shelf)).isNotSameAs(sample)
                    .usingRecursiveComparison()
                    .isEqualTo(sample);
        }
    }

    private static Engine start(Class<?> actor) {
        return new ActorSystemBuilder().workers(1).actorType(actor).start();
    }

    @Test
    void aFewEntitiesMayAllReferToEachOther() throws Exception {
        assertKept(entities(3), "E1", """
                v.e0 = new E0(); v.e0.e1 = List.of(new E1()); v.e0.e1.getFirst().name = "inner";
                v.e2 = List.of(new E2()); v.e2.getFirst().e0 = new E0(); v.id = 7L;""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"public void put(E9 body) {}", "public E9 get() { return new E9(); }", "private E9 one;",
            "private List<E0> all;"})
    void tenSuchEntitiesAreRefusedOnce(String member) throws IOException {
        assertThat(compile(entities(10) + member)).contains("is too large for one value", "by their keys", "1 error");
    }

    @Test
    void aClassMayHaveEightyFields() throws Exception {
        assertKept(wide(80), "Wide", """
                v.f0 = "first"; v.f76 = 0L; v.f77 = Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo"));
                v.f78 = BigDecimal.TEN; v.f79 = 79;""");
    }

    @Test
    void aClassThatFitsIntoNoRowIsRefused() throws IOException {
        assertThat(compile(wide(500) + "private Wide wide;")).contains("a value in state can have 500", "1 error");
    }

    @Test
    void aFieldThatHidesAnotherIsNamed() throws IOException {
        assertThat(compile("""
                public static class Entity { private Long id; }
                public static class User extends Entity { private Long id; }
                public void put(User user) {}""")).contains("Entity.id and ", "User.id, and kay stores fields by name");
    }

    @Test
    void genericClassesAndRepeatedRecordsKeepTheirOwnValues() throws Exception {
        assertKept("""
                public record Place(String city, int zip) {}
                public static class Entity<K> { K id; K[] former; }
                public static class Box<T> extends Entity<Long> { T content; Box<T> next; Map<String, T> named; }
                public static class Trip<T> { Place from; Place to; Place via; Box<T> one; Box<Box<Place>> two; }
                """, "Trip<Year>", """
                v.from = new Place("Ulm", 1); v.to = new Place("Rome", 2);
                v.one = new Box<>(); v.one.id = 3L; v.one.former = new Long[] {4L};
                v.one.next = new Box<>(); v.one.next.content = Year.of(1999);
                v.two = new Box<>(); v.two.content = new Box<>(); v.two.content.named = Map.of("end", v.to);""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"public void put(Nest<String> nest) {}", "private Nest<String> nest;"})
    void aGenericClassThatGrowsWithoutEndIsRefused(String member) throws IOException {
        assertThat(compile("public static class Nest<T> { T value; Nest<List<T>> deeper; }" + member))
                .contains("Nest contains itself with ever longer type arguments", "1 error");
    }

    @ParameterizedTest
    @ValueSource(strings = {"private Line line;", "public void add(List<Line> lines) {}"})
    void aClassThatChangedAfterCompilationRefusesTheStart(String member) throws Exception {
        Path original = library("String product; int count;");
        assertThat(compile(member, original)).isEmpty();
        start(Compiler.load("Shelf", temp.resolve("app"), library("int count; String product; transient int hash;")))
                .close();

        for (String fields : List.of("String product; long count;", "String product; int count; int more;")) {
            Class<?> actor = Compiler.load("Shelf", temp.resolve("app"), library(fields));
            assertThatThrownBy(() -> start(actor).close())
                    .hasMessageContaining("does not fit the loaded class app.Line");
        }
    }

    private Path library(String fields) throws IOException {
        Path classes = temp.resolve(fields.replaceAll("\\W", ""));
        assertThat(Compiler.JAVAC.compile(classes, List.of(), "public class Line {" + fields + "}", "-proc:none"))
                .isEmpty();
        return classes;
    }

    @Test
    void pagesRefuseTheTypesThatOnlyAJvmHas() throws IOException {
        assertThat(compile("""
                public static class Line { int count; }
                public record Stay(List<LocalDateTime> times) {}
                @FromBrowser public void add(Line line) {}
                @FromBrowser public void book(Stay stay) {}
                @FromBrowser public Set<String> tags() { return Set.of(); }
                """)).contains("pages cannot have a Shelf.Line;", "pages cannot have a LocalDateTime;",
                "pages cannot have a Set<String>;");
        assertThat(Compiler.JAVAC.compile(temp.resolve("page"), List.of(), """
                @ActorType @InBrowser public abstract class Clock implements Actor<Clock> {
                    abstract Year year();
                    abstract void year(Year value);
                }""")).contains("Clock.year: pages cannot have a Year;");
        assertThat(Compiler.JAVAC.compile(temp.resolve("refusal"), List.of(),
                "public class Desk { @io.kay.failure.Refusal public record Closed(LocalTime until) {} }",
                "-Akay.typescript=" + temp.resolve("static"))).isEmpty();
        assertThat(temp.resolve("static")).doesNotExist();
    }
}
