package com.example.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import com.example.listeners.Till.Sold;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.events.KayListener;
import io.kay.fixtures.Slow;

/** A {@code FilteredClassLoader} would hide classes only from conditions, and not from kay's own code. */
@Slow
class WithoutDatabaseTests {

    public static class Application implements Function<Path, List<Integer>> {

        private final List<Integer> versions = new CopyOnWriteArrayList<>();

        @KayListener("versions")
        void on(Sold sold) {
            versions.add(sold.version());
        }

        @Override
        public List<Integer> apply(Path directory) {
            Shop.in(directory).withBean(Application.class, () -> this).run(context -> {
                new Shop(context).sell("a", 3);
                await().atMost(Duration.ofMinutes(1)).until(() -> versions.size() == 3);
            });
            return versions;
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void aListenerNeedsNoLibraryForDatabases(@TempDir Path directory) throws Exception {
        List<URL> kept = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!new File(entry).getName()
                    .matches(
                            "(spring-(jdbc|tx|orm|data|kafka)|jakarta.(transaction|persistence)|hibernate|Hikari|h2).*\\.jar")) {
                kept.add(Path.of(entry).toUri().toURL());
            }
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (var classes = new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> classes.loadClass("org.springframework.transaction.TransactionManager"))
                    .isInstanceOf(ClassNotFoundException.class);
            Thread.currentThread().setContextClassLoader(classes);
            var application = (Function<Path, List<Integer>>) classes.loadClass(Application.class.getName())
                    .getConstructor()
                    .newInstance();
            assertThat(application.apply(directory)).containsExactly(1, 2, 3);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
