package io.kay.internal.lifecycle;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Tells whether a debugger may stop the threads of this JVM. Any thread. */
public final class Debugger {

    private static final boolean HAS_AGENT = ManagementFactory.getRuntimeMXBean()
            .getInputArguments()
            .stream()
            .anyMatch(argument -> argument.matches("-(agentlib:|agentpath:.*|Xrun)jdwp.*"));

    /** The JDK's agent has a thread of this name only while it is connected. Only a dump of all threads lists it. */
    private static final String CONNECTION = "JDWP Command Reader";
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    // This class guards the fields below.
    private static long lookedAt = System.nanoTime() - VALID_NANOS;
    private static boolean attached;

    private Debugger() {}

    /** Whether the JVM was started so that a debugger can attach. */
    public static boolean hasAgent() {
        return HAS_AGENT;
    }

    /** Whether a debugger was attached within the last second. With an agent, finding that out stops all threads briefly. */
    static boolean isAttached() {
        return HAS_AGENT && look();
    }

    private static synchronized boolean look() {
        if (System.nanoTime() - lookedAt >= VALID_NANOS) {
            attached = Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                    .map(ThreadInfo::getThreadName)
                    .anyMatch(CONNECTION::equals);
            lookedAt = System.nanoTime();
        }
        return attached;
    }
}
