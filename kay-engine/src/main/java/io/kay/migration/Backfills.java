package io.kay.migration;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Question;
import io.kay.upgrade.Backfill;

/**
 * Finds the {@link Backfill}s of an actor type, a message or an answer. It uses reflection, but only for a field that
 * the stored state lacks, so other starts pay nothing. One thread.
 */
public final class Backfills {

    /** In a path, leads from a list, array, map or {@code Optional} to what it holds. */
    static final String ELEMENT = "[]";

    private final Class<?> owner;
    private final boolean ofAnswer;
    /** The type arguments that were passed on the way. */
    private final Map<Type, Type> arguments = new HashMap<>();

    private Backfills(Class<?> owner, boolean ofAnswer) {
        this.owner = owner;
        this.ofAnswer = ofAnswer;
    }

    /** Those of an actor type or a message class. */
    public static Backfills of(Class<?> type) {
        return new Backfills(type, false);
    }

    /** Those of the answers to a question. */
    public static Backfills ofAnswer(Class<?> question) {
        return new Backfills(question, true);
    }

    /** The text of the annotation at a path such as {@code lines.[].price}, null if there is none. */
    @Nullable
    String at(String path) {
        Type type = owner;
        if (ofAnswer) {
            var _ = hierarchy(owner);
            type = resolved(Question.class.getTypeParameters()[1]);
        }
        Backfill found = null;
        for (String name : path.split("\\.", -1)) {
            found = null;
            if (name.equals(ELEMENT)) {
                type = element(type);
                continue;
            }
            List<Class<?>> classes = hierarchy(type);
            type = Object.class;
            for (Class<?> declaring : classes.reversed()) { // a subclass has the last word
                for (Method getter : declaring.getDeclaredMethods()) {
                    if (getter.getName().equals(name) && getter.getParameterCount() == 0 && !getter.isBridge()) {
                        type = resolved(getter.getGenericReturnType());
                        found = annotation(getter, annotation(component(declaring, name), found));
                    }
                }
            }
        }
        return found == null ? null : found.value();
    }

    private static @Nullable Backfill annotation(@Nullable AnnotatedElement element, @Nullable Backfill otherwise) {
        Backfill own = element == null ? null : element.getAnnotation(Backfill.class);
        return own == null ? otherwise : own;
    }

    /** An accessor that is written out does not inherit the annotations of its component. */
    private static @Nullable RecordComponent component(Class<?> type, String name) {
        for (RecordComponent component : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
            if (component.getName().equals(name)) {
                return component;
            }
        }
        return null;
    }

    private Type element(Type holder) {
        return switch (holder) {
            case ParameterizedType generic ->
                resolved(generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1]);
            case GenericArrayType array -> resolved(array.getGenericComponentType());
            case Class<?> array when array.isArray() -> array.getComponentType();
            default -> Object.class;
        };
    }

    private Type resolved(Type type) {
        return type instanceof TypeVariable<?> ? arguments.getOrDefault(type, Object.class) : type;
    }

    /** A class and all its supertypes. Notes their type arguments. */
    private List<Class<?>> hierarchy(@Nullable Type type) {
        List<Class<?>> classes = new ArrayList<>();
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                arguments.put(raw.getTypeParameters()[i], resolved(generic.getActualTypeArguments()[i]));
            }
            classes.addAll(hierarchy(raw));
        } else if (type instanceof Class<?> plain) {
            classes.add(plain);
            classes.addAll(hierarchy(plain.getGenericSuperclass()));
            for (Type implemented : plain.getGenericInterfaces()) {
                classes.addAll(hierarchy(implemented));
            }
        }
        return classes;
    }
}
