package io.kay.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Runs seeds of {@link AlarmRun}. A seed always takes the same steps. */
@Slow
class AlarmRunsTest {
    private static final Seeds SEEDS = Seeds.of(AlarmRunsTest.class, 30, 30);

    @TempDir private Path directory;

    @Test
    void eachAlarmFiresOnceWhenItIsDue() {
        SEEDS.forEach(seed -> AlarmRun.run(seed, directory));
    }

    /** Without these calls, the index misses a moved row or a resumed instance, or a snapshot sees a later firing. */
    @ParameterizedTest
    @CsvSource({"io.kay.internal.memory.InstanceStore, include", "io.kay.internal.turn.run.PanicResolution, include",
            "io.kay.internal.turn.run.AlarmPass, touch"})
    void aPlantedFaultIsFound(String caller, String callee) throws Exception {
        Method run = new FaultyClasses(caller, callee).loadClass(AlarmRun.class.getName())
                .getDeclaredMethod("run", long.class, Path.class);
        run.setAccessible(true);
        for (long seed = 0;; seed++) {
            assertThat(seed).as("seeds tried").isLessThan(500);
            try {
                run.invoke(null, seed, directory);
            } catch (InvocationTargetException found) {
                // An invariant of the snapshot may notice the fault before the oracle does.
                assertThat(Stream.<Throwable>iterate(found, Objects::nonNull, Throwable::getCause))
                        .hasAtLeastOneElementOfType(AssertionError.class);
                AlarmRun.run(seed, directory);
                System.out.println(caller + " without " + callee + " is found by seed " + seed);
                return;
            }
        }
    }

    /** Loads kay a second time. One class no longer calls a method that takes a row or an id. */
    private static final class FaultyClasses extends ClassLoader {
        private final String caller;
        private final String callee;

        FaultyClasses(String caller, String callee) {
            super(AlarmRun.class.getClassLoader());
            this.caller = caller;
            this.callee = callee;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> known = name.startsWith("io.kay.") ? findLoadedClass(name) : super.loadClass(name, resolve);
            return known != null ? known : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = file.readAllBytes();
                if (name.equals(caller)) {
                    ClassFile format = ClassFile.of();
                    bytes = format.transformClass(format.parse(bytes),
                            ClassTransform.transformingMethodBodies(this::plant));
                }
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        private void plant(CodeBuilder code, CodeElement element) {
            if (element instanceof InvokeInstruction call && call.name().equalsString(callee)) {
                (call.type().equalsString("(J)V") ? code.pop2() : code.pop()).pop();
            } else {
                code.with(element);
            }
        }
    }
}
