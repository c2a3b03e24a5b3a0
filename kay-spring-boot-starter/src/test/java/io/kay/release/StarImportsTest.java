package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** A new name that another imported package has too would break programs with star imports. */
@Slow
class StarImportsTest {

    @TempDir Path folder;

    @Test
    void allNamesButTimerCompileUnderStarImports() throws IOException {
        StringBuilder source = new StringBuilder("""
                import io.kay.*;
                import io.kay.annotation.*;
                import java.time.*;
                import java.util.*;
                class Names { Class<?>[] all = {
                """);
        PublicTypes.all()
                .stream()
                .map(type -> type.thisClass().asInternalName())
                .filter(name -> name.matches("io/kay/(annotation/)?\\w+"))
                .forEach(name -> source.append(Path.of(name).getFileName()).append(".class,\n"));
        Path file = Files.writeString(folder.resolve("Names.java"), source.append("}; }"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-XDrawDiagnostics", file.toString());

        assertThat(source).contains("Alarm.", "Answer.", "NamedTimer.", "OnAlarm.", "ExpireWhenIdle.", "RequestId.");
        assertThat(errors.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("compiler.err")))
                .singleElement()
                .asString()
                .contains("ref.ambiguous: Timer");
    }
}
