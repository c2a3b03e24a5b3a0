package org.example.crates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.imports.ImportResult;
import io.kay.imports.Imports;

/** An import meets the constraints of the state, and the bounds of lists. */
@Slow
class ValidatedImportTests {

    @ActorType
    public static class Crate {
        @Key private int number;
        @Positive private int kilos;

        @Spawn
        public void pack(int weight, @MaxLength(1) List<String> labels) { kilos = weight; }
    }

    private static ImportResult load(ActorSystem system, String rows) {
        return Imports.of(system)
                .into(Crate.class)
                .from(new ByteArrayInputStream(rows.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void noRowLeavesAnInvalidInstance() {
        try (ActorSystem system =
                new ActorSystemBuilder().actorType(Crate.class).workers(1).askTimeout(Duration.ofMinutes(1)).start()) {
            assertThat(load(system, """
                    {"number": 1, "weight": 5, "labels": ["a", "b"]}
                    """).problems()).singleElement().asString().contains("labels has 2 elements");
            assertThat(load(system, """
                    {"number": 1, "weight": 5, "labels": ["a"]}
                    {"number": 2, "weight": -1, "labels": []}
                    """).problems()).singleElement().asString().contains("Crate.kilos");

            assertThat(system.actors(Crate.class).count()).isOne();
        }
    }
}
