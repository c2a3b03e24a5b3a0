package io.kay.spring.boot.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.city.Road;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.route.GuestType;

/** What is on the console when an application does not start. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class FailureAnalyzersTests {

    @Test
    void aTraitWithoutGeneratedCodeIsNotCalledAnActorType(@TempDir Path classes) throws Exception {
        Compiled.compile(classes, 25, Map.of("shop.Screen", """
                package shop;

                @io.kay.annotation.ActorTrait
                @io.kay.annotation.InBrowser
                public interface Screen {}
                """));
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()},
                getClass().getClassLoader())) {
            Class<?> trait = loader.loadClass("shop.Screen");
            Throwable failure = catchThrowable(() -> GuestType.of(trait));

            assertThat(new MissingDefinitionFailureAnalyzer().analyze(failure))
                    .extracting(FailureAnalysis::getDescription)
                    .asString()
                    .startsWith("No code was generated for the trait shop.Screen: ");
        }
    }

    @Test
    void generatedCodeForAnotherVersionOfAnEnum(@TempDir Path classes, CapturedOutput output) throws Exception {
        Compiled.compile(classes, 25, Map.of("shop.Shop", """
                package shop;

                @org.springframework.boot.autoconfigure.SpringBootApplication
                public class Shop {}
                """, "shop.Order", """
                package shop;

                import io.kay.internal.message.CompiledAgainst;

                @io.kay.annotation.ActorType
                public abstract class Order implements io.kay.Actor<Order> {}

                enum Status { OPEN, CANCELLED, PAID }

                @io.kay.internal.dispatch.GeneratedVersion(io.kay.internal.dispatch.GeneratedVersion.CURRENT)
                @CompiledAgainst(@CompiledAgainst.Type(name = "shop.Status", role = CompiledAgainst.Role.VALUE,
                        parts = {"OPEN", "PAID"}))
                class Order__ActorType {}
                """));
        Path state = classes.resolve("state");
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            fail(loader.loadClass("shop.Shop"), "--kay.snapshot.directory=" + state);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }

        assertThat(state).doesNotExist();
        assertThat(report(output)).isEqualTo(
                """
                        Description:

                        The code that was generated for shop.Order does not fit the loaded class shop.Status.
                            generated for: OPEN, PAID
                            loaded:        OPEN, CANCELLED, PAID
                            loaded from:   %s

                        A library has changed, or a class was compiled without kay's annotation processor. With such code, \
                        actors could read and store wrong values.

                        Action:

                        Compile shop.Order again in a clean build, with kay-processor and with the libraries that it runs \
                        with; in Gradle, use --rerun-tasks. Or run it with the versions that it was compiled against. In an IDE, turn annotation processing \
                        on and rebuild the project.
                        """
                        .formatted(classes.toUri().toURL()));
    }

    @Test
    void anActorTypeWithoutGeneratedCode(@TempDir Path classes, CapturedOutput output) throws Exception {
        Compiled.compile(classes, 25, Map.of("shop.Shop", """
                package shop;

                @org.springframework.boot.autoconfigure.SpringBootApplication
                public class Shop {}
                """, "shop.Customer", """
                package shop;

                @io.kay.annotation.ActorType
                public abstract class Customer implements io.kay.Actor<Customer> {}
                """));
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            fail(loader.loadClass("shop.Shop"));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }

        assertThat(report(output)).isEqualTo("""
                Description:

                No code was generated for the actor type shop.Customer: kay's annotation processor did not run when \
                it was compiled.

                Action:

                Add kay-processor to the compiler's annotation processors, and recompile. With Maven:

                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>io.kay</groupId>
                                    <artifactId>kay-processor</artifactId>
                                    <version>${kay.version}</version>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </plugin>

                With Gradle:

                    annotationProcessor "io.kay:kay-processor:$kayVersion"
                """);
    }

    @Test
    void twoActorTypesOfOneName(CapturedOutput output) {
        fail(Empty.class, "--kay.packages=io.kay.samename");

        assertThat(report(output)).isEqualTo("""
                Description:

                Two actor types have the name "Tram":

                    io.kay.samename.east.Tram
                    io.kay.samename.west.Tram

                Metrics, logs, inspection and snapshots identify a type by its name, so it must be unique.

                Action:

                Give one of them another name:

                    @ActorType(name = "OtherTram")
                    public abstract class Tram
                """);
    }

    @Test
    void anActorTypeWithAScope(CapturedOutput output) {
        fail(Empty.class, "--kay.packages=io.kay.scoped");

        assertThat(report(output)).isEqualTo("""
                Description:

                The actor type io.kay.scoped.Taxi is declared as a bean: the class has the bean scope "prototype".

                An instance of an actor type is a row of state in off-heap memory. A message creates it, not Spring.

                Action:

                Remove the scope from io.kay.scoped.Taxi. Create instances with ActorSystem.spawn(...). Inject \
                Actors<Taxi> to use the type as a bean.
                """);
    }

    @Test
    void anActorTypeThatIsABean(CapturedOutput output) {
        fail(WithBean.class, "--kay.packages=io.kay.city");

        assertThat(report(output)).isEqualTo("""
                Description:

                The actor type io.kay.city.Road is declared as a bean: the bean "road" has this class, defined in \
                io.kay.spring.boot.autoconfigure.diagnostics.FailureAnalyzersTests$WithBean.

                An instance of an actor type is a row of state in off-heap memory. A message creates it, not Spring.

                Action:

                Remove the definition of the bean "road". Create instances with ActorSystem.spawn(...). Inject \
                Actors<Road> to use the type as a bean.
                """);
    }

    @Test
    void propertiesOutOfRange(CapturedOutput output) {
        fail(Empty.class, "--kay.workers=0", "--kay.turnMessages=-7", "--kay.inbox.max-wait=-1s");

        assertThat(report(output)).isEqualTo("""
                Description:

                Properties of kay are out of range:

                    Property: kay.workers
                    Value: "0"
                    Origin: "kay.workers" from property source "commandLineArgs"
                    Reason: must be 1 to 64

                    Property: kay.turn-messages
                    Value: "-7"
                    Origin: "kay.turnMessages" from property source "commandLineArgs"
                    Reason: must be 1 to 1048576

                    Property: kay.inbox.max-wait
                    Value: "PT-1S"
                    Origin: "kay.inbox.max-wait" from property source "commandLineArgs"
                    Reason: must be 0 to 365d

                Action:

                Update your application's configuration.
                """);
    }

    @Test
    void inboxesThatMayHoldMoreThanTheProcess(CapturedOutput output) {
        fail(Empty.class, "--kay.inbox.total-limit=1000TB");

        assertThat(report(output)).containsSubsequence("The limit for inboxes exceeds the available memory:",
                "Property: kay.inbox.total-limit", "Value: \"1000TB\"",
                "Origin: \"kay.inbox.total-limit\" from property source \"commandLineArgs\"",
                "Reason: the process may use ", " MB outside its heap",
                "Set a lower kay.inbox.total-limit, or reduce the heap (-Xmx)");
    }

    @Test
    void aPropertyOfTheEndpointOutOfRange(@TempDir Path directory, CapturedOutput output) throws Exception {
        Path file = Files.writeString(directory.resolve("kay.properties"), """
                management.endpoints.web.exposure.include=kay
                management.endpoint.kay.timeout=5m
                """);
        failing(WebApplicationType.SERVLET, Empty.class, "--spring.config.import=file:" + file, "--server.port=0");

        assertThat(report(output)).isEqualTo("""
                Description:

                Properties of kay are out of range:

                    Property: management.endpoint.kay.timeout
                    Value: "PT5M"
                    Origin: URL [file:%s] - 2:33
                    Reason: must be more than 0, up to 60s

                Action:

                Update your application's configuration.
                """.formatted(file));
    }

    @Test
    void aPanicScopeForAnActorTypeThatDoesNotExist(CapturedOutput output) {
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.panic.types.Car=type",
                "--kay.panic.types.Truck=instance");

        assertThat(report(output)).isEqualTo("""
                Description:

                A panic scope is set for an actor type that does not exist:

                    Property: kay.panic.types.Truck
                    Value: "instance"
                    Origin: "kay.panic.types.Truck" from property source "commandLineArgs"
                    Reason: the actor types are Car, Road

                Action:

                Use the name of an actor type: its class name, or the name in @ActorType(name = "…"). If the type is \
                missing from the list, add its package to kay.packages.
                """);
    }

    @Test
    void aFailurePolicyForAnActorTypeThatDoesNotExist(CapturedOutput output) {
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.failures.types.Truck.policy=undo");

        assertThat(report(output)).contains("A failure policy is set for an actor type that does not exist",
                "Property: kay.failures.types.Truck.policy", "the actor types are Car, Road");
    }

    @Test
    void aPanicScopeInAnApplicationWithoutActorTypes(@TempDir Path directory, CapturedOutput output) throws Exception {
        Path file = Files.writeString(directory.resolve("kay.properties"), "kay.panic.types[My\\ Car]=type\n");
        fail(Empty.class, "--kay.packages=io.kay.observation", "--spring.config.import=file:" + file);

        assertThat(report(output)).contains("""
                    Property: kay.panic.types.My Car
                    Value: "type"
                    Origin: URL [file:%s] - 1:25
                    Reason: no actor types were found
                """.formatted(file));
    }

    @Test
    void aDirectoryThatAnotherSystemUses(@TempDir Path directory, CapturedOutput output) {
        try (Engine other = new ActorSystemBuilder().actorType(Road.class)
                .snapshots(SnapshotSettings.in(directory))
                .build()) {
            fail(Empty.class, "--kay.packages=io.kay.city", "--kay.snapshot.directory=" + directory);

            assertThat(other.phase()).isEqualTo(LifeCycle.Phase.NEW);
        }

        assertThat(report(output)).isEqualTo(
                """
                        Description:

                        The snapshot directory %1$s is used by another running system, process %2$d; stop that one, or \
                        set another kay.snapshot.directory

                        Action:

                        Follow the description above. To start without the saved state and leave it unchanged, set \
                        kay.snapshot.directory to another directory than %1$s.
                        """
                        .formatted(directory, ProcessHandle.current().pid()));
    }

    @Test
    void aDirectoryThatIsNone(@TempDir Path directory, CapturedOutput output) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.snapshot.directory=" + file);

        assertThat(report(output)).contains("The snapshot directory " + file + " cannot be used");
    }

    @Test
    void aDamagedSnapshot(@TempDir Path directory, CapturedOutput output) throws Exception {
        snapshot(directory);
        try (Stream<Path> files = Files.walk(directory)) {
            Path manifest =
                    files.filter(file -> file.getFileName().toString().equals("manifest")).findFirst().orElseThrow();
            Files.writeString(manifest, Files.readString(manifest).replace("machine 0", "machine 1"));
        }
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.snapshot.directory=" + directory);

        assertThat(report(output)).contains("checksum").contains(directory.toString());
    }

    @Test
    void aDamagedJournal(@TempDir Path directory, CapturedOutput output) throws Exception {
        Path journal = directory.resolve("journal-1");
        byte[] bytes = Files.readAllBytes(
                Path.of("../modules/kay-jdbc/src/test/resources/stored/journal/alone/journal-1"));
        bytes[40]++;
        Files.write(journal, bytes);
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.snapshot.directory=" + directory);

        assertThat(report(output)).contains("The journal file " + journal
                + " is damaged: the checksum of the header is wrong. Restore it from a copy, or move all journal files"
                + " away, which loses the messages sent since the last snapshot");
    }

    @Test
    void aDryRun(@TempDir Path directory, CapturedOutput output) throws Exception {
        snapshot(directory);
        fail(Empty.class, "--kay.packages=io.kay.city", "--kay.snapshot.directory=" + directory,
                "--kay.snapshot.dry-run=true");

        assertThat(output).contains("This was a dry run: nothing was started or changed.")
                .contains("Remove kay.snapshot.dry-run to start.")
                .doesNotContain("FAILED TO START");
    }

    @ParameterizedTest
    @CsvSource({"kay.commits, true, enabled", "kay.store, jdbc, type",
            "kay.snapshot, state, directory"})
    void aValueForAGroup(String group, String value, String meant, CapturedOutput output) {
        fail(Empty.class, "--kay.packages=io.kay.city", "--" + group + "=" + value);

        assertThat(report(output)).contains("Property: " + group + "\n", "Write " + group + "." + meant + "=" + value);
    }

    @Test
    void anActorTypeThatIsInjectedItself(CapturedOutput output) {
        fail(WantsRoad.class, "--kay.packages=io.kay.city");

        assertThat(report(output)).isEqualTo("""
                Description:

                Parameter 0 of method road in io.kay.spring.boot.autoconfigure.diagnostics.FailureAnalyzersTests$\
                WantsRoad required the actor type io.kay.city.Road, which is never a bean. Its instances are rows of \
                state in off-heap memory.

                Action:

                Inject Actors<Road> to create instances and to send to all of them. Inject ActorSystem to send to a \
                single one by its Id<Road>.
                """);
    }

    @Test
    void anActorTypeInAPackageWhereNobodyLooked(CapturedOutput output) {
        fail(WantsRoads.class, "--kay.packages=io.kay.observation,io.kay.wiring");

        assertThat(report(output)).isEqualTo("""
                Description:

                Parameter 0 of method roads in io.kay.spring.boot.autoconfigure.diagnostics.FailureAnalyzersTests$\
                WantsRoads required Actors<Road>, but io.kay.city.Road was not found in the scanned packages: \
                io.kay.observation, io.kay.wiring.

                Action:

                Move the class to a scanned package, or set all packages with actor types: \
                kay.packages=io.kay.observation,io.kay.wiring,io.kay.city
                """);
    }

    @Test
    void aHandleOfWhatIsNoActorType(CapturedOutput output) {
        fail(WantsStrings.class, "--kay.packages=io.kay.city");

        assertThat(report(output))
                .contains("required Actors<String>, but java.lang.String is not an actor type: it has no"
                        + " annotation @ActorType.")
                .contains("Use a class with @ActorType.");
    }

    private static void snapshot(Path directory) throws Exception {
        try (Engine system = new ActorSystemBuilder().actorType(Road.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .start()) {
            system.snapshot().get();
        }
    }

    private static void fail(Class<?> application, String... arguments) {
        failing(WebApplicationType.NONE, application, arguments);
    }

    private static void failing(WebApplicationType kind, Class<?> application, String... arguments) {
        SpringApplication failing = new SpringApplication(application);
        failing.setWebApplicationType(kind);
        assertThatThrownBy(() -> failing.run(arguments)).isNotNull();
    }

    /** What stands below the headline. */
    private static String report(CapturedOutput output) {
        assertThat(output).contains("""
                ***************************
                APPLICATION FAILED TO START
                ***************************
                """);
        String all = output.getAll();
        return all.substring(all.indexOf("Description:")).stripTrailing() + "\n";
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Empty {}

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithBean {

        @Bean
        @Lazy
        Road road() {
            throw new UnsupportedOperationException();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WantsRoad {

        @Bean
        String road(Road road) {
            return road.toString();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WantsRoads {

        @Bean
        String roads(Actors<Road> roads) {
            return roads.name();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WantsStrings {

        @Bean
        String strings(Actors<String> strings) {
            return strings.name();
        }
    }
}
