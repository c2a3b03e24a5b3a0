package io.kay.internal.processor.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties that a handler is expected to use, by name. A hint: generated code is right without it, only slower.
 * It could not be more, as a handler may call a function that another has left somewhere, and a superclass may change
 * after this compilation.
 *
 * @param used what it reads or writes, perhaps with {@link #ID}
 * @param complete false if it calls a method of the actor without source, or passes the actor on
 */
public record Reach(Set<String> used, Set<String> written, boolean complete) {

    public static final String ID = "id";
    public static final Reach NOTHING = new Reach(Set.of(), Set.of(), true);
    public static final Reach UNKNOWN = new Reach(Set.of(), Set.of(), false);

    /** The same, if the handler also writes some properties. */
    public Reach writing(List<String> more) {
        return new Reach(union(used, more), union(written, more), complete);
    }

    private static Set<String> union(Set<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).collect(Collectors.toSet());
    }

    public boolean readsOnly() {
        return complete && written.isEmpty();
    }
}
