package io.kay.imports;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.message.MessageCodec;

/** The births of an application's own actor types. A name is only looked up here, so it cannot load a class. Immutable. */
final class BirthTypes {

    private final Map<String, BirthType> byName = new HashMap<>();

    BirthTypes(Collection<? extends ActorTypeDefinition<?>> types) {
        for (ActorTypeDefinition<?> type : types) {
            boolean ofKay = type.name().startsWith("Kay") && type.type().getName().startsWith("io.kay.");
            for (MessageCodec<?> codec : type.handled()) {
                if (codec.kind() == MessageCodec.Kind.SPAWNING && !ofKay && type.inBrowser() == null) {
                    byName.put(codec.name(), new BirthType(type, codec));
                }
            }
        }
    }

    @Nullable
    BirthType named(String className) {
        return byName.get(className);
    }

    Collection<BirthType> all() {
        return byName.values();
    }
}
