package io.kay.spring.boot.transaction;

import java.io.DataInput;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.channels.Channel;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.ReflectionUtils;

/** Tells whether a second run of a transaction would start from what the first was given. The caller's thread only. */
@FunctionalInterface
interface Inputs {

    /** Those of a nested method or lambda, which the outer one makes anew in each run. */
    Inputs NESTED = () -> {};

    /** Is called before each repetition, and throws if that must not take place. */
    void requireRepeatable();

    /** Whether a conflict will probably end with a repetition, and not with an exception. */
    default boolean expectsRepetition() {
        return true;
    }

    /**
     * The classes that an argument consists of; null unless it is mere data. Data has no code but that of these
     * classes, and {@link #ofMethod} notices each change of it.
     */
    static @Nullable Set<Class<?>> classesOfData(@Nullable Object argument, Class<?> bean) {
        Walk walk = new Walk(bean);
        Set<Class<?>> classes = new HashSet<>();
        walk.met = classes;
        var _ = walk.hash(argument);
        return classes.stream().allMatch(walk::isData) ? classes : null;
    }

    /** The class of the application's lambda, which Spring may have wrapped in one of its own. */
    static Class<?> classOfCode(Object lambda) {
        return Walk.captured(lambda)
                .stream()
                .<Class<?>>map(Object::getClass)
                .filter(type -> !type.getName().startsWith("org.springframework."))
                .findFirst()
                .orElse(lambda.getClass());
    }

    /** The kind of a class whose objects are used up by reading or writing them; null for any other. */
    static @Nullable Class<?> usedUpAs(Class<?> type) {
        return Walk.SHAPES.get(type).usedUpAs;
    }

    /** Takes a hash of each argument, as a copy could not be given to the method in its place. */
    static Inputs ofMethod(String name, Method method, Class<?> bean, @Nullable Object[] arguments) {
        @Nullable
        Object[] given = arguments.clone();
        long[] before = Stream.of(given).mapToLong(argument -> new Walk(bean).hash(argument)).toArray();
        return () -> {
            for (int i = 0; i < given.length; i++) {
                Walk walk = new Walk(bean);
                boolean changed = walk.hash(given[i]) != before[i];
                String parameter = "its parameter " + method.getParameters()[i].getName();
                if (walk.usedUp != null) {
                    throw usedUp(name, walk.usedUp, "in " + parameter);
                } else if (changed) {
                    throw refusal(name, "its first run has changed " + parameter + ". Change a copy, and return it");
                }
            }
        };
    }

    /** A lambda may share any object with other threads. So only what it fills or empties counts. */
    static Inputs ofLambda(Object code) {
        List<Object> captured = Walk.captured(code);
        int[] before = captured.stream().mapToInt(Inputs::size).toArray();
        return () -> {
            for (int i = 0; i < before.length; i++) {
                Class<?> type = captured.get(i).getClass();
                Class<?> kind = usedUpAs(type);
                if (kind != null) {
                    throw usedUp("A transaction", kind, "that its lambda uses");
                } else if (size(captured.get(i)) != before[i]) {
                    throw refusal("A transaction", "its first run has changed the " + type.getSimpleName() + " that its"
                            + " lambda uses. Make that or a copy of it within the lambda, and return it");
                }
            }
        };
    }

    /** Only the size counts, as a run that overwrites an element or an entry does so again. */
    private static int size(Object value) {
        if (!value.getClass().getName().startsWith("java.")) {
            return 0;
        }
        return switch (value) {
            case Collection<?> all -> all.size();
            case Map<?, ?> map -> map.size();
            case StringBuilder text -> text.length();
            default -> 0;
        };
    }

    private static RuntimeException usedUp(String name, Class<?> kind, String where) {
        return refusal(name, "its first run may have used the " + kind.getSimpleName() + " " + where
                + ". Read it before the transaction, or write it afterwards");
    }

    private static RuntimeException refusal(String name, String reason) {
        return new IllegalStateException(
                name + " is rolled back after a conflict, and cannot be repeated, as " + reason);
    }

    /** Hashes one argument with all that it contains. */
    final class Walk {

        private static final int MAX_DEPTH = 32;
        private static final List<Class<?>> USED_UP = List.of(InputStream.class, Reader.class, OutputStream.class,
                Writer.class, Channel.class, DataInput.class, Iterator.class, Enumeration.class, Spliterator.class,
                BaseStream.class);

        /** Proxies, references to actors and lazy collections, which would call or load something if they were read. */
        private static final Pattern STAND_IN = Pattern.compile("\\$\\$|__|\\$\\w*Proxy|^org\\.hibernate\\.");

        private static final Pattern JDK_DATA =
                Pattern.compile("java\\.((lang|util|math)\\.[\\w$]+|time\\..*|net\\.URI)");

        private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
            @Override
            protected Shape computeValue(Class<?> type) {
                List<Field> fields = new ArrayList<>();
                ReflectionUtils.doWithFields(type, fields::add, field -> !field.getName().startsWith("$$")
                        && !field.getName().startsWith("this$")
                        && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && field.trySetAccessible());
                return new Shape(USED_UP.stream().filter(kind -> kind.isAssignableFrom(type)).findFirst().orElse(null),
                        type == URL.class || Model.class.isAssignableFrom(type)
                                || STAND_IN.matcher(type.getName()).find()
                                || AnnotatedElementUtils.hasAnnotation(type, Component.class),
                        String.join(".", Stream.of(type.getPackageName().split("\\.", -1)).limit(2).toList()),
                        List.copyOf(fields));
            }
        };

        /**
         * What a walk needs to know of a class.
         *
         * @param opaque whether its state is no input, as that of a bean or a view's model. The hash of a URL would ask the DNS
         * @param vendor the first two parts of its package
         */
        private record Shape(@Nullable Class<?> usedUpAs, boolean opaque, String vendor, List<Field> fields) {}

        private final String application;
        private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>(2));
        private final IdentityHashMap<Object, Long> known = new IdentityHashMap<>(2);
        private @Nullable Class<?> usedUp;
        /** Null unless somebody wants to know the classes. */
        private @Nullable Set<Class<?>> met;

        private Walk(Class<?> bean) {
            this.application = SHAPES.get(bean).vendor;
        }

        private static boolean isLambda(Object value) {
            return value.getClass().isHidden() || value.getClass().isAnonymousClass();
        }

        /** What a lambda has captured, also by way of other lambdas. */
        private static List<Object> captured(Object code) {
            List<Object> all = new ArrayList<>(List.of(code));
            for (int i = 0; i < all.size() && i < MAX_DEPTH; i++) {
                Object next = all.get(i);
                for (Field field : isLambda(next) ? SHAPES.get(next.getClass()).fields : List.<Field>of()) {
                    Optional.ofNullable(ReflectionUtils.getField(field, next)).ifPresent(all::add);
                }
            }
            return all;
        }

        private boolean isData(Class<?> type) {
            Shape shape = SHAPES.get(type);
            if (shape.opaque || shape.usedUpAs != null || type.isHidden()) {
                return false;
            }
            return type.isArray() || type.isRecord() || Enum.class.isAssignableFrom(type)
                    || Principal.class.isAssignableFrom(type) || JDK_DATA.matcher(type.getName()).matches()
                    || (shape.vendor.equals(application)
                            && (type.getEnclosingClass() == null || Modifier.isStatic(type.getModifiers())));
        }

        private long hash(@Nullable Object value) {
            if (met != null && value != null) {
                met.add(value.getClass());
            }
            if (value == null || value instanceof String || value instanceof Enum) {
                return value == null ? -1 : value.hashCode();
            } else if (value instanceof Long number) {
                return number;
            }
            Shape shape = SHAPES.get(value.getClass());
            if (shape.usedUpAs != null) {
                usedUp = shape.usedUpAs;
            } else if (value.getClass().isHidden()) {
                captured(value).forEach(part -> usedUp = usedUp != null ? usedUp : usedUpAs(part.getClass()));
            } else if (!shape.opaque && path.size() < MAX_DEPTH && path.add(value)) {
                try {
                    return ofContent(value, shape);
                } catch (RuntimeException _) { // as when another thread changes a collection, which is then no input
                    return 0;
                } finally {
                    path.remove(value);
                }
            }
            return 0;
        }

        /** Of a library's object, only what its own hash covers counts, as its fields may hold caches. */
        private long ofContent(Object value, Shape shape) {
            return switch (value) {
                case Map<?, ?> map -> ofSet(map.entrySet());
                case Set<?> set -> ofSet(set);
                case Map.Entry<?, ?> entry -> ofList(Arrays.asList(entry.getKey(), entry.getValue()));
                case Collection<?> all -> ofList(all);
                case Object[] array -> ofList(Arrays.asList(array));
                case Optional<?> optional -> hash(optional.orElse(null));
                case AtomicReference<?> reference -> hash(reference.get());
                case CharSequence _,AtomicBoolean _ -> value.toString().hashCode();
                case Number number when !(value instanceof Comparable) -> Double.doubleToLongBits(number.doubleValue());
                default -> value instanceof Record || shape.vendor.equals(application) ? ofFields(value, shape)
                        : Arrays.deepHashCode(new Object[] {value}); // this also covers arrays of primitives
            };
        }

        /** An object that many others refer to is read once. */
        private long ofFields(Object value, Shape shape) {
            Long hash = known.get(value);
            if (hash == null) {
                hash = ofList(shape.fields.stream().map(field -> ReflectionUtils.getField(field, value)).toList());
                known.put(value, hash);
            }
            return hash;
        }

        private long ofSet(Set<?> elements) {
            return elements.stream().mapToLong(element -> then(1, hash(element))).sum();
        }

        private long ofList(Collection<?> elements) {
            long hash = 1;
            for (Object element : elements) {
                hash = then(hash, hash(element));
            }
            return hash;
        }

        private static long then(long hash, long value) {
            return Long.rotateLeft((hash * 31 + value) * 0x9E3779B97F4A7C15L, 29);
        }
    }
}
