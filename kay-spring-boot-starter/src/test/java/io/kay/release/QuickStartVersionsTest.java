package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

/** Whole build files name Spring Boot's version too, and kay's in Gradle's notation. */
class QuickStartVersionsTest {

    @Test
    void theBuildFilesOfTheReadmeHaveTheVersionsOfThisBuild() throws IOException {
        String boot = Pom.parent().property("spring-boot.version");
        String kay = Pom.parent().version();

        assertThat(Files.readString(Path.of("..", "README.md")))
                .containsIgnoringWhitespaces(
                        "<artifactId>spring-boot-starter-parent</artifactId> <version>" + boot + "</version>")
                .contains("id 'org.springframework.boot' version '" + boot + "'",
                        "'org.springframework.boot:spring-boot-starter-webmvc:" + boot + "'",
                        "'io.kay:kay-spring-boot-starter:" + kay + "'", "'io.kay:kay-processor:" + kay + "'");
    }

    @Test
    void thePomOfTheTutorialHasTheSpringBootOfThisBuild() throws IOException {
        assertThat(Files.readString(Path.of("..", "docs", "tutorial.md")))
                .containsIgnoringWhitespaces("<artifactId>spring-boot-starter-parent</artifactId> <version>"
                        + Pom.parent().property("spring-boot.version") + "</version>");
    }
}
