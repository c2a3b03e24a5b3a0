package io.kay.internal.dispatch;

import java.util.List;

import io.kay.internal.message.MessageCodec;

/**
 * What a server must know about a trait whose instances live in pages of browsers. No actor type on the server needs to
 * have the trait. For a trait {@code p.Watcher} the processor writes the subclass {@code p.Watcher__ActorTrait} with a
 * public no-argument constructor.
 *
 * @param <T> the trait
 */
public abstract class ActorTraitDefinition<T> {

    /** Name suffix of generated definitions. */
    public static final String SUFFIX = "__ActorTrait";

    private final Class<T> type;
    private final String authority;
    private final List<MessageCodec<?>> messages;

    /**
     * For generated code.
     *
     * @param authority empty if a page needs none
     * @param messages all messages and questions of the trait
     */
    protected ActorTraitDefinition(Class<T> type, String authority, List<MessageCodec<?>> messages) {
        this.type = type;
        this.authority = authority;
        this.messages = List.copyOf(messages);
    }

    /** The trait. */
    public final Class<T> type() {
        return type;
    }

    /** The authority that a page needs to have instances; empty if it needs none. */
    public final String inBrowser() {
        return authority;
    }

    /** The messages and questions of the trait. */
    public final List<MessageCodec<?>> messages() {
        return messages;
    }
}
