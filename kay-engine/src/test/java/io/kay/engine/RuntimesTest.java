package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.SnapshotSettings;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.memory.ChunkStorage;

/** A system in JVMs with other modules, directories and compiler options than usual. */
@Slow
class RuntimesTest {

    private static final String PROGRAM = Program.class.getName();
    private static final String ADDED = "Compiler directive added";
    private static final String SLOW = "Broadcasts may take twice as long";
    private static final String DISALLOWED = "disallowed by CompileCommand";

    @TempDir private Path directory;

    /** Uses a system, and then has the JIT compile a method that has nothing to do with it. */
    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            try (Engine system = new ActorSystemBuilder().actorType(Voter.class)
                    .snapshots(SnapshotSettings.in(Path.of(arguments[0])))
                    .start(); ChunkStorage storage = new ChunkStorage()) {
                long votes = system.ask(system.spawn(new Voter.Register(7)), new Voter.Count(7)).join();
                System.out.println(votes + " votes, " + system.snapshot().join().instances() + " saved");
                System.out.println("mapped: " + storage.allocate(1).isMapped());
            }
            for (int i = 0; i < 50_000; i++) {
                caller();
            }
        }

        static int caller() {
            return first() + second() + third() + fourth();
        }

        static int first() {
            return 1;
        }

        static int second() {
            return 2;
        }

        static int third() {
            return 3;
        }

        static int fourth() {
            return 4;
        }
    }

    private String run(String... options) throws Exception {
        Path state = Files.createTempDirectory(directory, "state");
        Process jvm = Jvm.ordinary("-Xbatch", "-XX:+UnlockDiagnosticVMOptions", "-XX:+PrintInlining",
                "-XX:CompileCommand=quiet", "-XX:CompileCommand=compileonly," + PROGRAM + "::caller",
                "-Dorg.slf4j.simpleLogger.log.io.kay.engine.InliningDirectives=debug")
                .options(options)
                .main(PROGRAM, state.toString())
                .redirectErrorStream(true)
                .start();
        String said = jvm.inputReader().readAllAsString();
        assertThat(jvm.waitFor()).as(said).isZero();
        assertThat(said).contains("7 votes, 1 saved");
        return said;
    }

    private static void assertDecision(String said, String method, String decision) {
        assertThat(said.lines()).filteredOn(line -> line.contains("@") && line.contains("::" + method + " "))
                .isNotEmpty()
                .allMatch(line -> line.contains(decision));
    }

    @Test
    void compileCommandsHoldBesideTheDirective() throws Exception {
        Path file = Files.writeString(directory.resolve("commands"),
                "# inline nothing\n\ndontinline " + PROGRAM.replace('.', '/') + " third ()I\n");

        String said = run("-XX:CompileCommand=DontInline," + PROGRAM + "::first,true",
                "-XX:CompileCommand=exclude,*Program,second", "-XX:CompileCommandFile=" + file,
                "-XX:CompileCommand=inline,*Program.fourth");

        assertDecision(said, "first", DISALLOWED);
        assertDecision(said, "second", DISALLOWED);
        assertDecision(said, "third", DISALLOWED);
        assertDecision(said, "fourth", "force inline by CompileCommand");
        assertThat(said).contains(ADDED).doesNotContain(SLOW);
    }

    @Test
    void aCommandThatNoDirectiveCanRepeatHoldsInsteadOfIt() throws Exception {
        String said = run("-XX:CompileCommand=option," + PROGRAM + "::first,dontinline");

        assertDecision(said, "first", DISALLOWED);
        assertThat(said).contains(SLOW, "would override -XX:CompileCommand=option");
    }

    @Test
    void aJvmWithDirectivesIsToldOfOneThatItAccepts() throws Exception {
        Path file = Files.writeString(directory.resolve("directives"), "[{match: \"none.none\", inline: \"+a.b\"}]");
        String option = "-XX:CompilerDirectivesFile=" + file;
        String told = run(option).lines().filter(line -> line.contains("kay adds none")).findFirst().orElseThrow();
        Files.writeString(file, told.substring(told.indexOf("[{match")));

        assertThat(run(option, "-XX:+CompilerDirectivesPrint")).containsPattern("inline: .*TurnWorld\\.send")
                .doesNotContain(ADDED);
    }

    @Test
    void aDirectiveThatTheJvmRefusesIsReported() throws Exception {
        assertThat(run("-XX:CompilerDirectivesLimit=1")).contains(SLOW, "Could not add").doesNotContain(ADDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.base", "java.management"})
    void aRuntimeWithoutManagementWorksAndNamesTheModule(String modules) throws Exception {
        assertThat(run("--limit-modules", modules)).contains(SLOW, "lacks the module jdk.management");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @ValueSource(strings = {"with a space", "missing"})
    void anUnusualTemporaryDirectoryCostsNoSpeed(String name) throws Exception {
        Files.createDirectory(directory.resolve("with a space"));

        assertThat(run("-Djava.io.tmpdir=" + directory.resolve(name))).contains(ADDED, "mapped: true")
                .doesNotContain(SLOW);
    }
}
