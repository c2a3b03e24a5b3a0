package io.kay.imports.read;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.form.ValueType;

/** The birth, or a record or an ordinary class inside it. */
final class RecordShape extends Shape {

    /** Objects that leave out other members each need a binding; a file has few such forms, as a rule. */
    private static final int KEPT_BINDINGS = 64;
    private static final int KEPT_NAME_CHARS = 10_000;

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
    /** The name of the component that is a {@code @GeneratedKey}. */
    @Nullable String generatedKey;
    /** Whether it is a class with a constructor without parameters, whose fields therefore need no columns. */
    final boolean hasInitialValues;

    /** Makes its value from those of the components. */
    private final Function<@Nullable Object[], Object> creator;
    private final Map<List<String>, Binding> bindings = new HashMap<>();
    private @Nullable Binding last;

    RecordShape(ValueType.Composite composite, String prefix, boolean hidden, boolean secret, Columns columns) {
        super(secret);
        this.type = composite.type();
        this.prefix = prefix;
        this.hidden = hidden;
        this.columns = columns;
        this.hasInitialValues = !type.isRecord()
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0);
        if (type.isRecord()) {
            Constructor<?> canonical = constructorOf(type,
                    composite.components().stream().map(part -> part.field().getType()).toArray(Class<?>[]::new));
            this.creator = values -> construct(canonical, values);
        } else {
            Constructor<?> blank = hasInitialValues ? constructorOf(type) : null;
            this.creator = values -> fill(composite, blank, values);
        }
    }

    /** A row that has other components than the record that it is about. */
    RecordShape(RecordShape about, Function<@Nullable Object[], Object> creator) {
        super(about.secret);
        this.type = about.type;
        this.prefix = about.prefix;
        this.hidden = about.hidden;
        this.columns = about.columns;
        this.hasInitialValues = false;
        this.creator = creator;
    }

    private static Constructor<?> constructorOf(Class<?> type, Class<?>... parameters) {
        Constructor<?> constructor;
        try {
            constructor = type.getDeclaredConstructor(parameters);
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
        for (int i = 0; i < values.length; i++) {
            values[i] = orNull(values[i]);
        }
        return creator.apply(values);
    }

    private Object fill(ValueType.Composite composite, @Nullable Constructor<?> blank, @Nullable Object[] values) {
        Object initial = blank == null ? null : construct(blank, new Object[0]);
        List<@Nullable Object> fields = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            fields.add(initial != null && values[i] == Absent.UNSET
                    ? composite.get(initial, composite.components().get(i))
                    : values[i]);
        }
        return composite.create(fields);
    }

    private Object construct(Constructor<?> constructor, @Nullable Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw refused("the constructor of " + type.getSimpleName(), e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " cannot be called", e);
        }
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
