package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts each JVM of the tests. Loading the classes of the libraries is much of a start, so the first shop lists them,
 * and later ones map an archive of them (CDS). A JVM could write that as it exits, but most of ours are killed.
 */
final class Jvm {

    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    /** The shops end before the JIT's second tier has paid for itself, and need no collection to find room for classes. */
    private static final List<String> OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=128m");
    private static final List<String> JARS = entries(System.getProperty("java.class.path")).filter(Jvm::isJar).toList();
    private static final Path FOLDER = Path.of("target", "cds").toAbsolutePath();
    /** It fits only this JVM and these very jars. */
    private static final Path ARCHIVE = FOLDER.resolve("%08x.jsa".formatted(JARS.stream()
            .map(File::new)
            .map(jar -> jar + " " + jar.length() + " " + jar.lastModified())
            .collect(Collectors.joining("\n", JAVA + Runtime.version() + OPTIONS, ""))
            .hashCode()));

    private static Process lister;
    private static Path list;
    private static boolean isListed;

    private Jvm() {}

    /** Starts a shop with the folders of this class path and the jars of the tests. All its output goes to the log. */
    static synchronized Process startShop(String classPath, List<String> options, List<String> arguments, Path log,
            Consumer<ProcessBuilder> surroundings) throws IOException {
        if (isListed && !Files.exists(ARCHIVE)) {
            dump();
        }
        List<String> all = new ArrayList<>(options);
        boolean lists = !Files.exists(ARCHIVE) && (lister == null || !lister.isAlive());
        if (lists) {
            list = Files.createTempFile(Files.createDirectories(FOLDER), "classes", ".txt");
            all.add("-XX:DumpLoadedClassList=" + list);
        } else if (Files.exists(ARCHIVE)) {
            all.add("-XX:SharedArchiveFile=" + ARCHIVE);
        }
        // The class path must begin with that of the archive, which cannot have folders.
        all.addAll(List.of("-cp", Stream.concat(JARS.stream(), entries(classPath).filter(entry -> !isJar(entry)))
                .collect(Collectors.joining(File.pathSeparator)), ShopApplication.class.getName()));
        all.addAll(arguments);
        ProcessBuilder java = java(all, log);
        surroundings.accept(java);
        Process process = java.start();
        if (lists) {
            lister = process;
        }
        return process;
    }

    /** Only a shop that serves has listed enough. The archive waits for the next start, as requests load more. */
    static synchronized void serves(Process shop) {
        isListed |= shop.equals(lister);
    }

    private static void dump() throws IOException {
        String classes = Files.readString(list, StandardCharsets.ISO_8859_1);
        Path whole = Files.writeString(Path.of(list + ".whole"), // the shop may be in the middle of a line
                classes.substring(0, classes.lastIndexOf('\n') + 1), StandardCharsets.ISO_8859_1);
        Path archive = Path.of(list + ".jsa");
        Path log = Path.of(list + ".log");
        // Without -Xmixed, a dump only interprets.
        Process dump = java(List.of("-Xshare:dump", "-Xmixed", "-XX:SharedClassListFile=" + whole,
                "-XX:SharedArchiveFile=" + archive, "-cp", String.join(File.pathSeparator, JARS)), log).start();
        assertThat(dump.onExit().join().exitValue()).as("Status; see %s", log).isZero();
        Files.move(archive, ARCHIVE, StandardCopyOption.ATOMIC_MOVE); // the tests of another JVM may look for it
    }

    private static ProcessBuilder java(List<String> arguments, Path log) {
        return new ProcessBuilder(Stream.of(List.of(JAVA), OPTIONS, arguments).flatMap(List::stream).toList())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
    }

    private static Stream<String> entries(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator));
    }

    private static boolean isJar(String entry) {
        return entry.endsWith(".jar");
    }
}
