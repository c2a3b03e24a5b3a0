package io.kay.internal.dispatch.plain;

import static java.lang.constant.ConstantDescs.CD_long;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/**
 * Code that an agent weaves into a handler sees the instance's fields, though the class file does not use them. Code that
 * kay can see to be unchanged keeps its speed.
 */
@Slow
class AgentsTest {

    /** What the program says if each handler gets only the field that its class file names. */
    private static final String[] UNCHANGED = {"shown 0.", "shown reads 1.", "the limit stays", "objects are new"};
    private static final String[] SLOW = {"all fields", "copied"};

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

        public void note(long[] cents) { Notes.take(cents); }

        public void audit() {}
    }

    static final class Notes {

        private Notes() {}

        static void take(long[] cents) {}
    }

    /** Lets {@code shown} read the limit in place of the balance, {@code audit} assign it, and a note change its array. */
    public static final class Weaver implements ClassFileTransformer {

        public static void premain(String options, Instrumentation instrumentation) {
            instrumentation.addTransformer(new Weaver(), instrumentation.isRetransformClassesSupported());
        }

        public static void agentmain(String options, Instrumentation instrumentation) {
            premain(options, instrumentation);
        }

        @Override
        public byte[] transform(ClassLoader loader, String name, Class<?> known, ProtectionDomain domain,
                byte[] bytes) {
            if (name == null || !(name.endsWith("AgentsTest$Account") || name.endsWith("AgentsTest$Notes"))) {
                return null;
            }
            ClassFile files = ClassFile.of();
            ClassDesc owner = ClassDesc.ofInternalName(name);
            return files.transformClass(files.parse(bytes),
                    replacing("shown", code -> code.aload(0).getfield(owner, "limit", CD_long).lreturn())
                            .andThen(replacing("audit",
                                    code -> code.aload(0).lconst_1().putfield(owner, "limit", CD_long).return_()))
                            .andThen(replacing("take",
                                    code -> code.aload(0).iconst_0().lconst_0().lastore().return_())));
        }

        private static ClassTransform replacing(String name, Consumer<CodeBuilder> body) {
            return (type, member) -> {
                if (member instanceof MethodModel method && method.methodName().equalsString(name)) {
                    type.withMethodBody(method.methodName(), method.methodType(), method.flags().flagsMask(), body);
                } else {
                    type.with(member);
                }
            };
        }
    }

    /** Changes nothing, and offers its instrumentation, as Mockito's agent does. */
    public static final class Offering {

        private static Instrumentation offered;

        private Offering() {}

        public static void premain(String options, Instrumentation instrumentation) { offered = instrumentation; }

        public static Instrumentation getInstrumentation() { return offered; }
    }

    public static final class OfferingWeaver {

        private static Instrumentation offered;

        private OfferingWeaver() {}

        public static void premain(String options, Instrumentation instrumentation) {
            offered = instrumentation;
            Weaver.premain(options, instrumentation);
        }

        public static Instrumentation getInstrumentation() { return offered; }
    }

    public static final class Sampler {

        private Sampler() {}

        public static void premain(String options, Instrumentation unused) {
            System.out.println("sampling " + options);
        }
    }

    static final class Program {

        private Program() {}

        public static void main(String[] args) throws UnmodifiableClassException {
            try (Engine system = new ActorSystemBuilder().actorType(Account.class)
                    .workers(1)
                    .partitions(1)
                    .askTimeout(Duration.ofMinutes(5))
                    .start()) {
                Account account = system.actors(Account.class).of("ann");
                var _ = account.allow(new long[] {100});
                if (args.length > 0) {
                    weaveLate();
                }
                System.out.println("shown " + account.shown() + ".");
                account.audit();
                System.out.println("after the audit " + account.shown() + ".");
            }
            var type = ActorTypeDefinitions.of(Account.class);
            for (int handler = 0; handler < type.handled().size(); handler++) {
                HandlerScan.whyAllFields(type, handler).ifPresent(why -> System.out.println("all fields: " + why));
                HandlerScan.whyCopied(type, handler).ifPresent(why -> System.out.println("copied: " + why));
            }
            ClassScan scan = ClassScan.of(Account.class);
            System.out.println("shown reads " + scan.use("shown", List.of("balance", "limit")).reads() + ".");
            System.out.println(scan.whyChanging("audit", List.of("limit")).orElse("the limit stays"));
            System.out.println(scan.hasTrivialConstructor() ? "objects are new" : "objects are cloned");
        }

        private static void weaveLate() throws UnmodifiableClassException {
            Weaver.premain("", Offering.getInstrumentation());
            try {
                Offering.getInstrumentation().retransformClasses(Account.class);
            } catch (ClassFormatError _) {
                System.out.println("the change has failed");
            }
        }
    }

    @Test
    void anUnknownAgentTurnsOffWhatRestsOnClassFilesWhateverItsJarIsCalled() throws Exception {
        String option = "-javaagent:" + jar("jacocoagent.jar", Map.of("Premain-Class", Weaver.class.getName()));

        assertThat(runWith(option + "=key=hidden"))
                .contains("shown 100.", "after the audit 1.", "all fields: the agent " + option,
                        "copied: the agent " + option)
                .doesNotContain("key=hidden");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesAnAgentThatNoOptionNames(boolean besideAHarmlessOne) throws Exception {
        String path = Stream.of(System.getProperty("java.class.path").split(System.getProperty("path.separator"), -1))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" "));
        Path application = jar("app.jar", Map.of("Launcher-Agent-Class", Weaver.class.getName(), "Main-Class",
                Program.class.getName(), "Class-Path", path));

        assertThat(besideAHarmlessOne ? run(agent(Sampler.class), "-jar", application.toString())
                : run("-jar", application.toString()))
                .contains("shown 100.", "all fields: an agent that was attached");
    }

    @Test
    void soDoesAnAgentThatCanChangeLoadedClassesAndShowsNothing() throws Exception {
        String weaver = agent(Weaver.class);

        assertThat(runWith(agent(Offering.class), weaver)).contains("shown 100.", "all fields: the agent " + weaver);
    }

    @Test
    void agentsThatAreKnownToBeHarmlessOrIgnoreTheirInstrumentationCostNothing() throws Exception {
        Path source = Files.writeString(directory.resolve("PreMain.java"), """
                package org.jacoco.agent.rt.internal_0a1b;
                public class PreMain {
                    public static void premain(String options, java.lang.instrument.Instrumentation given) {
                        given.addTransformer(new java.lang.instrument.ClassFileTransformer() {});
                    }
                }
                """);
        assertThat(ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(System.out, System.err, "-proc:none", "-d", directory.toString(), source.toString())).isZero();
        Path jacoco = jar("agent.jar",
                Map.of("Premain-Class", "org.jacoco.agent.rt.internal_0a1b.PreMain", "Class-Path", "./"));

        assertThat(runWith("-javaagent:" + jacoco, agent(Sampler.class))).contains(UNCHANGED).doesNotContain(SLOW);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = {"amd64", "aarch64"})
    void asyncProfilerCostsNothing() throws Exception {
        Path library = directory.resolve("libasyncProfiler.so");
        String folder = System.getProperty("os.arch").equals("amd64") ? "/linux-x64/" : "/linux-arm64/";
        try (InputStream in = AgentsTest.class.getResourceAsStream(folder + library.getFileName())) {
            Files.copy(in, library);
        }

        assertThat(runWith("-agentpath:" + library + "=start,event=itimer")).contains(UNCHANGED).doesNotContain(SLOW);
    }

    @Test
    void openTelemetryCostsNothing() throws Exception {
        assertThat(runWith(openTelemetry(), "-Dotel.traces.exporter=none", "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none")).contains(UNCHANGED).doesNotContain(SLOW);
    }

    @Test
    void wovenCodeIsScannedIfTheAgentThatTransformsLastShowsIt() throws Exception {
        String weaver = "-javaagent:" + jar("weaver.jar", Map.of("Premain-Class", Weaver.class.getName()));

        assertWovenCodeIsScanned(runWith(agent(Offering.class), weaver));
        assertWovenCodeIsScanned(runWith(agent(Offering.class), agent(OfferingWeaver.class)));
    }

    private static void assertWovenCodeIsScanned(String said) {
        assertThat(said)
                .contains("shown 100.", "after the audit 1.", "shown reads 2.", "audit may change limit")
                .containsOnlyOnce("copied")
                .contains("copied: Notes.take changes it")
                .doesNotContain("all fields");
    }

    @Test
    void aChangeAfterTheScanFailsSoThatNoCodeSeesAFieldThatWasNotLoaded() throws Exception {
        assertThat(run(agent(Offering.class), "-cp", System.getProperty("java.class.path"), Program.class.getName(),
                "late"))
                .contains("the change has failed", "An agent may not change " + Account.class.getName(),
                        "before kay starts")
                .contains(UNCHANGED);
    }

    private static String openTelemetry() throws ReflectiveOperationException, URISyntaxException {
        return "-javaagent:" + Path.of(Class.forName("io.opentelemetry.javaagent.OpenTelemetryAgent")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    /** The option for an agent that can retransform. */
    private String agent(Class<?> entry) throws IOException {
        return "-javaagent:" + jar(entry.getSimpleName() + "-agent.jar",
                Map.of("Premain-Class", entry.getName(), "Can-Retransform-Classes", "true"));
    }

    private static String runWith(String... options) throws Exception {
        return run(Stream
                .concat(Stream.of(options),
                        Stream.of("-cp", System.getProperty("java.class.path"), Program.class.getName()))
                .toArray(String[]::new));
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
