package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.fixtures.Jvm;

/** Runs the programs of the guides as a reader does: in a process, without the libraries that only tests have. */
final class Programs {

    private static final String OF_ENGINE = "kay-engine|jctools-core|jctools-core-jdk11|jspecify|slf4j-api";
    private static final String OF_STARTER = OF_ENGINE + "|kay-(gateway|spring-boot-autoconfigure)"
            + "|reactor-core|reactive-streams"
            + "|spring-(aop|beans|boot|boot-autoconfigure|context|core|expression)|micrometer-(commons|observation)"
            + "|logback-(classic|core)|log4j-(api|to-slf4j)|jul-to-slf4j|commons-logging|jakarta.annotation-api|snakeyaml";

    private Programs() {}

    /** What a dependency on {@code kay-engine} brings. */
    static List<Path> engine() {
        return artifacts(OF_ENGINE);
    }

    /** What a dependency on the starter brings. There is no web server in it. */
    static List<Path> starter() {
        return artifacts(OF_STARTER);
    }

    /** A module of this build is its jar once it is packaged, and until then its folder of classes. */
    static List<Path> artifacts(String names) {
        Pattern artifact = Pattern.compile(".*/(" + names + ")(-\\d[^/]*\\.jar|/target/classes)");
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> artifact.matcher(entry.replace(File.separatorChar, '/')).matches())
                .map(Path::of)
                .toList();
    }

    /** A class path or a module path. */
    static String path(List<Path> libraries, Path... own) {
        return Stream.concat(Stream.of(own), libraries.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs {@code java} in a folder until it ends by itself. */
    static Ended run(Path folder, String... arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", ".txt");
        Process process = Jvm.quick()
                .command(arguments)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(5, TimeUnit.MINUTES);
            assertThat(ended).as("the program ends by itself; it printed%n%s", Files.readString(output)).isTrue();
            return new Ended(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    /** The exit status of a process, and what it wrote to both streams. */
    record Ended(int status, String output) {}
}
