package io.kay.internal.route;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.message.MessageTypes;

/**
 * Which message classes each actor type handles, as machines tell each other. Two builds may both know a class, while
 * only one has a handler for it in some type. Without these lists, such a message would look like one to a forged id.
 *
 * <p>They travel among the {@linkplain MessageTypes#keys keys}.
 */
public final class HandlerLists {

    private static final String PREFIX = MessageTypes.KEY_OF + "the handlers of ";

    private HandlerLists() {}

    /** The keys of some actor types, and their lists. */
    public static Map<String, String> withKeys(Collection<ActorTypeDefinition<?>> types) {
        Map<String, String> entries = new TreeMap<>(KeySchema.entries(types));
        for (ActorTypeDefinition<?> type : types) {
            entries.put(PREFIX + type.name(), type.handled()
                    .stream()
                    .map(codec -> codec.name())
                    .sorted()
                    .collect(Collectors.joining(" ", " ", " ")));
        }
        return entries;
    }

    /** The entries of another build, in which a renamed message class also has its name of this build. */
    public static Map<String, String> withAlias(Map<String, String> theirs, String name, String alias) {
        Map<String, String> entries = new TreeMap<>(theirs);
        entries.replaceAll((entry, list) -> entry.startsWith(PREFIX) && list.contains(" " + name + " ")
                ? list + alias + " "
                : list);
        return entries;
    }

    /**
     * Whether another build has a handler in an actor type whose list differs from the one here.
     *
     * @param theirs the entries of that build that this one does not have with the same text
     */
    public static boolean hasHandler(Map<String, String> theirs, String type, String messageClass) {
        return theirs.getOrDefault(PREFIX + type, "").contains(" " + messageClass + " ");
    }

    /** Whether another build has an actor type without a handler that the type has here. */
    public static boolean lacksHandler(Map<String, String> theirs, String type, String messageClass) {
        return theirs.containsKey(PREFIX + type) && !hasHandler(theirs, type, messageClass);
    }

    /** Whether another build has a handler in an actor type that this one lacks. */
    public static boolean hasHandlerInOtherType(Map<String, String> theirs, Registry ours, String messageClass) {
        return theirs.keySet()
                .stream()
                .filter(entry -> entry.startsWith(PREFIX))
                .map(entry -> entry.substring(PREFIX.length()))
                .filter(type -> hasHandler(theirs, type, messageClass))
                .anyMatch(type -> ours.types().stream().noneMatch(own -> own.name().equals(type)));
    }
}
