package io.kay.internal.route;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageCodec;

/** The schemas that calls had in other versions, whose requests may still be remembered. Any thread. */
public final class FormerCalls {

    /** A call in one other version. */
    public interface Former {

        String schema();

        /** Whether the repetition of each call of that version still has all its values. */
        boolean isComparable();

        /** Converts a payload of this version. Returns null if the other version has no such call. */
        byte @Nullable [] convert(byte[] payload);
    }

    /** Is filled during the restore. The newest version of a call comes first. */
    private final Map<Class<?>, List<Former>> byClass = new ConcurrentHashMap<>();

    public void put(MessageCodec<?> codec, List<Former> versions) {
        byClass.put(codec.type(), List.copyOf(versions));
    }

    public List<Former> of(MessageCodec<?> codec) {
        return byClass.getOrDefault(codec.type(), List.of());
    }
}
