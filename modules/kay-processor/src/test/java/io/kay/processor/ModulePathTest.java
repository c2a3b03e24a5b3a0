package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks see the code and the waivers of a library in a module, as they do on the class path. */
class ModulePathTest {

    private static final Map<String,
            String> LIBRARY = Map.of("lib/Till.java", """
                    package lib;
                    public class Till { public static long charge(long cents) { return Disk.write(cents); } }
                    """, "lib/Disk.java",
                    """
                            package lib;
                            class Disk {
                                static long write(long cents) {
                                    try (var _ = new java.io.FileWriter("till")) { return cents; } catch (java.io.IOException _) { return 0; }
                                }
                            }
                            """,
                    "lib/Entity.java", """
                            package lib;
                            public abstract class Entity {
                                @io.kay.annotation.Key private long key;
                                @SuppressWarnings("kay") private String waived;
                                public String waived() { return waived; }
                            }
                            """);

    private static final String ORDER = """
            package p; import io.kay.*; import io.kay.annotation.*;
            @ActorType class Order extends lib.Entity {
                private World world;
                private long paid;
                public void note() {}
                public void pay() { paid = lib.Till.charge(1); world.of(Order.class, 2L).note(); }
            }
            """;

    @TempDir private Path temp;

    private Path library(String module) {
        Map<String, String> sources = new HashMap<>(LIBRARY);
        sources.put("module-info.java", "module " + module + " { requires transitive io.kay.engine; exports lib; }");
        Compiler.Outcome outcome = new Compiler(temp).inModule().compile(sources);
        assertThat(outcome.errors()).isEmpty();
        return outcome.classes();
    }

    private static void assertOnlyTheEffectIsRefused(List<String> errors) {
        assertThat(errors).singleElement().asString().contains("Order.pay calls another instance", "uses Till");
    }

    @Test
    void inAnotherModule() {
        assertOnlyTheEffectIsRefused(new Compiler(temp).inModule(library("lib"))
                .compile(Map.of("module-info.java", "module app { requires lib; }", "p/Order.java", ORDER))
                .errors());
    }

    @Test
    void inTheModuleThatTheSourcesPatch() throws IOException {
        Path main = library("app");
        Path tests = temp.resolve("tests");
        Path source = Files.writeString(Files.createDirectories(tests.resolve("p")).resolve("Order.java"), ORDER);

        assertOnlyTheEffectIsRefused(new Compiler(temp).inModule(main)
                .with("--patch-module", "app=" + main + File.pathSeparator + tests)
                .compile(source)
                .errors());
    }
}
