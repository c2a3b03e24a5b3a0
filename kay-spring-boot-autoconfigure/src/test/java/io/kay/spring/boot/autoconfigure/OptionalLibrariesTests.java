package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.city.Trip;
import io.kay.fixtures.Slow;

/**
 * Runs the city on a class path that really lacks libraries: a filtered class loader still shows the annotations of
 * the classes it hides.
 */
@Slow
class OptionalLibrariesTests {

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "reactor-core.*", "spring-(web|data).*|jackson-.*", "spring-webmvc.*|tomcat-.*",
            "hibernate-.*|jakarta.persistence-.*|jakarta.servlet-.*", "spring-boot-micrometer-.*",
            "kay-cluster.*|jgroups.*", "spring-boot-actuator-autoconfigure.*|spring-boot-micrometer-.*",
            "spring-boot-health.*|spring-boot-actuator-autoconfigure.*",
            "(spring-boot-)?micrometer-.*|spring-boot-starter-(actuator|micrometer).*|spring-boot-actuator-autoconf.*",
            "(spring-boot-)?(micrometer|actuator|health|starter-actuator|starter-micrometer)[-.0-9].*|reactor-.*"})
    void startsWithout(String missing) throws Exception {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (Loader loader = without(Pattern.compile(missing))) {
            Thread.currentThread().setContextClassLoader(loader);

            Object position = loader.loadClass(Trip.class.getName()).getMethod("start").invoke(null);

            assertThat(position).isEqualTo(3.0);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    private static Loader without(Pattern missing) throws Exception {
        List<URL> present = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!missing.matcher(name(Path.of(entry))).matches()) {
                present.add(Path.of(entry).toUri().toURL());
            }
        }
        return new Loader(present.toArray(URL[]::new));
    }

    /** The name of a library. A module of this build is a directory of classes, unless its jar is there. */
    private static String name(Path entry) {
        return (entry.endsWith("target/classes") ? entry.getParent().getParent() : entry).getFileName().toString();
    }

    @Test
    void anApplicationWithoutAClusterAndPagesLoadsNoClassForThem() throws Exception {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (Loader loader = without(Pattern.compile("nothing"))) {
            Thread.currentThread().setContextClassLoader(loader);

            loader.loadClass(Trip.class.getName()).getMethod("start").invoke(null);

            assertThat(loader.loaded).contains("io.kay.engine.Engine")
                    .noneMatch(name -> name.startsWith("org.jgroups.") || name.startsWith("io.kay.cluster."))
                    .noneMatch(name -> name.startsWith("io.kay.spring.boot.browser."))
                    .noneMatch(name -> name.startsWith("io.kay.internal.link.guest.")
                            || name.startsWith("io.kay.gateway."));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    /** Knows the names of the classes that it has loaded. */
    private static final class Loader extends URLClassLoader {

        private final Set<String> loaded = ConcurrentHashMap.newKeySet();

        Loader(URL... entries) {
            super(entries, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            Class<?> found = super.findClass(name);
            loaded.add(name);
            return found;
        }
    }
}
