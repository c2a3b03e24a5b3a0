package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

@Slow
class InliningDirectivesTest {

    @ParameterizedTest
    @ValueSource(strings = {"collect", "send"})
    void theJitMustInlineTheHandlersOfALaterSystemIntoTheirLoops(String way) throws Exception {
        Process jvm = Jvm
                .ordinary("-Xbatch", "-XX:-TieredCompilation", "-XX:CompileCommand=compileonly,*Voter*::*",
                        "-XX:+UnlockDiagnosticVMOptions", "-XX:+PrintInlining")
                .main(TwoSystems.class, way)
                .redirectErrorStream(true)
                .start();
        List<String> lines = jvm.inputReader().lines().filter(line -> line.contains("Voter::count")).toList();

        assertThat(jvm.waitFor()).isZero();
        assertThat(lines).filteredOn(line -> line.contains("force inline by CompileCommand"))
                .anyMatch(line -> line.contains("Voter::count "))
                .anyMatch(line -> line.contains("Voter::counted "));
    }

    /** Asks all voters, or sends to each, until their loop is compiled, in the second system of a JVM. */
    static final class TwoSystems {

        private TwoSystems() {}

        public static void main(String[] arguments) {
            new ActorSystemBuilder().actorType(Counter.class).start().close();
            try (ActorSystem system = new ActorSystemBuilder().actorType(Voter.class).start()) {
                List<Id<Voter>> voters =
                        Stream.generate(() -> system.spawn(new Voter.Register(1))).limit(1000).toList();
                Voter.Count count = new Voter.Count(Long.MAX_VALUE);
                for (int i = 0; i < 100; i++) {
                    if (arguments[0].equals("send")) {
                        voters.forEach(voter -> system.send(voter, count));
                    } else {
                        system.collect(system.all(Voter.class), count, Collectors.counting()).join();
                    }
                }
            }
        }
    }

    /** HotSpot silently ignores a pattern that matches nothing. */
    @TestFactory
    Iterable<DynamicTest> eachPatternOfTheEngineMatchesAMethod() {
        return Stream
                .of(InliningDirectives.METHODS, InliningDirectives.APART, InliningDirectives.VIEWS,
                        InliningDirectives.PLAIN_VIEWS)
                .flatMap(List::stream)
                .filter(pattern -> !pattern.startsWith("*"))
                .map(pattern -> DynamicTest.dynamicTest(pattern, () -> assertThat(methodsBeside(pattern))
                        .anyMatch(method -> method.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q")))))
                .toList();
    }

    /** The methods of all classes in the package of a pattern, as directives name them. */
    private static List<String> methodsBeside(String pattern) throws IOException {
        List<String> methods = new ArrayList<>();
        Path classes = Path.of(pattern.startsWith("java/") ? URI.create("jrt:/java.base")
                : Path.of("target/classes").toUri());
        Path folder = classes.resolve(pattern.substring(0, pattern.lastIndexOf('/')));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.class")) {
            for (Path file : files) {
                ClassModel type = ClassFile.of().parse(file);
                type.methods()
                        .forEach(method -> methods.add(type.thisClass().asInternalName() + "." + method.methodName()));
            }
        }
        return methods;
    }
}
