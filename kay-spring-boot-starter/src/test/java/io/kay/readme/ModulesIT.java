package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** The packaged jars work on the class path, on the module path, and spread over both. */
@Slow
class ModulesIT {

    private static final String ENGINE = Programs.path(Programs.engine());
    private static final String LOGGING = Programs.path(Programs.artifacts("logback-(classic|core)"));

    @TempDir Path folder;

    @Test
    void eachJarUsesOnlyPackagesThatAreExportedToIt() throws IOException {
        ModuleFinder jars = ModuleFinder.of(Programs.artifacts("kay-[a-z-]+").toArray(Path[]::new));
        ModuleDescriptor engine = jars.find("io.kay.engine").orElseThrow().descriptor();

        for (String part : List.of("bookings", "browser", "cluster", "events", "gateway", "imports", "jdbc",
                "runs", "spring.boot.autoconfigure", "spring.boot.starter.test", "test")) {
            List<String> exported = engine.exports()
                    .stream()
                    .filter(export -> !export.isQualified() || export.targets().contains("io.kay." + part))
                    .map(ModuleDescriptor.Exports::source)
                    .toList();
            assertThat(packagesUsedBy(jars.find("io.kay." + part).orElseThrow())).as(part)
                    .filteredOn(engine.packages()::contains)
                    .isNotEmpty()
                    .isSubsetOf(exported);
        }
    }

    /** The JVM checks access to classes, and to the types of the calls that make lambdas. */
    private static Set<String> packagesUsedBy(ModuleReference jar) throws IOException {
        StringBuilder descriptors = new StringBuilder();
        try (ModuleReader reader = jar.open()) {
            for (String file : reader.list().filter(name -> name.endsWith(".class")).toList()) {
                byte[] bytes = reader.open(file).orElseThrow().readAllBytes();
                for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
                    descriptors.append(switch (entry) {
                        case ClassEntry type -> type.asSymbol().descriptorString();
                        case MethodTypeEntry type -> type.descriptor().stringValue();
                        case InvokeDynamicEntry call -> call.type().stringValue();
                        default -> "";
                    });
                }
            }
        }
        return Pattern.compile("L([^;]+)/[^/;]+;")
                .matcher(descriptors)
                .results()
                .map(type -> type.group(1).replace('/', '.'))
                .collect(Collectors.toSet());
    }

    @Test
    void allRunsOnTheClassPath() throws Exception {
        String path = join(ENGINE, LOGGING, others());
        compileTour("-sourcepath", "", "-cp", path);

        tour(List.of("-cp", path, "com.example.Tour"), "engine", "kit", "cluster");
    }

    @Test
    void allRunsOnTheModulePath() throws Exception {
        String path = join(ENGINE, LOGGING, others());
        Path descriptor = Files.writeString(folder.resolve("module-info.java"), """
                module com.example {
                    requires io.kay.cluster;
                    requires io.kay.engine;
                    requires io.kay.test;
                    requires library;
                    requires reactor.core;
                }
                """);
        compileTour("-Xlint:-requires-automatic", "-p", path, descriptor.toString());

        tour(List.of("-p", path, "-m", "com.example/com.example.Tour"), "engine", "kit", "cluster");
    }

    /** As Maven runs the tests of an application whose module requires the engine. */
    @ParameterizedTest
    @ValueSource(strings = {"kit", "cluster"})
    void aJarOnTheClassPathUsesTheEngineOnTheModulePath(String part) throws Exception {
        String others = others();
        compileTour("-sourcepath", "", "-p",
                join(ENGINE, Programs.path(Programs.artifacts("reactor-core|reactive-streams"))),
                "--add-modules", "ALL-MODULE-PATH", "-cp", others);

        tour(List.of("-p", join(ENGINE, LOGGING), "--add-modules", "io.kay.engine", "-cp", others, "com.example.Tour"),
                part);
    }

    @Test
    void springOnTheClassPathUsesTheEngineOnTheModulePath() throws Exception {
        Documentation.compile(Documentation.blocks(Documentation.root().resolve("docs/broadcasts.md"), "java"), folder);

        Programs.Ended program = Programs.run(folder, "-p", ENGINE, "--add-modules",
                "io.kay.engine", "-cp", Programs.path(Programs.starter(), folder), "com.example.SensorsApplication");

        assertThat(program.output()).contains("one sensor: 20.5").doesNotContain("WARNING", "Error", "Exception");
        assertThat(program.status()).isZero();
    }

    private String others() throws IOException {
        return Programs.path(Programs.artifacts("kay-(cluster|test)|jgroups|microraft|reactor-core|reactive-streams"),
                Files.createDirectory(folder.resolve("tour")), library());
    }

    private Path library() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("library"));
        Documentation.compile(List.of(Files.readString(Path.of("src/test/resources/modules/Tally.java"))), classes);
        Path jar = folder.resolve("library.jar");
        assertThat(ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), "library")).isZero();
        return jar;
    }

    private static String join(String... paths) {
        return String.join(File.pathSeparator, paths);
    }

    private void compileTour(String... options) throws IOException {
        Documentation.compile(List.of(Files.readString(Path.of("src/test/resources/modules/Tour.java"))),
                folder.resolve("tour"),
                options);
    }

    private void tour(List<String> options, String... parts) throws IOException, InterruptedException {
        Programs.Ended program = Programs.run(folder,
                Stream.of(options, List.of(String.valueOf(FreePorts.two())), List.of(parts))
                        .flatMap(List::stream)
                        .toArray(String[]::new));

        // Warnings of the JVM and of SLF4J. Those in the log depend on the machine's load and socket buffers.
        assertThat(program.output()).contains(Stream.of(parts).map(part -> part + " counted 42").toList())
                .doesNotContain("WARNING:", "SLF4J(W)", "IllegalAccess", "NoClassDefFound", "InaccessibleObject");
        assertThat(program.status()).isZero();
    }
}
