package io.kay.internal.dispatch.plain;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.kay.annotation.Formerly;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.ActorClasses;
import io.kay.migration.Migration;

/** A method of a plain actor class that has {@link Migration}. Immutable. */
public record MigrationMethod(Class<?> actor, Method method, int number, boolean online) {

    private static final ClassValue<List<MigrationMethod>> OF_CLASSES = new ClassValue<>() {
        @Override
        protected List<MigrationMethod> computeValue(Class<?> actor) {
            Map<Integer, MigrationMethod> found = new TreeMap<>();
            for (Class<?> type = actor; type != null && type != Object.class; type = type.getSuperclass()) {
                for (Method method : type.getDeclaredMethods()) {
                    Migration mark = method.getAnnotation(Migration.class);
                    if (mark != null && !method.isBridge()) {
                        found.putIfAbsent(mark.value(),
                                new MigrationMethod(actor, method, mark.value(), mark.online()));
                    }
                }
            }
            return List.copyOf(found.values());
        }
    };

    /** The migrations of an actor type, in their order; mostly none. */
    public static List<MigrationMethod> of(ActorTypeDefinition<?> type) {
        return type instanceof PlainDefinition ? OF_CLASSES.get(type.type()) : List.of();
    }

    public String name() {
        return method.getName();
    }

    /** Whether a stored name is its present or a former one. */
    public boolean wasCalled(String stored) {
        Formerly formerly = method.getAnnotation(Formerly.class);
        return name().equals(stored) || (formerly != null && List.of(formerly.value()).contains(stored));
    }

    /** The generated record whose components are the parameters, as a class file need not have their names. */
    public Class<?> parameters() {
        try {
            return Class.forName(ActorClasses.withAccessors(actor).getName() + "$Former$" + name() + "$" + number,
                    false, actor.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The generated code of " + actor.getName() + " lacks " + this
                    + "; make a clean build", e);
        }
    }

    /** Whether it runs during the start, and may change the value at one of some paths, such as {@code address.zip}. */
    public boolean mayChange(List<String> paths) {
        return !online
                && paths.stream().anyMatch(path -> ClassScan.of(actor).mayChange(name(), path.split("\\.", -1)[0]));
    }

    /** Whether its result may depend on the value that a field has before it runs. */
    public boolean mayRead(Field field) {
        return ClassScan.of(actor).mayRead(name(), field.getName()) && !replaces(field);
    }

    /** Whether it assigns or clears a field in each instance, before it does anything else with it. */
    public boolean replaces(Field field) {
        return ClassScan.of(actor).replaces(method, field.getName());
    }

    /** Whether a field is a collection or map that it works on in place, rather than only assigning it. */
    public boolean fills(Field field) {
        return (Collection.class.isAssignableFrom(field.getType()) || Map.class.isAssignableFrom(field.getType()))
                && ClassScan.of(actor).reads(name(), field.getName());
    }

    /** Whether it may read a final field, which the constructor has set. */
    public boolean needsConstructor() {
        return ClassScan.of(actor).mayReadShared(name());
    }

    @Override
    public String toString() {
        return "migration " + number + " (" + name() + ")";
    }
}
