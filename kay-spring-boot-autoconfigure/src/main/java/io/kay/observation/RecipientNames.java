package io.kay.observation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import org.springframework.util.function.SingletonSupplier;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorTrait;

/** The names of actor types and traits by their numbers in ids. */
final class RecipientNames {

    /** Filled at the first use, as a pod would join its cluster to learn the numbers. */
    private final Supplier<Map<Integer, String>> names;

    RecipientNames(ActorSystem system) {
        names = SingletonSupplier.of(() -> read(system));
    }

    private static Map<Integer, String> read(ActorSystem system) {
        Map<Integer, String> names = new HashMap<>();
        for (Actors<?> type : system.types()) {
            names.put(Id.type(type.all().bits()), type.name());
            addTraits(system, type.type(), names);
        }
        return names;
    }

    private static void addTraits(ActorSystem system, Class<?> type, Map<Integer, String> names) {
        for (Class<?> parent : type.getInterfaces()) {
            if (parent.isAnnotationPresent(ActorTrait.class)) {
                names.put(Id.type(system.all(parent).bits()), parent.getSimpleName());
            }
            addTraits(system, parent, names);
        }
        if (type.getSuperclass() != null) {
            addTraits(system, type.getSuperclass(), names);
        }
    }

    String of(Id<?> id) {
        return names.get().getOrDefault(Id.type(id.bits()), "none");
    }
}
