package io.kay.internal.dispatch.plain;

import java.lang.IllegalArgumentException;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Describes the reference on which the lambdas for one plain class run, for their checks and errors. Immutable. */
final class StandIn {

    private final String actor;
    private final Set<String> methods = new HashSet<>();
    /** The simple names of the messages whose methods are not void. */
    private final Set<String> withResults = new HashSet<>();

    StandIn(Class<?> actor, Class<? extends Reference> reference) {
        this.actor = actor.getSimpleName();
        for (Method method : reference.getDeclaredMethods()) {
            String name = method.getName();
            methods.add(name);
            if (method.getReturnType() != void.class) {
                withResults.add(Character.toUpperCase(name.charAt(0)) + name.substring(1));
            }
        }
    }

    /** Any other method would run on the empty fields of the stand-in. */
    boolean overrides(String method) {
        return methods.contains(method);
    }

    boolean hasResult(Class<?> message) {
        return withResults.contains(message.getSimpleName());
    }

    String member(String name) {
        return actor + "." + name;
    }

    /** @param deed what a lambda does, such as "uses the result of Sheep.energy" */
    IllegalArgumentException misused(String deed, @Nullable Throwable cause) {
        return new IllegalArgumentException("The lambda " + deed + "; it runs at once on a stand-in without state, only"
                + " to name one call that comes later. Move its code into a public method of " + actor
                + ", and pass a lambda that only calls that, such as " + actor + "::update", cause);
    }
}
