package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Code that an agent weaves into a handler sees the instance's fields, though the class file does not use them. */
@Slow
class AgentsTest {

    @TempDir private Path directory;

    @ActorType
    public static class Account {
        @Key private String name;
        private long balance;
        private long limit;

        public long allow(long[] cents) {
            limit = cents[0];
            return limit;
        }

        public long shown() { return balance; }
    }

    /** Lets {@code shown} read the limit in place of the balance. */
    public static final class Weaver implements ClassFileTransformer {

        public static void premain(String options, Instrumentation instrumentation) {
            instrumentation.addTransformer(new Weaver());
        }

        public static void agentmain(String options, Instrumentation instrumentation) {
            premain(options, instrumentation);
        }

        @Override
        public byte[] transform(ClassLoader loader, String name, Class<?> known, ProtectionDomain domain,
                byte[] bytes) {
            if (!"io/kay/internal/dispatch/plain/AgentsTest$Account".equals(name)) {
                return null;
            }
            ClassFile files = ClassFile.of();
            return files.transformClass(files.parse(bytes), ClassTransform
                    .transformingMethodBodies(method -> method.methodName().equalsString("shown"), (code, step) -> {
                        if (step instanceof FieldInstruction field) {
                            code.getfield(field.owner().asSymbol(), "limit", field.typeSymbol());
                        } else {
                            code.with(step);
                        }
                    }));
        }
    }

    static final class Program {

        private Program() {}

        public static void main(String[] args) {
            try (Engine system = new ActorSystemBuilder().actorType(Account.class)
                    .workers(1)
                    .partitions(1)
                    .askTimeout(Duration.ofMinutes(5))
                    .start()) {
                Account account = system.actors(Account.class).of("ann");
                var _ = account.allow(new long[] {100});
                System.out.println("shown " + account.shown() + ".");
            }
            var type = ActorTypeDefinitions.of(Account.class);
            for (int handler = 0; handler < type.handled().size(); handler++) {
                HandlerScan.whyAllFields(type, handler).ifPresent(why -> System.out.println("all fields: " + why));
                HandlerScan.whyCopied(type, handler).ifPresent(why -> System.out.println("copied: " + why));
            }
        }
    }

    @Test
    void anUnknownAgentTurnsOffWhatRestsOnClassFilesWhateverItsJarIsCalled() throws Exception {
        String option = "-javaagent:" + jar("jacocoagent.jar", Map.of("Premain-Class", Weaver.class.getName()));

        assertThat(run(option + "=key=hidden", "-cp", System.getProperty("java.class.path"), Program.class.getName()))
                .contains("shown 100.", "all fields: the agent " + option, "copied: the agent " + option)
                .doesNotContain("key=hidden");
    }

    @Test
    void soDoesAnAgentThatNoOptionNames() throws Exception {
        String path = Stream.of(System.getProperty("java.class.path").split(System.getProperty("path.separator"), -1))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" "));
        Path application = jar("app.jar", Map.of("Launcher-Agent-Class", Weaver.class.getName(), "Main-Class",
                Program.class.getName(), "Class-Path", path));

        assertThat(run("-jar", application.toString()))
                .contains("shown 100.", "all fields: an agent that was attached");
    }

    @Test
    void anAgentThatIsKnownToBeHarmlessCostsNothing() throws Exception {
        Path source = Files.writeString(directory.resolve("PreMain.java"), """
                package org.jacoco.agent.rt.internal_0a1b;
                public class PreMain { public static void premain(String options) {} }
                """);
        assertThat(ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(System.out, System.err, "-proc:none", "-d", directory.toString(), source.toString())).isZero();
        Path agent = jar("agent.jar",
                Map.of("Premain-Class", "org.jacoco.agent.rt.internal_0a1b.PreMain", "Class-Path", "./"));

        assertThat(run("-javaagent:" + agent, "-cp", System.getProperty("java.class.path"), Program.class.getName()))
                .contains("shown 0.")
                .doesNotContain("all fields", "copied");
    }

    private Path jar(String name, Map<String, String> attributes) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        attributes.forEach(manifest.getMainAttributes()::putValue);
        Path jar = directory.resolve(name);
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private static String run(String... arguments) throws Exception {
        Process process = Jvm.quick().command(arguments).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
