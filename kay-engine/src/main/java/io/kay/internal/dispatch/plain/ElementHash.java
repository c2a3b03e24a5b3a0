package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;

/**
 * The hash by which a large set finds the elements of one class. Equal elements must share it for as long as the stored
 * table is used, but {@code hashCode} may differ in the next process, as it does for enums. So simple values, and records
 * of them with the compiler's {@code equals}, have a hash of kay's own, which is part of the stored format. Other classes
 * use {@code hashCode}, with a stamp that no other process has. Any thread.
 */
final class ElementHash {

    /** The hash of an element that can only be found by a search. */
    static final long NONE = 0;

    private static final Set<Class<?>> WHOLE = Set.of(Long.class, Integer.class, Short.class, Byte.class);
    private static final Set<Class<?>> SIMPLE = Set.of(String.class, Double.class, Float.class, Boolean.class,
            Character.class, UUID.class, Id.class, BigDecimal.class, BigInteger.class);
    private static final ClassValue<ElementHash> OF_CLASS = new ClassValue<>() {
        @Override
        protected ElementHash computeValue(Class<?> type) {
            return new ElementHash(type, Set.of());
        }
    };

    /** For how long equal elements share their hash, from best to worst. */
    private enum Lasts {
        ALWAYS, ONE_PROCESS, NEVER
    }

    private record Component(Field field, ElementHash hash) {

        @Nullable
        Object of(Object record) {
            try {
                return field.get(record);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(field + " was made accessible, but cannot be read", e);
            }
        }
    }

    private final Class<?> type;
    private final List<Component> components = new ArrayList<>();
    private final Lasts lasts;
    /** Whether the class leaves {@code equals}, and {@code hashCode}, to {@code Object}. */
    private final boolean lacksEquals;
    private final boolean lacksHashCode;
    private long stamp;

    private ElementHash(Class<?> type, Set<Class<?>> around) {
        this.type = type;
        this.stamp = ofText(type.getName());
        this.lacksEquals = inherits(type, "equals", Object.class);
        this.lacksHashCode = inherits(type, "hashCode");
        if (type.isPrimitive() || type.isEnum() || WHOLE.contains(type) || SIMPLE.contains(type)
                || type.getPackageName().equals("java.time")) {
            lasts = Lasts.ALWAYS;
        } else {
            lasts = type.isRecord() && !around.contains(type) ? examineRecord(around) : Lasts.ONE_PROCESS;
        }
        if (lasts != Lasts.ALWAYS) {
            stamp = UUID.randomUUID().getLeastSignificantBits();
        }
    }

    static ElementHash of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /** A class of the JDK without {@code equals} has one object for each value, as {@code Currency} does. */
    private static boolean inherits(Class<?> type, String method, Class<?>... parameters) {
        try {
            return type.isArray() || (type.getClassLoader() != null
                    && type.getMethod(method, parameters).getDeclaringClass() == Object.class);
        } catch (NoSuchMethodException | LinkageError _) { // an interface, or a method names a missing class
            return false;
        }
    }

    /** Whether a value of the class, or a component that it has, equals only itself and so none of its copies. */
    boolean comparesIdentity(Object value) {
        return lacksEquals || components.stream().anyMatch(component -> {
            Object part = component.field().trySetAccessible() ? component.of(value) : null;
            return part != null && component.hash().comparesIdentity(part);
        });
    }

    /** Whether both equality and hash are those of an object's identity. */
    boolean hashesIdentity() {
        return lacksEquals && lacksHashCode;
    }

    private Lasts examineRecord(Set<Class<?>> around) {
        ClassModel model;
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file == null) {
                return Lasts.ONE_PROCESS;
            }
            model = ClassFile.of().parse(file.readAllBytes());
        } catch (IOException _) {
            return Lasts.ONE_PROCESS;
        }
        if (!isImplicit(model, "equals")) {
            return isImplicit(model, "hashCode") ? Lasts.NEVER : Lasts.ONE_PROCESS;
        }
        // Another constructor may make other values of the same bytes.
        for (MethodModel method : model.methods()) {
            if (method.methodName().equalsString("<init>")) {
                method.findAttribute(Attributes.code())
                        .ifPresent(code -> stamp = mix(stamp + Arrays.hashCode(code.codeArray())));
            }
        }
        model.constantPool()
                .forEach(entry -> stamp =
                        entry instanceof Utf8Entry text ? mix(stamp + ofText(text.stringValue())) : stamp);
        Set<Class<?>> within = new HashSet<>(around);
        within.add(type);
        Lasts worst = Lasts.ALWAYS;
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                ElementHash part = new ElementHash(field.getType(), within);
                components.add(new Component(field, part));
                stamp = mix(stamp + part.stamp + ofText(field.getName()));
                worst = Collections
                        .max(List.of(worst, part.lasts, field.trySetAccessible() ? worst : Lasts.ONE_PROCESS));
            }
        }
        return worst;
    }

    private static boolean isImplicit(ClassModel model, String name) {
        return model.methods()
                .stream()
                .filter(method -> method.methodName().equalsString(name))
                .flatMap(method -> method.code().stream().flatMap(CodeModel::elementStream))
                .anyMatch(step -> step instanceof InvokeDynamicInstruction call
                        && call.bootstrapMethod().owner().displayName().equals("ObjectMethods"));
    }

    /** Differs between any two hash functions. */
    long stamp() {
        return stamp;
    }

    /** Whether it calls no {@code hashCode} of the user, which may be that of an object's identity. */
    boolean isOwn() {
        return lasts == Lasts.ALWAYS;
    }

    long hash(@Nullable Object element) {
        if (lasts == Lasts.NEVER || (element != null && !type.isInstance(element))) {
            return NONE;
        }
        return mix(isOwn() ? bits(element) : Objects.hashCode(element)) | (1L << (Integer.SIZE - 1)); // never NONE
    }

    private long bits(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> ofText(text);
            case Double number -> Double.doubleToLongBits(number);
            case Float number -> Float.floatToIntBits(number);
            case Number number when WHOLE.contains(number.getClass()) -> number.longValue();
            case Id<?> id -> id.bits();
            case UUID uuid -> mix(uuid.getMostSignificantBits()) + uuid.getLeastSignificantBits();
            case Enum<?> constant -> ofText(constant.name());
            case ZonedDateTime time -> time.getNano() + mix(time.toEpochSecond()); // the rules of a zone may change
            case Record _ -> ofComponents(value);
            default -> ofText(value.toString());
        };
    }

    private long ofComponents(Object value) {
        long bits = 0;
        for (Component component : components) {
            bits = mix(bits) + component.hash().bits(component.of(value));
        }
        return bits;
    }

    /** FNV-1a over the chars. */
    private static long ofText(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long bits) {
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
