package io.kay.imports.read;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/** A record: the birth, or one inside it. */
final class RecordShape extends Shape {

    /** Objects that leave out other members each need a binding; a file has few such forms, as a rule. */
    private static final int KEPT_BINDINGS = 64;
    private static final int KEPT_NAME_CHARS = 10_000;
    private static final int MESSAGE_CHARS = 200;

    /** A component, with its name also in the {@linkplain Names#plain plain} form. */
    record Component(String name, String plain, Shape shape) {}

    final Class<?> type;
    /** What stands before the names of its components in a column: nothing, or {@code position.}. */
    final String prefix;
    /** Whether all of it is hidden, with the names that a file has for its components. */
    final boolean hidden;
    final Columns columns;
    /** Filled after the constructor, as a record may contain itself. */
    final List<Component> components = new ArrayList<>();
    /** The components that have their values from a form, so that no column may name them. */
    @Nullable RecordShape given;

    /** Makes its value from those of the components. */
    private final Function<@Nullable Object[], Object> creator;
    private final Map<List<String>, Binding> bindings = new HashMap<>();
    private @Nullable Binding last;

    RecordShape(Class<?> type, String prefix, boolean hidden, boolean secret, Columns columns) {
        super(secret);
        this.type = type;
        this.prefix = prefix;
        this.hidden = hidden;
        this.columns = columns;
        Constructor<?> constructor = constructorOf(type);
        this.creator = values -> construct(constructor, values);
    }

    /** A row that has other components than the record that it is about. */
    RecordShape(RecordShape about, Function<@Nullable Object[], Object> creator) {
        super(about.secret);
        this.type = about.type;
        this.prefix = about.prefix;
        this.hidden = about.hidden;
        this.columns = about.columns;
        this.creator = creator;
    }

    private static Constructor<?> constructorOf(Class<?> type) {
        Constructor<?> constructor;
        try {
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
        if (!constructor.trySetAccessible()) {
            throw new IllegalArgumentException(type.getName() + " cannot be made by an import; open its package to the"
                    + " module io.kay.imports");
        }
        return constructor;
    }

    /** The record that a shape is or wraps; null if there is none. */
    static @Nullable RecordShape inside(Shape shape) {
        return shape instanceof Wrapper wrapper ? inside(wrapper.inner)
                : shape instanceof RecordShape record ? record : null;
    }

    /** Whether this component of a record is also around it. It gets no columns, so JSON's limit bounds its depth. */
    boolean encloses(RecordShape record) {
        return prefix.length() <= record.prefix.length();
    }

    Object create(@Nullable Object[] values) {
        return creator.apply(values);
    }

    private Object construct(Constructor<?> constructor, @Nullable Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw refused(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " cannot be called", e);
        }
    }

    private BadValue refused(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError error) { // no fault of the row
            throw error;
        }
        String message = secret ? null : io.kay.guard.Text.message(thrown);
        return new BadValue("the constructor of " + type.getSimpleName() + " threw " + thrown.getClass().getSimpleName()
                + (secret ? ", whose message may hold a hidden value"
                        : message == null ? "" : ": " + Shown.text(message, MESSAGE_CHARS)),
                "correct the values");
    }

    Binding bindingOf(List<String> names) {
        if (last != null && last.names.equals(names)) {
            return last;
        }
        Binding binding = bindings.get(names);
        if (binding == null) {
            binding = new Binding(this, names);
            if (bindings.size() < KEPT_BINDINGS && names.size() < KEPT_NAME_CHARS
                    && names.stream().mapToInt(String::length).sum() < KEPT_NAME_CHARS) {
                bindings.put(names, binding);
            }
        }
        last = binding;
        return binding;
    }

    @Override
    Object readCell(String cell) {
        return readJson(parsed(cell, "a JSON object, or give each component a column"));
    }

    @Override
    Object readJson(Json json) {
        if (!(json instanceof Json.Members(List<String> names, List<Json> values))) {
            throw unexpected(json, "an object with the components of " + type.getSimpleName());
        }
        List<BadValue> failures = new ArrayList<>();
        Object record = bindingOf(names).read(values, failures);
        if (record == null) {
            throw failures.getFirst();
        }
        return record;
    }
}
