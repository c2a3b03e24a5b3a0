package io.kay.spring.boot.health;

import java.util.List;

import io.kay.api.Internal;
import io.kay.inspect.TypeView;
import io.kay.internal.storage.parking.Parked;

/**
 * Keeps the built-in type of parked messages out of what an application reads about its own types. Nearly each system
 * has that type, and its instances are messages, not actors.
 */
@Internal
public final class ShownTypes {

    private ShownTypes() {}

    /**
     * {@return the types for a list} That of parked messages is among them only while it keeps some, which take memory.
     *
     * @param all the types of a system
     */
    public static List<TypeView> listed(List<TypeView> all) {
        return all.stream().filter(type -> !isBuiltIn(type) || type.counters().instances() > 0).toList();
    }

    /**
     * {@return the number of types, without that of parked messages}
     *
     * @param all the types of a system
     */
    public static int count(List<TypeView> all) {
        return (int) all.stream().filter(type -> !isBuiltIn(type)).count();
    }

    /**
     * {@return the number of instances, without parked messages}
     *
     * @param all the types of a system
     */
    public static long instances(List<TypeView> all) {
        return all.stream().filter(type -> !isBuiltIn(type)).mapToLong(type -> type.counters().instances()).sum();
    }

    private static boolean isBuiltIn(TypeView type) {
        return type.name().equals(Parked.NAME);
    }
}
