package com.example.constrained;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.LimitExceededException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.imports.ImportProblem;
import io.kay.imports.ImportResult;
import io.kay.imports.Imports;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.plain.Calls;

class ConstrainedImportTests {

    @ActorType
    public static class Crate {

        @Key private int number;
        private int kilos;

        @Spawn
        public void pack(int kilos) { this.kilos = kilos; }
    }

    public record Address(@MaxLength(3) String city) {}

    @ActorType
    public static class Label {

        @Key private int number;

        @Spawn
        public void print(@MaxLength(3) String name, Address to) {}
    }

    @Test
    void aTextBeyondItsBoundRejectsTheFile() {
        try (ActorSystem system = new ActorSystemBuilder().actorType(Label.class).start()) {
            String file = "number,name,to.city\n1,ann,Ulm\n2,anna,Ulm\n3,ann,Rome\n";
            ImportResult result = Imports.of(system)
                    .into(Label.class)
                    .from(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)));

            assertThat(result.problems()).extracting(ImportProblem::line).containsExactly(3L, 4L);
            assertThat(system.actors(Label.class).count()).isZero();
        }
    }

    @Test
    void aRowThatBreaksAConstraintRejectsTheFile() {
        Object invalid = Calls.birth(Crate.class, 2, crate -> crate.pack(-1));
        CallChecks checks = new CallChecks(() -> CallChecks.Rules.ofArguments(Map.of(invalid.getClass(), birth -> {
            if (birth.equals(invalid)) {
                throw new LimitExceededException.Violation("pack.kilos must be positive");
            }
        })));
        try (ActorSystem system =
                new ActorSystemBuilder().actorType(Crate.class).launcher(it -> it.callChecks(checks)).start()) {
            ImportResult result = Imports.of(system)
                    .into(Crate.class)
                    .from(new ByteArrayInputStream("number,kilos\n1,5\n2,-1\n".getBytes(StandardCharsets.UTF_8)));

            assertThat(result.problems()).singleElement().asString().contains("3", "pack.kilos must be positive");
            assertThat(system.actors(Crate.class).count()).isZero();
        }
    }
}
