package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/**
 * Above each method that emits Java stands a comment with the Java it emits, as it comes out for one of the samples. In
 * such a comment, {@code …} stands for code that is left out, and an empty line separates alternatives.
 */
@Slow
class EmittedJavaTest {

    private static final Path SOURCES = Path.of("src", "main", "java");
    private static final Path RESOURCES = Path.of("src", "test", "resources");

    /** A member of a top-level class begins with four spaces and a word, and ends with a brace at the same place. */
    private static final Pattern DECLARATION =
            Pattern.compile(" {4}(?!private record|record|private interface)\\w[^=;]*\\(.*");
    private static final Pattern EMITS =
            Pattern.compile("CodeBlock\\.of\\(|addStatement\\(|beginControlFlow\\(|addCode\\("
                    + "|code\\.add\\(|(Method|Type|Field|Annotation)Spec\\s*\\.(\\w*[bB]uilder)\\(");
    private static final int LEFT_OUT = 1000;

    private static final String INDEXED = """
            package p;
            @io.kay.annotation.ActorType abstract class Order implements io.kay.Actor<Order> {
                @io.kay.index.Index abstract int state();
                abstract void state(int value);
            }
            """;

    private static final String VALUES = """
            package p;
            import java.util.*;
            import org.jspecify.annotations.Nullable;
            @io.kay.annotation.ActorType class Invoice {
                static class Address { String city; Address former; }
                record Mail(String text) {}
                private Address address;
                private Mail mail = new Mail("");
                private java.time.Year year;
                private @Nullable String note;
                @io.kay.migration.Migration(1) void renote(String remark) { note = remark; }
                public void send(Address to, java.time.Year year, List<@Nullable String> lines) {}
            }
            """;

    @TempDir static Path temp = Path.of("set by JUnit");

    private static List<String> generated = List.of();

    private record Emitter(String name, List<String> comment) {}

    @BeforeAll
    static void compileSamples() throws IOException {
        List<String> files = new ArrayList<>();
        for (Compiler.Outcome outcome : List.of(
                new Compiler(temp).compile(javaFiles(RESOURCES.resolve("golden/sources"))),
                new Compiler(temp).compile(javaFiles(RESOURCES.resolve("example"))),
                new Compiler(temp).compile(Map.of("p/Order.java", INDEXED, "p/Invoice.java", VALUES)),
                PageProgramWriterTest.compilePage(temp))) {
            assertThat(outcome.errors()).isEmpty();
            javaFiles(outcome.classes()).values().forEach(file -> files.add(withoutSpace(file)));
        }
        generated = files;
    }

    private static Map<String, String> javaFiles(Path root) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(path -> path.toString().endsWith(".java")).toList()) {
                files.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }

    private static List<Emitter> emitters() throws IOException {
        List<Emitter> emitters = new ArrayList<>();
        for (Map.Entry<String, String> file : javaFiles(SOURCES).entrySet()) {
            List<String> lines = file.getValue().lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                if (DECLARATION.matcher(lines.get(i)).matches() && EMITS.matcher(body(lines, i)).find()) {
                    emitters.add(new Emitter(file.getKey() + ": " + lines.get(i).strip(), commentAbove(lines, i)));
                }
            }
        }
        return emitters;
    }

    private static String body(List<String> lines, int declaration) {
        return lines.subList(declaration, lines.size())
                .stream()
                .takeWhile(line -> !line.equals("    }") && !line.endsWith("{}"))
                .collect(Collectors.joining("\n"));
    }

    private static List<String> commentAbove(List<String> lines, int declaration) {
        Deque<String> comment = new ArrayDeque<>();
        for (int i = declaration - 1; lines.get(i).startsWith("    //"); i--) {
            comment.addFirst(lines.get(i).substring("    //".length()));
        }
        return List.copyOf(comment);
    }

    @Test
    void eachMethodThatEmitsJavaShowsIt() throws IOException {
        assertThat(emitters()).isNotEmpty().allSatisfy(emitter -> assertThat(emitter.comment()).isNotEmpty());
    }

    @Test
    void whatTheyShowIsWhatComesOut() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Emitter emitter : emitters()) {
            for (String shown : String.join("\n", emitter.comment()).split("\n\\s*\n")) {
                Pattern pattern = Arrays.stream(withoutSpace(shown).split("…", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.collectingAndThen(
                                Collectors.joining(".{0," + LEFT_OUT + "}?"), Pattern::compile));
                if (generated.stream().noneMatch(file -> pattern.matcher(file).find())) {
                    wrong.add(emitter.name() + "\n" + shown);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }
}
