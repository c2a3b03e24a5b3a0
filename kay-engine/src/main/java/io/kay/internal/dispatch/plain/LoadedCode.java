package io.kay.internal.dispatch.plain;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads the code of loaded classes, with all that agents have woven into it. The JVM shows that only to a transformer. So
 * this borrows the {@link Instrumentation} of an agent, adds the last transformer to it, and has the class transformed
 * again. What that transformer gets is what runs from then on.
 *
 * <p>Generated code keeps the results of a scan in constants, so a class that was read must stay as it is. Any thread.
 * This class cannot be used without the module {@code java.instrument}, which each JVM with such an agent has.
 */
final class LoadedCode {

    private static final Map<Instrumentation, LoadedCode> OF_AGENTS = new ConcurrentHashMap<>();

    private final Instrumentation instrumentation;
    private final Guard guard = new Guard();
    private final ClassValue<Optional<byte[]>> bytes = new ClassValue<>() {
        @Override
        protected Optional<byte[]> computeValue(Class<?> type) {
            return read(type);
        }
    };

    private LoadedCode(Instrumentation instrumentation) {
        this.instrumentation = instrumentation;
        instrumentation.addTransformer(guard, true);
    }

    /**
     * Asks a class for its {@code getInstrumentation()}, as the agents of OpenTelemetry, Mockito, Byte Buddy, Spring and
     * AspectJ have one. Returns null if what it gives cannot retransform.
     */
    static @Nullable LoadedCode shownBy(Class<?> holder) throws ReflectiveOperationException {
        return holder.getMethod("getInstrumentation").invoke(null) instanceof Instrumentation offered
                && offered.isRetransformClassesSupported() ? OF_AGENTS.computeIfAbsent(offered, LoadedCode::new) : null;
    }

    /** Empty if the JVM does not transform the class again. */
    Optional<ClassModel> of(Class<?> type) {
        return bytes.get(type).map(ClassFile.of()::parse);
    }

    private Optional<byte[]> read(Class<?> type) {
        Reader reader = new Reader(type);
        guard.kept.add(type);
        instrumentation.addTransformer(reader, true);
        try {
            instrumentation.retransformClasses(type);
            return Optional.ofNullable(reader.seen);
        } catch (UnmodifiableClassException | RuntimeException | LinkageError | InternalError _) {
            guard.kept.remove(type);
            return Optional.empty();
        } finally {
            instrumentation.removeTransformer(reader);
        }
    }

    /** Keeps the bytes of one class. The JVM calls a transformer on the thread that has asked for the transformation. */
    private static final class Reader implements ClassFileTransformer {

        private final Thread asker = Thread.currentThread();
        private final Class<?> type;
        private byte @Nullable [] seen;

        Reader(Class<?> type) {
            this.type = type;
        }

        @Override
        public byte @Nullable [] transform(@Nullable ClassLoader loader, String name, @Nullable Class<?> known,
                ProtectionDomain domain, byte[] code) {
            if (known == type && Thread.currentThread().equals(asker)) {
                seen = code.clone();
            }
            return null;
        }
    }

    /**
     * Fails the attempt of an agent to change a class that was read. It cannot judge the change, as transformers that
     * were added later come after it. Mockito may go on, since its code does nothing for an object that is no mock.
     */
    private static final class Guard implements ClassFileTransformer {

        private final Set<Class<?>> kept = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

        @Override
        public byte @Nullable [] transform(@Nullable ClassLoader loader, String name, @Nullable Class<?> known,
                ProtectionDomain domain, byte[] code) {
            if (known == null || !kept.contains(known) || isAllowed()) {
                return null;
            }
            LoggerFactory.getLogger(LoadedCode.class)
                    .error("An agent may not change {} any more: handlers get only the fields that its present code"
                            + " uses, so new code would see wrong values. Let the agent change it before kay starts",
                            known.getName());
            return new byte[1]; // the JVM ignores what a transformer throws, but refuses what is no class file
        }

        /** The JVM's flight recorder and async-profiler transform from native code, and add nothing that uses a field. */
        private static boolean isAllowed() {
            List<String> callers = StackWalker.getInstance()
                    .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName()).toList());
            return callers.stream().noneMatch(caller -> caller.matches("sun\\.instrument\\..*\\.re\\w+Classes"))
                    || callers.contains(LoadedCode.class.getName() + ".read")
                    || callers.stream().anyMatch(caller -> caller.startsWith("org.mockito.internal.creation."));
        }
    }
}
