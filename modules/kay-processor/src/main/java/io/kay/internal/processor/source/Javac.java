package io.kay.internal.processor.source;

import javax.annotation.processing.ProcessingEnvironment;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/** Access to javac. Other compilers do not have it, and neither has javac behind a wrapper that kay does not know. */
public final class Javac {

    /** The class by which IntelliJ IDEA lets a processor get past its proxies. */
    private static final String WRAPPERS = "org.jetbrains.jps.javac.APIWrappers";

    private Javac() {}

    /** The syntax trees of the sources, null if they cannot be had. */
    public static @Nullable Trees trees(ProcessingEnvironment environment) {
        try {
            return Trees.instance(unwrapped(environment));
        } catch (IllegalArgumentException | LinkageError _) {
            return null;
        }
    }

    /** The running compilation. Call it only if there are {@link #trees}. */
    public static JavacTask task(ProcessingEnvironment environment) {
        return JavacTask.instance(unwrapped(environment));
    }

    /** Files are still written through the proxy, by which the IDE learns what is generated from which source. */
    private static ProcessingEnvironment unwrapped(ProcessingEnvironment environment) {
        try {
            return Class.forName(WRAPPERS, true, environment.getClass().getClassLoader())
                    .getMethod("unwrap", Class.class, Object.class)
                    .invoke(null, ProcessingEnvironment.class, environment) instanceof ProcessingEnvironment real ? real
                            : environment;
        } catch (ReflectiveOperationException _) {
            return environment;
        }
    }
}
