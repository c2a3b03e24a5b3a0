package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.DiagnosticCommands;

/**
 * The agents of the JVM at one moment, and the code that runs beside them. An agent can weave anything into a class, and
 * a debugger can swap its methods, so what a scan finds in a class file proves nothing then. It has to read the
 * {@link LoadedCode}, and if no agent shows that, the code is hidden. Any thread.
 *
 * @param whyCodeIsHidden a clause for users that names the agent
 * @param loaded null if no agent can have changed what the scans find, or if the code is hidden
 */
record Agents(Optional<String> whyCodeIsHidden, @Nullable LoadedCode loaded) {

    private static final String JAVA_AGENT = "-javaagent:";
    private static final String ATTACHED_AGENT = "an agent that was attached to the JVM";
    /** To trace a method, async-profiler adds calls of its own static methods, and passes them no object. */
    private static final Pattern ASYNC_PROFILER =
            Pattern.compile("-agentlib:asyncProfiler|-agentpath:(.*/)?libasyncProfiler[\\w.-]*\\.(so|dylib)");
    /** The library that the JVM loads for its first agent in Java. */
    private static final Pattern INSTRUMENT = Pattern.compile("[/\\\\](libinstrument\\.(so|dylib)|instrument\\.dll)");
    /** A line of {@code VM.info} for a jar that was attached. The lines have the order in which the agents came. */
    private static final Pattern ATTACHED = Pattern.compile("(?m)^(.+?) path:.*, dynamic instrumentlib options:");

    private static final List<String> OPTIONS = ManagementFactory.getRuntimeMXBean()
            .getInputArguments()
            .stream()
            .filter(option -> option.matches("(?s)-(javaagent:|agentlib:|agentpath:|Xrun).*"))
            .map(option -> option.split("=", 2)[0]) // an agent's arguments may hold its secrets
            .toList();
    private static final AtomicBoolean LOGGED = new AtomicBoolean();

    static Agents present() {
        List<JavaAgent> agents = new ArrayList<>();
        for (String option : OPTIONS) {
            if (option.startsWith(JAVA_AGENT)) {
                agents.add(JavaAgent.of("the agent " + option, option.substring(JAVA_AGENT.length()), "Premain-Class"));
            } else if (!ASYNC_PROFILER.matcher(option).matches()) {
                return hiddenBy(option.contains("jdwp") ? "a debugger" : "the agent " + option);
            }
        }
        // No option shows an agent that the manifest of the application names, or that a library has attached.
        if (INSTRUMENT.matcher(printed("vmDynlibs")).find()) {
            JavaAgent.ofApplication(ATTACHED_AGENT).ifPresent(agents::add);
            ATTACHED.matcher(printed("vmInfo"))
                    .results()
                    .forEach(line -> agents.add(JavaAgent.of(ATTACHED_AGENT, line.group(1), "Agent-Class")));
            if (agents.isEmpty()) {
                return hiddenBy(ATTACHED_AGENT);
            }
        }
        return of(agents.stream().filter(agent -> agent.reach() != JavaAgent.Reach.NOTHING).toList());
    }

    /**
     * The JVM first calls the agents that cannot retransform, and then the others in the order in which they came. So
     * the last of those sees the work of all. An agent that shows nothing is also refused if it is an earlier one, as
     * it may be its job to change classes while they run, which {@link LoadedCode} would prevent.
     */
    private static Agents of(List<JavaAgent> agents) {
        LoadedCode last = null;
        for (JavaAgent agent : agents) {
            if (agent.reach() == JavaAgent.Reach.LOADED_CLASSES) {
                last = agent.shown();
                if (last == null) {
                    return hiddenBy(agent.name());
                }
            }
        }
        return last == null && !agents.isEmpty() ? hiddenBy(agents.getFirst().name())
                : new Agents(Optional.empty(), last);
    }

    private static Agents hiddenBy(String agent) {
        String why = agent + " may change the handler's code";
        if (!LOGGED.getAndSet(true)) {
            LoggerFactory.getLogger(Agents.class)
                    .info("Each handler gets all fields and its own copy of a broadcast, which is slower, as {}", why);
        }
        return new Agents(Optional.of(why), null);
    }

    private static String printed(String command) {
        try {
            return DiagnosticCommands.run(command);
        } catch (IOException _) { // not HotSpot
            return "";
        }
    }

    /**
     * The code of a class as it runs, unless {@link #whyCodeIsHidden}; empty if it cannot be read. The JDK's classes
     * count as doing what their files say. They know no actor, and many agents change them at any time.
     */
    Optional<ClassModel> code(Class<?> type) {
        return loaded == null || KnownCode.isOfJdk(type) ? ActorClasses.file(type) : loaded.of(type);
    }
}
