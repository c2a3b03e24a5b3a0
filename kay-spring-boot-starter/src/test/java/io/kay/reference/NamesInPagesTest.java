package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** A misspelt property has no effect, and a misspelt meter raises no alert. So pages may name only those that exist. */
class NamesInPagesTest {

    /** Not a part of a package or path, and no call such as {@code kay.send(…)} of a test kit or page. */
    private static final String NAME =
            "(?<![\\w./])((?=" + Property.PREFIX + ")\\w++(?:[.-]\\w++)++)(?!\\()";
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```([^\\n]*)\\n(.*?)^ *```$");
    private static final Set<String> CONFIGURATION = Set.of("properties", "sh", "text", "dockerfile");
    /** Members of the object {@code kay} in tests and in pages of browsers. */
    private static final Set<String> MEMBERS = Set.of("kay.advance", "kay.ended");

    /** Settings that are gone. Only the pages that tell of their removal may name them. */
    private static final Set<String> REMOVED = Set.of("kay.machine");
    private static final Set<String> PAGES_OF_CHANGES = Set.of("CHANGELOG.md", "UPGRADING.md");

    private static List<Property> properties;
    /** Meters, observations and their keys, options of the compiler, and files. */
    private static Set<String> literals;

    @BeforeAll
    static void readTheCode() throws IOException {
        properties = Property.all();
        literals = Sources.names(Sources.with("\"kay\\."));
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.find(GeneratedPage.ROOT.resolve("docs"), 2, (_, _) -> true);
                Stream<Path> top = Files.find(GeneratedPage.ROOT, 2, (_, _) -> true);
                Stream<Path> samples = Files.find(GeneratedPage.ROOT.resolve("samples"), 2, (_, _) -> true);
                Stream<Path> tools = Files.find(GeneratedPage.ROOT.resolve("tools"), 2, (_, _) -> true)) {
            return Stream.of(docs, top, samples, tools)
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .distinct()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void eachNameExists(Path page) throws IOException {
        Set<String> unknown = unknownNames(Files.readString(page));
        if (PAGES_OF_CHANGES.contains(page.getFileName().toString())) {
            unknown.removeAll(REMOVED);
        }
        assertThat(unknown).as("unknown properties and meters in %s", page).isEmpty();
    }

    @Test
    void findsWrongNamesInSpansAndBlocks() {
        assertThat(unknownNames("""
                Set `kay.workers=2`, `kay.panic.types.Wallet` and `kay.wrokers=2`. Watch `kay.turns` and `kay.turn`.
                Below `kay.commits.…`, call `kay.send(id, message)` of `io.kay.test`.

                ```sh
                java -jar shop.jar --kay.commits.enabled=true --kay.commit.enabled=true
                ```

                ```yaml
                kay:
                  snapshot: {directory: data, folder: data}
                management.endpoint.kay.acess: unrestricted
                ```
                """)).containsExactlyInAnyOrder("kay.wrokers", "kay.turn", "kay.commit.enabled", "kay.snapshot.folder",
                "management.endpoint.kay.acess");
    }

    private static Set<String> unknownNames(String page) {
        List<String> code = new ArrayList<>(Sources.find(List.of(BLOCK.matcher(page).replaceAll("")), "`([^`]+)`"));
        BLOCK.matcher(page).results().forEach(block -> {
            if (block.group(1).startsWith("yaml")) {
                new Yaml().loadAll(block.group(2)).forEach(document -> addKeys("", document, code));
            } else if (CONFIGURATION.contains(block.group(1))) {
                code.add(block.group(2));
            }
        });
        Set<String> names = new TreeSet<>(Sources.find(code, NAME));
        names.removeIf(NamesInPagesTest::exists);
        return names;
    }

    private static void addKeys(String prefix, Object value, List<String> keys) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, nested) -> {
                keys.add(prefix + key);
                addKeys(prefix + key + ".", nested, keys);
            });
        }
    }

    /** A prefix such as {@code kay.commits} counts, too. */
    private static boolean exists(String name) {
        return MEMBERS.contains(name)
                || literals.stream().anyMatch(literal -> (literal + ".").startsWith(name + "."))
                || properties.stream()
                        .anyMatch(property -> (property.name() + ".").startsWith(name + ".")
                                || (property.isMap() && name.startsWith(property.name() + ".")));
    }
}
