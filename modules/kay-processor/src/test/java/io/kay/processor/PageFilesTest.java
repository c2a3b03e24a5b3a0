package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The files for pages, beside those that are checked in: see {@link GoldenFilesTest}. */
@Slow
class PageFilesTest {

    private static final Path RESOURCES_OF_PAGES = Path.of("..", "kay-browser", "src", "main", "resources");
    private static final Path RESOURCES = Path.of("src", "test", "resources");

    private static final String TILE = """
            package p;
            import io.kay.*; import io.kay.annotation.ActorType; import io.kay.annotation.*;
            @ActorType abstract class Tile implements Actor<Tile> {
                @FromBrowser record Close(@Caller String by, int level) implements Message<Tile> {}
                @Receive void close(Close close) {}
            }
            """;

    @TempDir private Path temp;

    /** {@code kay-browser} as users have it. javac looks for files in a jar otherwise than in a directory. */
    private Path runtime() {
        Path jar = temp.resolve("kay-browser.jar");
        assertThat(ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--create", "--file", jar.toString(), "-C", RESOURCES_OF_PAGES.toString(),
                        "."))
                .isZero();
        return jar;
    }

    private Compiler compiler() {
        return new Compiler(temp).seeing(runtime()).with("-Akay.typescript=" + temp.resolve("pages"));
    }

    private String page(String name) throws IOException {
        return Files.readString(temp.resolve("pages").resolve(name));
    }

    private static Map<String, String> sources(String directory) throws IOException {
        Map<String, String> sources = new TreeMap<>();
        Path root = RESOURCES.resolve(directory);
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return sources;
    }

    /** Every kind of value that a message can carry travels to a page and back. */
    @Test
    void pagesReadAndWriteTheBytesOfJava() throws Exception {
        assumeTrue(isInstalled("node"), "node is not installed");
        Compiler.Outcome example = compiler().compile(sources("example"));
        assertThat(example.errors()).isEmpty();
        Compiler.Outcome checks = new Compiler(temp).seeing(example).withoutProcessor().compile(sources("checks"));
        byte[] samples = (byte[]) Compiler.loader(checks, example)
                .loadClass("city.PageSamples")
                .getMethod("random", long.class, int.class)
                .invoke(null, Seeds.first(), 300);
        Path file = Files.write(temp.resolve("samples"), samples);
        Files.writeString(temp.resolve("package.json"), "{\"type\": \"module\"}");

        assertThat(output("node", RESOURCES.resolve("pages/echo.mjs").toString(), temp.resolve("pages").toString(),
                file.toString())).isEqualTo("300 messages\n");
    }

    private static boolean isInstalled(String command) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, command)));
    }

    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void theNameOfTheCallerIsNotForPages() throws IOException {
        assertThat(compiler().compile(Map.of("p/Tile.java", TILE)).all()).isEmpty();

        assertThat(page("p.js")).contains("Close: kay.message('p.Tile$Close', 0x").contains("{ level: kay.int })");
        assertThat(page("p.d.ts")).contains("readonly Close: kay.MessageType<Tile, Omit<Tile.Close, 'by'>>;");
    }

    @Test
    void aPackageWithOnlyRefusalsGetsItsFiles() throws IOException {
        assertThat(compiler()
                .compile(Map.of("p/Full.java", "package p; @io.kay.failure.Refusal record Full(long by) {}"))
                .all()).isEmpty();

        assertThat(page("p.js")).contains("export const Full = kay.refusal('p.Full', '(by long)', $Full);");
        assertThat(page("p.d.ts")).contains("readonly by: bigint;", "const Full: kay.RefusalType<Full>;");
    }

    @Test
    void anIdeThatCompilesOneClassWritesTheWholePackage() throws IOException {
        Compiler.Outcome first = compiler().compile(Map.of("p/Tile.java", TILE));
        String script = page("p.js");

        Compiler.Outcome second = compiler().seeing(first).compile(Map.of("p/Other.java", "package p; class Other {}"));

        assertThat(second.all()).isEmpty();
        assertThat(page("p.js")).isEqualTo(script);
    }

    @Test
    void aFileThatHasNotChangedIsLeftAlone() throws IOException {
        compiler().compile(Map.of("p/Tile.java", TILE));
        FileTime before = FileTime.fromMillis(1);
        Files.setLastModifiedTime(temp.resolve("pages/p.js"), before);

        compiler().compile(Map.of("p/Tile.java", TILE));

        assertThat(Files.getLastModifiedTime(temp.resolve("pages/p.js"))).isEqualTo(before);
    }

    @Test
    void whatTheFilesUseLiesBesideThem() throws IOException {
        compiler().with("-Akay.page=p.KayPage").compile(Map.of("p/Tile.java", TILE));

        try (Stream<Path> runtime = Files.list(RESOURCES_OF_PAGES.resolve("io/kay/browser"))) {
            for (Path file : runtime.toList()) {
                assertThat(temp.resolve("pages").resolve(file.getFileName())).hasSameTextualContentAs(file);
            }
        }
    }

    @Test
    void pagesWithoutJavaGetNoFilesForIt() {
        compiler().compile(Map.of("p/Tile.java", TILE));

        assertThat(temp.resolve("pages/kay.js")).exists();
        assertThat(temp.resolve("pages/java.js")).doesNotExist();
    }

    @Test
    void aMissingDependencyIsNamed() {
        Compiler.Outcome outcome =
                new Compiler(temp).with("-Akay.typescript=" + temp).compile(Map.of("p/Tile.java", TILE));

        assertThat(outcome.errors()).isEqualTo(List.of("3: The option kay.typescript needs kay.d.ts of kay-browser; add"
                + " the dependency io.kay:kay-browser"));
    }

    @Test
    void aFolderThatCannotBeWrittenIsNamed() throws IOException {
        Path file = Files.writeString(temp.resolve("pages"), "a file");

        assertThat(compiler().compile(Map.of("p/Tile.java", TILE)).errors()).isNotEmpty()
                .allMatch(error -> error.startsWith("3: " + file) && error.endsWith("check the option kay.typescript"));
    }

    @Test
    void packagesWithNothingForPagesHaveNoFiles() {
        compiler().compile(Map.of("p/Other.java", "package p; class Other {}"));

        assertThat(temp.resolve("pages")).doesNotExist();
    }

    @Test
    void aPackageThatHasNothingForPagesAnyMoreLosesItsFiles() throws IOException {
        compiler().compile(Map.of("p/Tile.java", TILE));
        Path own = Files.writeString(temp.resolve("pages/q.js"), "written by hand");

        Compiler.Outcome outcome = compiler().compile(
                Map.of("p/Other.java", "package p; class Other {}", "q/Other.java", "package q; class Other {}"));

        assertThat(outcome.all()).isEmpty();
        assertThat(temp.resolve("pages/p.js")).doesNotExist();
        assertThat(temp.resolve("pages/p.d.ts")).doesNotExist();
        assertThat(own).exists();
    }
}
