package io.kay.dispatch;

import java.security.CodeSource;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;

/**
 * The code that was generated for an actor type, trait or message does not fit the loaded classes: one of them was
 * compiled again or replaced by another version, and the annotation processor did not run.
 *
 * <p>The check runs before any stored state is opened. It compares:
 * <ul>
 * <li>constants and components, with their order and types, of each enum and record in state, keys, messages and
 *     answers, at any depth;
 * <li>accessors, handlers and the constructor of an actor type and its supertypes;
 * <li>kay's annotations on all of these, with their values;
 * <li>the messages inside a trait, and inside a sealed interface of messages.
 * </ul>
 *
 * <p>With a class loader that does not show its class files, only constants and components are compared. Java actors in
 * a browser's page are not checked there, so build the page together with the server.
 *
 * <p>A library of messages that is built with {@code kay-processor} brings its own generated code, so its messages may
 * gain components without a new build of your actor types.
 */
public final class StaleDefinitionException extends IllegalStateException {

    private static final long serialVersionUID = 1L;
    /** An enum may have thousands of constants. */
    private static final int MOST_SHOWN = 12;

    private final String problem;
    private final String remedy;

    private StaleDefinitionException(String problem, String remedy, @Nullable Throwable cause) {
        super(problem + "\n" + remedy, cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** The code for an origin expects one thing of a class, which has another. */
    @Internal
    public static StaleDefinitionException differs(Class<?> origin, Class<?> changed, List<String> expected,
            List<String> loaded) {
        int same = 0;
        while (same < Math.min(expected.size(), loaded.size()) && expected.get(same).equals(loaded.get(same))) {
            same++;
        }
        int from = Math.max(expected.size(), loaded.size()) > MOST_SHOWN ? Math.max(0, same - 1) : 0;
        CodeSource source = changed.getProtectionDomain().getCodeSource();
        return new StaleDefinitionException("The code that was generated for " + origin.getName()
                + " does not fit the loaded class " + changed.getName() + ".\n    generated for: "
                + shown(expected, from) + "\n    loaded:        " + shown(loaded, from)
                + (source == null || source.getLocation() == null ? ""
                        : "\n    loaded from:   " + source.getLocation()),
                remedy(origin), null);
    }

    /** The code for an origin names a class or member that does not exist. */
    @Internal
    public static StaleDefinitionException lacks(Class<?> origin, Throwable missing) {
        return new StaleDefinitionException("The code that was generated for " + origin.getName()
                + " needs something that the loaded classes lack: " + missing, remedy(origin), missing);
    }

    private static String shown(List<String> items, int from) {
        int to = Math.min(items.size(), from + MOST_SHOWN);
        return items.isEmpty() ? "(no such declaration)"
                : (from > 0 ? "..., " : "") + String.join(", ", items.subList(from, to))
                        + (to < items.size() ? ", ..." : "");
    }

    private static String remedy(Class<?> origin) {
        return "Compile " + origin.getName() + " again in a clean build, with kay-processor and with the libraries that"
                + " it runs with; in Gradle, use --rerun-tasks. Or run it with the versions that it was compiled against.";
    }

    /** {@return what does not fit, in several lines} */
    public String problem() {
        return problem;
    }

    /** {@return what to do about it} */
    public String remedy() {
        return remedy;
    }
}
