package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import io.kay.fixtures.Checkout;

/** The pages that the marks {@link io.kay.fixtures.Promise} of all tests name. */
class PromisesTest {

    private static final Pattern MARK = Pattern.compile("@Promise\\(\\s*page = \"([^\"]+)\"");
    /** They only lead to other chapters, or explain their words. */
    private static final Set<String> WITHOUT_PROMISES = Set.of("README.md", "from-jpa.md", "glossary.md", "design.md");
    private static final Set<String> LINKS = new TreeSet<>();

    @BeforeAll
    static void readTheMarks() throws IOException {
        for (Path module : Checkout.modules(Documentation.root())) {
            Path tests = module.resolve("src/test/java");
            try (Stream<Path> files = Files.exists(tests) ? Files.walk(tests) : Stream.of()) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    MARK.matcher(Files.readString(file)).results().forEach(mark -> LINKS.add(mark.group(1)));
                }
            }
        }
    }

    @Test
    void eachMarkNamesAPageAndAHeadingThatExist() {
        assertThat(LINKS).isNotEmpty().allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            Path page = Documentation.root().resolve(parts[0]);
            assertThat(page).exists();
            if (parts.length == 2) {
                assertThat(Files.readAllLines(page)).filteredOn(line -> line.startsWith("#"))
                        .map(PromisesTest::anchor)
                        .contains(parts[1]);
            }
        });
    }

    @Test
    void theReadmeTheSecurityPageAndEachGuideHaveAMarkedTest() throws IOException {
        try (Stream<Path> chapters = Files.list(Documentation.root().resolve("docs"))) {
            assertThat(LINKS).map(link -> link.split("#", 2)[0])
                    .contains("README.md", "SECURITY.md")
                    .containsAll(chapters.map(chapter -> chapter.getFileName().toString())
                            .filter(name -> name.endsWith(".md") && !WITHOUT_PROMISES.contains(name))
                            .map(name -> "docs/" + name)
                            .toList());
        }
    }

    private static String anchor(String heading) {
        return heading.replaceAll("[^\\w -]", "").strip().replace(' ', '-').toLowerCase(Locale.ROOT);
    }
}
