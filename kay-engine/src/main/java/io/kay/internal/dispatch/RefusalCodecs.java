package io.kay.internal.dispatch;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.dispatch.StaleDefinitionException;
import io.kay.failure.Refusal;
import io.kay.internal.message.MessageCodec;

/**
 * Finds the generated codecs of {@link Refusal} records by their names: no definition lists them, as any code that a
 * handler calls may throw one. That takes reflection, so handlers and generated code do not reach it. Any thread.
 */
public final class RefusalCodecs {

    /** The processor writes a file here for each former name of a refusal. It contains the present name. */
    private static final String RENAMED = "META-INF/kay/refusals/";

    /** The refusals of kay that request ids have kept under another name. */
    private static final Map<String, String> SUCCESSORS = Map.of("io.kay.unique.Taken", "io.kay.transaction.Taken");

    private static final ClassValue<MessageCodec<?>> CODECS = new ClassValue<>() {
        @Override
        protected MessageCodec<?> computeValue(Class<?> type) {
            return generated(type);
        }
    };

    private RefusalCodecs() {}

    /**
     * The codec of a refusal.
     *
     * @throws IllegalArgumentException if the class is none, or has no codec that kay can reach
     * @throws StaleDefinitionException if the codec was generated for other versions of the loaded classes
     */
    @SuppressWarnings("unchecked") // callers pass it only objects of that class
    public static MessageCodec<Object> of(Class<?> type) {
        return (MessageCodec<Object>) CODECS.get(type);
    }

    /** The refusal that has or had a binary name; null if this build has none. Initializes no class. */
    public static @Nullable Class<?> named(String name, ClassLoader loader) {
        Class<?> type = refusal(SUCCESSORS.getOrDefault(name, name), loader);
        if (type != null) {
            return type;
        }
        try (InputStream renamed = loader.getResourceAsStream(RENAMED + name)) {
            return renamed == null ? null : refusal(new String(renamed.readAllBytes(), StandardCharsets.UTF_8), loader);
        } catch (IOException _) {
            return null;
        }
    }

    private static @Nullable Class<?> refusal(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            return type.isAnnotationPresent(Refusal.class) ? type : null;
        } catch (ClassNotFoundException | LinkageError _) {
            return null;
        }
    }

    private static MessageCodec<?> generated(Class<?> type) {
        if (!type.isAnnotationPresent(Refusal.class)) {
            throw new IllegalArgumentException(
                    type.getName() + " is not a reason for a refusal; annotate the record with @Refusal");
        }
        try {
            Class<?> codec = Class.forName(nameOfCodec(type), false, type.getClassLoader());
            DefinitionCheck.requireRecorded(type, codec);
            Field instance = codec.getField("INSTANCE");
            if (!instance.trySetAccessible()) {
                throw new IllegalArgumentException("Module " + type.getModule().getName() + " hides the codec of "
                        + type.getName() + " from kay; add to its module-info.java: opens " + type.getPackageName()
                        + " to " + RefusalCodecs.class.getModule().getName() + ";");
            }
            return (MessageCodec<?>) instance.get(null);
        } catch (NoClassDefFoundError e) {
            throw StaleDefinitionException.lacks(type, e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " has no codec; declare it outside of any method, and"
                    + " add kay-processor to the build of its module", e);
        }
    }

    /** As the processor names it: {@code p.Full__Codec}, or {@code p.Car__Codecs$Full__Codec} inside a class. */
    private static String nameOfCodec(Class<?> type) {
        Class<?> outermost = type.getNestHost();
        String outer = outermost.getName().replace('$', '_');
        return outermost == type ? outer + "__Codec"
                : outer + "__Codecs$" + type.getName().substring(outer.length() + 1).replace('$', '_') + "__Codec";
    }
}
