package io.kay.internal.row.form;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Optional;

import io.kay.value.KeepsOrder;

/** A converter of the JDK's classes or of the user, for code that is not generated. Any thread. */
public final class Form {

    private static final ClassValue<Optional<Form>> OF_JDK = new ClassValue<>() {
        @Override
        protected Optional<Form> computeValue(Class<?> type) {
            return !type.getName().startsWith("java.") ? Optional.empty()
                    : named((type.getPackageName().equals("java.sql") ? "Sql" : "") + type.getSimpleName())
                            .filter(form -> form.type() == type);
        }
    };

    private final Class<?> converter;
    private final Method toStored;
    private final Method fromStored;
    private final boolean shownAsItself;

    Form(Class<?> converter) {
        this.converter = converter;
        this.toStored = method(converter, "toStored");
        this.fromStored = method(converter, "fromStored");
        this.shownAsItself =
                isOfJdk() && TemporalAccessor.class.isAssignableFrom(type()) && storedClass() != String.class;
    }

    private static Method method(Class<?> converter, String name) {
        return Arrays.stream(converter.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        converter.getName() + " is named in @ConvertedBy, but has no method " + name + "; add it"));
    }

    /** The form of a class of the JDK; empty if it needs none or has none. */
    public static Optional<Form> ofJdk(Class<?> type) {
        return OF_JDK.get(type);
    }

    /** The form of a value of the JDK. Its class may be a subclass, as that of each {@code ZoneId} is. */
    public static Optional<Form> ofJdkValue(Object value) {
        return Reflection.lineage(value.getClass()).flatMap(type -> ofJdk(type).stream()).findFirst();
    }

    /** The form of the JDK that layouts and schemas call so; empty for a converter of the user. */
    public static Optional<Form> named(String name) {
        try {
            return Optional.of(new Form(Class.forName(JdkForms.class.getName() + "$Of" + name)));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    /** What layouts and schemas call it: {@code LocalDateTime}, or {@code $Money} for a class with a user's converter. */
    public String name() {
        return isOfJdk() ? converter.getSimpleName().substring("Of".length()) : "$" + type().getSimpleName();
    }

    public boolean isOfJdk() {
        return converter.getEnclosingClass() == JdkForms.class;
    }

    /** The class with the two functions. */
    public Class<?> converter() {
        return converter;
    }

    /** The class that users declare. */
    public Class<?> type() {
        return fromStored.getReturnType();
    }

    public Class<?> storedClass() {
        return toStored.getReturnType();
    }

    boolean converts(Class<?> raw, Type generic) {
        return type() == raw
                && (raw.getTypeParameters().length == 0 || fromStored.getGenericReturnType().equals(generic));
    }

    AnnotatedType storedType() {
        return toStored.getAnnotatedReturnType();
    }

    public boolean keepsOrder() {
        return converter.isAnnotationPresent(KeepsOrder.class);
    }

    /**
     * Whether people see the value itself. That holds for the points in time of {@code java.time}, whose stored values
     * would mislead. Of any other class they see the stored value, which needs no code of the user.
     */
    public boolean isShownAsItself() {
        return shownAsItself;
    }

    public Object toStored(Object value) {
        return Reflection.call(() -> Reflection.opened(toStored).invoke(null, value));
    }

    public Object fromStored(Object stored) {
        return Reflection.call(() -> Reflection.opened(fromStored).invoke(null, stored));
    }
}
