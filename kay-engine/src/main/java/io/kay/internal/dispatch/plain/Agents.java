package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

import org.slf4j.LoggerFactory;

import io.kay.internal.guard.DiagnosticCommands;

/**
 * Tells whether the code that runs may differ from its class file. An agent can weave anything into a class, and a
 * debugger can swap its methods, so what a scan has found in the file proves nothing then. Any thread.
 */
final class Agents {

    private static final String JAVA_AGENT = "-javaagent:";
    /**
     * The entry classes of the harmless agents. JaCoCo only adds writes to an array of its own. The launcher of
     * IntelliJ IDEA waits for the order to stop, and changes no class.
     */
    private static final Pattern HARMLESS = Pattern.compile("org\\.jacoco\\.agent\\.rt\\.internal\\w*\\.PreMain"
            + "|com\\.intellij\\.rt\\.execution\\.application\\.AppMainV2\\$Agent");
    /** The library that the JVM loads for its first agent in Java. */
    private static final Pattern INSTRUMENT = Pattern.compile("[/\\\\](libinstrument\\.(so|dylib)|instrument\\.dll)");

    private static final List<String> OPTIONS = ManagementFactory.getRuntimeMXBean()
            .getInputArguments()
            .stream()
            .filter(option -> option.matches("(?s)-(javaagent:|agentlib:|agentpath:|Xrun).*"))
            .toList();

    /** This class guards it. Once an agent is found, it stays. */
    private static Optional<String> found = Optional.empty();

    private Agents() {}

    /** A clause for users that names the agent; empty if none may have changed code so far. */
    static synchronized Optional<String> whyCodeMayDiffer() {
        if (found.isEmpty()) {
            found = find().map(agent -> agent + " may change the handler's code");
            found.ifPresent(why -> LoggerFactory.getLogger(Agents.class)
                    .info("Each handler gets all fields and its own copy of a broadcast, which is slower, as {}", why));
        }
        return found;
    }

    private static Optional<String> find() {
        if (OPTIONS.isEmpty()) {
            return hasAttachedAgent() ? Optional.of("an agent that was attached to the JVM") : Optional.empty();
        }
        return OPTIONS.stream()
                .map(option -> option.split("=", 2)[0]) // an agent's arguments may hold its secrets
                .filter(option -> !isHarmless(option))
                .findFirst()
                .map(option -> option.contains("jdwp") ? "a debugger" : "the agent " + option);
    }

    /** The name of a jar says nothing, so this reads its manifest. */
    private static boolean isHarmless(String option) {
        if (!option.startsWith(JAVA_AGENT)) {
            return false;
        }
        try (JarFile jar = new JarFile(option.substring(JAVA_AGENT.length()))) {
            Manifest manifest = jar.getManifest();
            String entry = manifest == null ? null : manifest.getMainAttributes().getValue("Premain-Class");
            return entry != null && HARMLESS.matcher(entry).matches();
        } catch (IOException _) {
            return false;
        }
    }

    /** No option shows an agent that a library has attached, or that the manifest of the application names. */
    private static boolean hasAttachedAgent() {
        try {
            return INSTRUMENT.matcher(DiagnosticCommands.run("vmDynlibs")).find();
        } catch (IOException _) { // not HotSpot
            return false;
        }
    }
}
