package io.kay.internal.guard;

import java.io.IOException;
import java.lang.management.ManagementFactory;

import javax.management.JMException;
import javax.management.ObjectName;

/** Runs the commands of {@code jcmd} in this JVM. Any thread. */
public final class DiagnosticCommands {

    private static final String BEAN = "com.sun.management:type=DiagnosticCommand";

    private DiagnosticCommands() {}

    /**
     * Returns what a command prints.
     *
     * @param name as JMX spells it, such as {@code gcRun} for {@code GC.run}
     * @throws IOException if this JVM lacks the command, or refuses it
     */
    public static String run(String name, String... arguments) throws IOException {
        Object[] parameters = arguments.length == 0 ? new Object[0] : new Object[] {arguments};
        String[] signature = arguments.length == 0 ? new String[0] : new String[] {String[].class.getName()};
        try {
            return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                    .invoke(new ObjectName(BEAN), name, parameters, signature));
        } catch (JMException | RuntimeException e) {
            throw new IOException("the JVM refuses " + name + ": " + e, e);
        }
    }
}
