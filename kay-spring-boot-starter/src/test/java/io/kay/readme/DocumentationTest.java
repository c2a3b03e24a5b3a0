package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.fixtures.Slow;

@Slow
class DocumentationTest {

    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:|#)([^)#]+)(?:#[^)]*)?\\)");

    static List<Path> files() {
        return Documentation.files();
    }

    @Test
    void theReadmeBeginsWithTwoCommands() {
        List<String> commands = Documentation.blocks(Documentation.readme(), "sh").getFirst().lines().toList();

        assertThat(commands).hasSize(2).allMatch(command -> command.startsWith("./mvnw "));
    }

    @Test
    void ciRunsTheTestCommandOfTheReadme() throws IOException {
        String test = Documentation.blocks(Documentation.readme(), "sh").getFirst().lines().toList().getLast();

        assertThat(Files.readString(Documentation.root().resolve(".ci/run")))
                .containsOnlyOnce("tests quick " + test + " \"${options[@]}\"\n");
    }

    @ParameterizedTest
    @MethodSource("files")
    void javaCompiles(Path file, @TempDir Path folder) throws IOException {
        assertThat(Documentation.blocks(file, "java (?!fragment|shop|excerpt)[^\\n]*")).as("blocks of no known kind")
                .isEmpty();
        Documentation.compile(Fragments.withClasses(file), folder);
    }

    @Test
    void onlyTheReferenceHasAccessorsAndRecords() {
        assertThat(files()).filteredOn(file -> !file.getParent().endsWith("reference"))
                .filteredOn(file -> Documentation.blocks(file, "java[^\\n]*")
                        .stream()
                        .anyMatch(Pattern.compile("implements (Actor|Question|(Keyed)?Spawning)<").asPredicate()))
                .isEmpty();
    }

    @Test
    void excerptsOfTheShopAreInItsSources() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String folder : List.of("samples/shop/src/main", "samples/shop/version-2")) {
            try (Stream<Path> files = Files.walk(Documentation.root().resolve(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.append(Files.readString(file));
                }
            }
        }

        assertThat(files().stream().flatMap(file -> Documentation.blocks(file, "java shop").stream()))
                .isNotEmpty()
                .flatMap(block -> Pattern.compile("//.*|\n\n").splitAsStream(block).toList())
                .allSatisfy(excerpt -> assertThat(sources).containsIgnoringWhitespaces(excerpt));
    }

    @Test
    void theExcerptOfTheReadmeIsInTheGuideToBroadcasts() throws IOException {
        String guide = Files.readString(Documentation.root().resolve("docs/broadcasts.md"));

        assertThat(files()).filteredOn(file -> !Documentation.blocks(file, "java excerpt").isEmpty())
                .containsExactly(Documentation.readme());
        assertThat(Documentation.blocks(Documentation.readme(), "java excerpt").getFirst().lines())
                .map(line -> line.replaceFirst(";? *//.*", ""))
                .filteredOn(line -> !line.isBlank())
                .allSatisfy(line -> assertThat(guide).containsIgnoringWhitespaces(line));
    }

    @Test
    void releasesGoByTheirNamesExceptOnThePageAboutUpgrading() {
        assertThat(files()).filteredOn(file -> !file.endsWith("upgrading.md"))
                .allSatisfy(file -> assertThat(file).content()
                        .doesNotContain("e19960f7", "135ccb18", "72ba3d1d", "2ee4a7f3", "e5226ad6", "97edbc40"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void linksLeadSomewhere(Path file) throws IOException {
        LINK.matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .forEach(link -> assertThat(file.resolveSibling(link)).exists());
    }
}
