package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Tools that merge jars into one drop or overwrite the files in {@code META-INF/services}. */
class RepackagedJarTest {

    /** Loaded anew, together with all of kay. It tells the machines of the cluster that it has founded. */
    public record Application(Path directory, int port) implements Callable<List<String>> {

        @Override
        public List<String> call() {
            ClusterSettings settings = ClusterSettings.of("a", List.of("a"), "127.0.0.1", port,
                    Discovery.seeds(List.of("127.0.0.1:" + (port + 1))), directory);
            new ClusterMember(settings, 1).close();
            try (ClusteredSystem clustered = ClusteredSystem.join(settings,
                    List.of(ActorTypeDefinitions.of(Meter.class)), List.of(), Optional.empty(), Duration.ZERO,
                    (identity, _) -> new ActorSystemBuilder().actorType(Meter.class)
                            .workers(1)
                            .domain(identity)
                            .build())) {
                clustered.start();
                assertThat(clustered.whyNotServing()).isEmpty();
                return clustered.cluster().machines().stream().map(ClusterMachine::name).toList();
            }
        }
    }

    private static final class WithoutServices extends URLClassLoader {

        WithoutServices(List<URL> classPath) {
            super(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }

        @Override
        public Enumeration<URL> findResources(String name) throws IOException {
            return name.startsWith("META-INF/services/io.kay") ? Collections.emptyEnumeration()
                    : super.findResources(name);
        }
    }

    @Test
    void aClusterStartsWithoutAnyServiceFileOfKay(@TempDir Path directory) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        try (WithoutServices loader = new WithoutServices(classPath)) {
            thread.setContextClassLoader(loader);
            Callable<?> application = (Callable<?>) loader.loadClass(Application.class.getName())
                    .getConstructor(Path.class, int.class)
                    .newInstance(directory, FreePorts.two());

            assertThat(application.call()).isEqualTo(List.of("a"));
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
