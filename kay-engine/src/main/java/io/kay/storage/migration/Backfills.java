package io.kay.storage.migration;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.extension.KeyText;
import io.kay.guard.ActorClasses;
import io.kay.guard.UserCode;
import io.kay.plain.ClassScan;
import io.kay.upgrade.Backfill;

/**
 * Finds the {@link Backfill}s of an actor type, a message or an answer. It uses reflection, but only for a field that
 * the stored state lacks, and for the {@link StoredBackfills} of a cluster. One thread.
 */
public final class Backfills {

    /** In a path, leads from a list, array, map or {@code Optional} to what it holds. */
    static final String ELEMENT = "[]";

    private final Class<?> owner;
    /** Null unless the owner stands for a plain class, whose initializers count as backfills. */
    private final @Nullable ClassScan plain;
    private final boolean ofAnswer;
    /** The type arguments that were passed on the way. */
    private final Map<Type, Type> arguments = new HashMap<>();

    private Backfills(Class<?> owner, boolean ofAnswer) {
        this.owner = ActorClasses.withAccessors(owner);
        this.plain = this.owner == owner ? null : ClassScan.of(owner);
        this.ofAnswer = ofAnswer;
    }

    /** The backfills of an actor type or a message class. */
    public static Backfills of(Class<?> type) {
        return new Backfills(type, false);
    }

    /** The backfills of the answers to a question. */
    public static Backfills ofAnswer(Class<?> question) {
        return new Backfills(question, true);
    }

    /** The text of the annotation at a path such as {@code lines.[].price}, null if there is none. */
    @Nullable
    String at(String path) {
        Type type = root();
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
        return found == null ? initial(path) : found.value();
    }

    /** The value that an initializer gives a field or a component of it, as text; null if it starts as zero or empty. */
    private @Nullable String initial(String path) {
        String[] names = path.split("\\.", -1);
        Object value = plain == null ? null : plain.initial(names[0]);
        for (int i = 1; i < names.length && value != null; i++) {
            Object record = value;
            Method accessor = Objects.requireNonNull(component(record.getClass(), names[i])).getAccessor();
            accessor.setAccessible(true);
            value = UserCode.call(() -> accessor.invoke(record)).value();
        }
        return switch (value) {
            case null -> null;
            case Enum<?> constant -> constant.name();
            case KeyAddress<?> address -> KeyText.of(address.key());
            case Record _,byte[] _ -> null;
            case String text -> text.isEmpty() ? null : text;
            default -> Set.of("0", "0.0", "false").contains(value.toString()) && !(value instanceof Character) ? null
                    : value.toString();
        };
    }

    /** The paths of all that have the annotation or contain one, as users write them: {@code lines.price}. */
    SortedSet<String> paths() {
        SortedSet<String> paths = new TreeSet<>();
        var _ = collect(root(), "", new HashSet<>(), paths);
        return paths;
    }

    /** Returns whether it has found any. {@code enclosing} ends the descent into a record that contains itself. */
    private boolean collect(Type type, String prefix, Set<Class<?>> enclosing, Set<String> paths) {
        Class<?> raw =
                (type instanceof ParameterizedType generic ? generic.getRawType() : type) instanceof Class<?> plain
                        ? plain
                        : Object.class;
        if (!raw.isRecord() && !(raw == owner && prefix.isEmpty())) {
            Type element = element(type);
            return !element.equals(Object.class) && collect(element, prefix, enclosing, paths);
        }
        if (!enclosing.add(raw)) {
            return false;
        }
        boolean any = false;
        for (Class<?> declaring : hierarchy(type)) {
            for (Method getter : declaring.getDeclaredMethods()) {
                RecordComponent component = component(declaring, getter.getName());
                if (getter.getParameterCount() > 0 || (component == null && (raw.isRecord()
                        || !Modifier.isAbstract(getter.getModifiers())))) {
                    continue;
                }
                String path = prefix + getter.getName();
                if (collect(resolved(getter.getGenericReturnType()), path + ".", enclosing, paths)
                        || annotation(getter, annotation(component, null)) != null
                        || UserCode.call(() -> initial(path)).value() != null) {
                    paths.add(path);
                    any = true;
                }
            }
        }
        enclosing.remove(raw);
        return any;
    }

    private Type root() {
        if (!ofAnswer) {
            return owner;
        }
        var _ = hierarchy(owner);
        return resolved(Question.class.getTypeParameters()[1]);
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
