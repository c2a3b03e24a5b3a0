package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Follows the README's quick start from an empty folder. */
@Slow
@EnabledOnOs(OS.LINUX)
@Promise(page = "README.md#quick-start", value = "The service of the README works as printed")
class QuickStartIT {

    @Test
    void theServiceOfTheReadmeSurvivesAKill(@TempDir Path home, @TempDir Path database) throws Exception {
        String quickStart = Reader.section("README.md", "Quick start");
        assertThat(Step.allOf(quickStart)).hasAtLeastOneElementOfType(Step.Save.class)
                .hasAtLeastOneElementOfType(Step.Run.class);

        try (Reader reader = new Reader(home, database)) {
            reader.follow(quickStart);
        }
    }
}
