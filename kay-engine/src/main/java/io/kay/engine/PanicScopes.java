package io.kay.engine;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.kay.PanicScope;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.route.TypeNames;

/** Panic scopes of single actor types, by their names as users write them. One thread. */
final class PanicScopes {

    private final Map<String, PanicScope> written = new LinkedHashMap<>();

    /** Sets the scope of a type. The last call for a type counts, however the name is written. */
    void put(String type, PanicScope scope) {
        written.remove(type); // moves it to the end
        written.put(type, scope);
    }

    /**
     * The scopes by the exact names of the types.
     *
     * @param types all types
     * @throws UnknownActorTypeException if a scope is set for another one
     */
    Map<String, PanicScope> of(Collection<ActorTypeDefinition<?>> types) {
        List<String> names = types.stream().map(ActorTypeDefinition::name).sorted().toList();
        Map<String, PanicScope> scopes = new HashMap<>();
        written.forEach((name, scope) -> {
            String type = TypeNames.find(name, names);
            if (type == null) {
                throw new UnknownActorTypeException(name, names);
            }
            scopes.put(type, scope);
        });
        return Map.copyOf(scopes);
    }
}
