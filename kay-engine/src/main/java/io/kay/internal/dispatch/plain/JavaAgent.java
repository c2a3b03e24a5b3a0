package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LoadInstruction;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;

/**
 * What an agent that is written in Java can do to the code of actors. The name of a jar says nothing, so this reads its
 * manifest and its entry class. Any thread.
 *
 * @param name for users
 * @param shown null unless the agent offers its {@code Instrumentation} to others, and that can retransform
 */
record JavaAgent(String name, Reach reach, @Nullable LoadedCode shown) {

    /** What an agent may change. */
    enum Reach {
        NOTHING,
        /** A class while it is being loaded. */
        NEW_CLASSES,
        /** Any class at any time. */
        LOADED_CLASSES
    }

    /**
     * The entry classes of the harmless agents. JaCoCo only adds writes to an array of its own. The launcher of
     * IntelliJ IDEA waits for the order to stop, and changes no class.
     */
    private static final Pattern HARMLESS = Pattern.compile("org\\.jacoco\\.agent\\.rt\\.internal\\w*\\.PreMain"
            + "|com\\.intellij\\.rt\\.execution\\.application\\.AppMainV2\\$Agent");
    /** Where OpenTelemetry's agent and its distributions offer their {@code Instrumentation}. Others use the entry class. */
    private static final String OPEN_TELEMETRY = "io.opentelemetry.javaagent.bootstrap.InstrumentationHolder";
    private static final String OF_APPLICATION = "Launcher-Agent-Class";

    /** Reads the agent in a jar, whose manifest names the entry class by an attribute. */
    static JavaAgent of(String name, String jar, String attribute) {
        return read(name, jar, attribute).orElseGet(() -> new JavaAgent(name, Reach.LOADED_CLASSES, null));
    }

    /** The agent that {@code java -jar} has started before the application, if there is one. */
    static Optional<JavaAgent> ofApplication(String name) {
        return read(name, System.getProperty("java.class.path", ""), OF_APPLICATION);
    }

    private static Optional<JavaAgent> read(String name, String path, String attribute) {
        try (JarFile jar = new JarFile(path, false)) {
            Manifest manifest = jar.getManifest();
            Attributes attributes = manifest == null ? new Attributes() : manifest.getMainAttributes();
            String entry = attributes.getValue(attribute);
            if (entry == null) {
                return Optional.empty();
            } else if (HARMLESS.matcher(entry).matches() || ignoresInstrumentation(entry)) {
                return Optional.of(new JavaAgent(name, Reach.NOTHING, null));
            } else if (!isOn(attributes, "Can-Retransform-Classes") && !isOn(attributes, "Can-Redefine-Classes")) {
                return Optional.of(new JavaAgent(name, Reach.NEW_CLASSES, null));
            }
            String holder = jar.getEntry(OPEN_TELEMETRY.replace('.', '/') + ".class") == null ? entry : OPEN_TELEMETRY;
            return Optional.of(new JavaAgent(name, Reach.LOADED_CLASSES,
                    UserCode.call(() -> LoadedCode.shownBy(load(holder))).value()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static boolean isOn(Attributes attributes, String name) {
        return Boolean.parseBoolean(attributes.getValue(name));
    }

    /** An agent that only samples or exports never touches its {@code Instrumentation}, and so cannot change a class. */
    private static boolean ignoresInstrumentation(String entry) {
        List<MethodModel> starts = Optional.ofNullable(UserCode.<Class<?>>call(() -> load(entry)).value())
                .flatMap(ActorClasses::file)
                .stream()
                .flatMap(file -> file.methods().stream())
                .filter(method -> method.methodName().stringValue().matches("premain|agentmain"))
                .toList();
        return !starts.isEmpty() && starts.stream().noneMatch(JavaAgent::usesSecondParameter);
    }

    private static boolean usesSecondParameter(MethodModel start) {
        return start.methodTypeSymbol().parameterCount() > 1 && start.code()
                .map(code -> code.elementStream()
                        .anyMatch(step -> step instanceof LoadInstruction load && load.slot() == 1))
                .orElse(true);
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, ClassLoader.getSystemClassLoader());
    }
}
