package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;

/** What Maven Central asks of a pom, and what users expect of the artefacts together. */
@Slow
class PomsTest {

    private static final Pom BOM = Pom.of("modules/kay-bom");

    static List<Pom> all() {
        return Pom.all();
    }

    static List<Pom> published() {
        return Pom.published();
    }

    @Test
    void everythingIsPublishedButApplicationsBenchmarksAndBuildTools() {
        assertThat(Pom.all()).map(Pom::artifact)
                .filteredOn(artifact -> Pom.published().stream().noneMatch(pom -> pom.artifact().equals(artifact)))
                .containsExactlyInAnyOrder("demo-app", "kay-benchmarks", "kay-doclet", "kay-fixtures", "shop",
                        "telemetry", "epidemic");
    }

    @ParameterizedTest
    @MethodSource("all")
    void eachHasANameAndADescriptionOfItsOwn(Pom pom) {
        assertThat(List.of(pom.text("name"), pom.text("description"))).doesNotContain("").doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("published")
    void eachSaysWhoseItIsAndUnderWhichLicence(Pom pom) {
        assertThat(pom.inherited("url")).startsWith("https://");
        assertThat(pom.inherited("licenses", "license", "name")).isEqualTo("MIT");
        assertThat(pom.inherited("licenses", "license", "url")).startsWith("https://");
        assertThat(pom.inherited("developers", "developer", "name")).isNotEmpty();
        assertThat(pom.inherited("scm", "connection")).startsWith("scm:git:https://");
        assertThat(pom.inherited("scm", "developerConnection")).startsWith("scm:git:ssh://");
        assertThat(pom.inherited("scm", "url")).startsWith("https://");
    }

    /** The BOM has no parent to inherit them from. */
    @ParameterizedTest
    @MethodSource("published")
    void eachSaysTheSame(Pom pom) {
        for (String element : List.of("url", "inceptionYear", "licenses", "developers", "scm")) {
            assertThat(pom.inherited(element)).isEqualTo(Pom.parent().text(element));
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void noneNamesARepository(Pom pom) {
        assertThat(Stream.of("repository", "pluginRepository", "snapshotRepository", "distributionManagement")
                .flatMap(pom::everywhere)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("all")
    void noneNeedsASnapshotOfOthers(Pom pom) {
        assertThat(pom.everywhere("groupId")
                .map(group -> (org.w3c.dom.Element) group.getParentNode())
                .filter(artifact -> artifact != pom.project()))
                .filteredOn(artifact -> Pom.texts(artifact, "version").anyMatch(text -> text.endsWith("-SNAPSHOT")))
                .allMatch(artifact -> Pom.texts(artifact, "groupId").allMatch("io.kay"::equals));
        assertThat(Pom.elements(pom.project(), "properties"))
                .allMatch(properties -> !properties.getTextContent().contains("-SNAPSHOT"));
    }

    @ParameterizedTest
    @MethodSource("all")
    void allHaveOneVersion(Pom pom) {
        assertThat(pom.version()).isEqualTo(Pom.parent().version());
        assertThat(Pom.elements(pom.project(), "parent"))
                .filteredOn(parent -> Pom.texts(parent, "groupId").anyMatch("io.kay"::equals))
                .allMatch(parent -> Pom.texts(parent, "version").allMatch(Pom.parent().version()::equals));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aModuleWithIntegrationTestsRunsThem(Pom pom) throws IOException {
        Path tests = pom.file().resolveSibling("src/test/java");
        if (Files.exists(tests) && pom.everywhere("artifactId")
                .noneMatch(artifact -> artifact.getTextContent().equals("maven-failsafe-plugin"))) {
            try (Stream<Path> files = Files.walk(tests)) {
                assertThat(files.map(Path::toString)).noneMatch(file -> file.endsWith("IT.java"));
            }
        }
    }

    /** Its folder can be copied: it inherits nothing from here. */
    @ParameterizedTest
    @ValueSource(strings = {"samples/shop", "samples/telemetry", "samples/epidemic"})
    void theSampleUsesTheSameKayAndTheSameSpringBoot(String folder) {
        Pom sample = Pom.of(folder);

        assertThat(sample.text("parent", "artifactId")).isEqualTo("spring-boot-starter-parent");
        assertThat(sample.text("parent", "version")).isEqualTo(Pom.parent().property("spring-boot.version"));
        assertThat(Pom.texts(sample.project(), "dependencyManagement", "dependencies", "dependency", "version"))
                .containsExactly(Pom.parent().version());
    }

    @Test
    void theGuidesNameThisVersion() throws IOException {
        List<Path> naming = new ArrayList<>();
        for (Path guide : markdownFiles()) {
            List<String> parts = List.of(Files.readString(guide).split("<groupId>io.kay</groupId>", -1));
            for (String part : parts.subList(1, parts.size())) {
                assertThat(part).as("%s", guide).contains("<version>" + Pom.parent().version() + "</version>");
                naming.add(guide);
            }
        }

        assertThat(naming).contains(Path.of("../README.md"), Path.of("../docs/tutorial.md"));
    }

    /** Those of the manual, and those beside each pom. */
    private static List<Path> markdownFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> manual = Files.walk(Path.of("../docs"))) {
            manual.forEach(files::add);
        }
        for (String module : Stream.concat(Stream.of(""), Pom.texts(Pom.parent().project(), "modules", "module"))
                .toList()) {
            try (Stream<Path> beside = Files.list(Path.of("..", module))) {
                beside.forEach(files::add);
            }
        }
        return files.stream().filter(file -> file.toString().endsWith(".md")).toList();
    }

    /** Else none of the jars could be used as modules together. */
    @Test
    void noTwoJarsShareAModuleNameOrAPackage() {
        assertThat(Pom.jars()).extracting(pom -> pom.property("java.module.name"))
                .allMatch(name -> name.matches("io\\.kay(\\.[a-z]+)+"))
                .doesNotHaveDuplicates();
        assertThat(Pom.jars().stream().flatMap(pom -> pom.packages().stream())).contains("io.kay", "io.kay.test")
                .doesNotHaveDuplicates();
    }

    @Test
    void theBomManagesEveryJarAndNothingElse() {
        assertThat(Pom.texts(BOM.project(), "dependencyManagement", "dependencies", "dependency", "artifactId"))
                .containsExactlyInAnyOrderElementsOf(Pom.jars().stream().map(Pom::artifact).toList());
        assertThat(Pom.texts(BOM.project(), "dependencyManagement", "dependencies", "dependency", "version"))
                .containsOnly("${project.version}");
        assertThat(BOM.text("parent")).isEmpty();
    }
}
