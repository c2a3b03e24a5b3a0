package io.kay.engine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;

import com.sun.management.HotSpotDiagnosticMXBean;

import io.kay.internal.guard.DiagnosticCommands;
import io.kay.internal.memory.TemporaryDirectories;
import io.kay.internal.storage.file.FileProblems;

/** The compiler control of the running JVM. This class cannot be used without the module {@code jdk.management}. */
final class HotSpot {

    /** Occurs once for each directive in the JVM's listing, which includes one of its own. */
    private static final String EACH_DIRECTIVE = "Directive:";
    /** The JVM reports a failure only by another text. */
    private static final String ADDED = "compiler directives added";

    private HotSpot() {}

    static boolean hasDirectives() throws IOException {
        String known = DiagnosticCommands.run("compilerDirectivesPrint");
        return known.indexOf(EACH_DIRECTIVE) != known.lastIndexOf(EACH_DIRECTIVE);
    }

    /** The lines of {@code -XX:CompileCommand} and {@code -XX:CompileCommandFile}. */
    static List<String> compileCommands() throws IOException {
        HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String commands = options.getVMOption("CompileCommand").getValue();
        String file = options.getVMOption("CompileCommandFile").getValue();
        if (!file.isEmpty()) {
            commands += "\n" + new String(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8);
        }
        return commands.lines().toList();
    }

    /** Adds a directive. The JVM reads it from a file, and cannot read every path: each directory is tried. */
    static void addDirective(String directive) throws IOException {
        StringJoiner problems = new StringJoiner("; ");
        for (Path directory : TemporaryDirectories.all()) {
            try {
                String answer = addThrough(directory, directive);
                if (answer.contains(ADDED)) {
                    return;
                }
                problems.add("the JVM says: " + answer.lines().findFirst().orElse(""));
            } catch (IOException e) {
                problems.add("no temporary file can be used in " + directory + " (java.io.tmpdir): "
                        + FileProblems.of(e));
            }
        }
        throw new IOException(problems.toString());
    }

    private static String addThrough(Path directory, String directive) throws IOException {
        Path file = Files.createTempFile(directory, "kay-inlining", ".json");
        try {
            Files.writeString(file, directive);
            String quoted = "\"" + file + "\""; // the JVM splits arguments at spaces and equals signs
            return DiagnosticCommands.run("compilerDirectivesAdd", quoted);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
