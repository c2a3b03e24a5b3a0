package io.kay.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.fixtures.Slow;

/** Reactor is an optional dependency: here is a class path without it. */
@Slow
class WithoutReactorTest {

    private final URLClassLoader classes = new URLClassLoader(
            Pattern.compile(File.pathSeparator)
                    .splitAsStream(System.getProperty("java.class.path"))
                    .map(Path::of)
                    .filter(element -> !element.getFileName().toString().startsWith("reactor-"))
                    .filter(element -> !element.getFileName().toString().startsWith("reactive-streams"))
                    .map(WithoutReactorTest::url)
                    .toArray(URL[]::new),
            ClassLoader.getPlatformClassLoader());

    private static URL url(Path element) {
        try {
            return element.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(element.toString(), e);
        }
    }

    @AfterEach
    void close() throws Exception {
        classes.close();
    }

    @Test
    void anActorSystemRuns() throws Exception {
        assertThatThrownBy(() -> classes.loadClass("reactor.core.publisher.Mono"))
                .isInstanceOf(ClassNotFoundException.class);

        Object run = classes.loadClass(PlainRun.class.getName()).getConstructor().newInstance();

        assertThat(((Callable<?>) run).call()).isEqualTo(60);
        assertThat(run.getClass().getClassLoader()).isSameAs(classes);
    }

    @Test
    void everyOtherClassOfTheEngineLoads() throws Exception {
        for (JavaClass type : new ClassFileImporter()
                .importUrl(Actor.class.getProtectionDomain().getCodeSource().getLocation())) {
            if (!type.getPackageName().equals("io.kay.reactive")) {
                Class<?> loaded = Class.forName(type.getName(), false, classes);
                assertThat(loaded.getDeclaredMethods()).isNotNull();
                assertThat(loaded.getDeclaredFields()).isNotNull();
            }
        }
    }
}
