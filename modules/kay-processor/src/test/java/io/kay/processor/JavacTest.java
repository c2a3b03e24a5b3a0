package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks run behind the proxy of IntelliJ IDEA. Where javac is out of reach, the generated code says so. */
class JavacTest {

    private static final Map<String, String> CAR = Map.of("p/Car.java", """
            package p; import io.kay.*; import io.kay.annotation.Receive;
            @io.kay.annotation.ActorType abstract class Car implements Actor<Car> {
                abstract int speed();
                abstract void speed(int value);
                @Receive void go(Go go, World world) { world.offload(() -> speed()); }
                record Go() implements Message<Car> {}
            }
            """);

    /** A stand-in for the class that the IDE offers to processors. */
    private static final Map<String, String> WRAPPERS = Map.of("org/jetbrains/jps/javac/APIWrappers.java", """
            package org.jetbrains.jps.javac;
            public class APIWrappers {
                public static Object real;
                public static <T> T unwrap(Class<? extends T> type, T wrapper) { return type.cast(real); }
            }
            """);

    @TempDir private Path temp;

    /** Shows our processor a proxy of javac's environment, whose class comes from some loader. */
    @SupportedAnnotationTypes("*")
    private static class Wrapping extends AbstractProcessor {

        private final KayProcessor ours = new KayProcessor();
        private final ClassLoader loader;

        Wrapping(ClassLoader loader) {
            this.loader = loader;
        }

        @Override
        public SourceVersion getSupportedSourceVersion() {
            return SourceVersion.latestSupported();
        }

        @Override
        public synchronized void init(ProcessingEnvironment environment) {
            super.init(environment);
            ours.init((ProcessingEnvironment) Proxy.newProxyInstance(loader,
                    new Class<?>[] {ProcessingEnvironment.class}, (_, method, arguments) -> {
                        try {
                            return method.invoke(environment, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }));
        }

        @Override
        public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
            return ours.process(annotations, round);
        }
    }

    @SupportedAnnotationTypes("*")
    private static final class AsTheIde extends Wrapping {

        private final ClassLoader ofIde;

        AsTheIde(ClassLoader ofIde) {
            super(ofIde);
            this.ofIde = ofIde;
        }

        @Override
        public synchronized void init(ProcessingEnvironment environment) {
            try {
                ofIde.loadClass("org.jetbrains.jps.javac.APIWrappers").getField("real").set(null, environment);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
            super.init(environment);
        }
    }

    @Test
    void behindTheProxyOfTheIdeBodiesAreChecked() throws IOException {
        ClassLoader ofIde = Compiler.loader(new Compiler(temp).withoutProcessor().compile(WRAPPERS));

        Compiler.Outcome outcome = new Compiler(temp).withoutProcessor().alongside(new AsTheIde(ofIde)).compile(CAR);

        assertThat(outcome.errors()).isNotEmpty().isEqualTo(new Compiler(temp).compile(CAR).errors());
        assertThat(outcome.generated("p.Car__ActorType")).doesNotContain("UncheckedCode");
    }

    @Test
    void behindAnyOtherProxyTheCodeIsMarkedAsUnchecked() throws IOException {
        Compiler.Outcome outcome = new Compiler(temp).withoutProcessor()
                .alongside(new Wrapping(JavacTest.class.getClassLoader()))
                .compile(CAR);

        assertThat(outcome.all()).isEmpty();
        assertThat(outcome.generated("p.Car__ActorType")).contains("@UncheckedCode");
        assertThat(outcome.generated("p.Car__Codecs")).as("without trees, no accessor is known to be the compiler's")
                .contains("runsUserCode");
    }

    /** Gradle would wrap the environment, and offers no way past its wrapper. */
    @Test
    void gradleIsNotToldThatTheProcessorIsIncremental() {
        assertThat(KayProcessor.class.getResource("/META-INF/services/javax.annotation.processing.Processor"))
                .isNotNull();
        assertThat(KayProcessor.class.getResource("/META-INF/gradle/incremental.annotation.processors")).isNull();
    }
}
