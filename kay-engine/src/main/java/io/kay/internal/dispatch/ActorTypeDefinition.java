package io.kay.internal.dispatch;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.dispatch.Dependencies;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/**
 * Everything the engine must know about an actor type. For an actor class {@code p.Car} the processor writes the
 * subclass {@code p.Car__ActorType} with a public no-argument constructor.
 *
 * @param <A> the actor type
 */
public abstract class ActorTypeDefinition<A> {

    /** Name suffix of generated definitions. */
    public static final String SUFFIX = "__ActorType";

    private final Class<A> type;
    private final String name;
    private final int partitions;
    private final StateLayout layout;
    private final List<Class<?>> traits;
    private final List<MessageCodec<?>> handled;

    /**
     * For generated code.
     *
     * @param partitions 0 for the system's default
     * @param traits all traits of the type, including inherited ones
     * @param handled the messages that have a handler; the index is the number by which the dispatcher knows the
     *     handler
     */
    protected ActorTypeDefinition(Class<A> type, String name, int partitions, StateLayout layout,
            List<Class<?>> traits, List<MessageCodec<?>> handled) {
        this.type = type;
        this.name = name;
        this.partitions = partitions;
        this.layout = layout;
        this.traits = List.copyOf(traits);
        this.handled = List.copyOf(handled);
    }

    /** The actor class. */
    public final Class<A> type() {
        return type;
    }

    /** The name of the type, unique in a system. */
    public final String name() {
        return name;
    }

    /** Number of partitions the type requests; 0 for the system's default. */
    public final int partitions() {
        return partitions;
    }

    /** The layout of the state in a row. */
    public final StateLayout layout() {
        return layout;
    }

    /** The traits of the type. */
    public final List<Class<?>> traits() {
        return traits;
    }

    /** The messages that have a handler, by handler number. */
    public final List<MessageCodec<?>> handled() {
        return handled;
    }

    /** The texts in messages that must fit a field of the state, as far as the processor could tell. */
    public List<TextLimit<?>> textLimits() {
        return List.of();
    }

    /** The alarms, by the numbers that the dispatcher knows them by; at most 64. */
    public List<AlarmDefinition> alarms() {
        return List.of();
    }

    /** Whether a handler takes an {@link io.kay.Answer} instead of returning the answer. */
    public boolean answersLater(int handler) {
        return false;
    }

    /**
     * Whether a handler is expected to write nothing, so that its rows need no touch. If it writes after all, that is
     * announced through {@link Tails#beforeRowWrite}.
     */
    public boolean readsOnly(int handler) {
        return false;
    }

    /** Whether kay itself has the type. */
    public final boolean isBuiltIn() {
        return type().getName().startsWith("io.kay.") && name().startsWith("Kay");
    }

    /** The key of the instances; null if they have none. */
    public @Nullable KeyDefinition key() {
        return null;
    }

    /**
     * The authority that a page in a browser needs to have instances. Empty if it needs none, null if the type does not
     * live in pages.
     */
    public @Nullable String inBrowser() {
        return null;
    }

    /**
     * The authority that a page in a browser needs to send messages of traits to an instance, in addition to what each
     * message needs. Empty if it needs none, null if it may send only the type's own messages.
     */
    public @Nullable String fromBrowser() {
        return null;
    }

    /**
     * A dispatcher with its own flyweight.
     *
     * @param tails the growing values of the rows the dispatcher will be used on
     */
    public abstract Dispatcher dispatcher(Dependencies dependencies, Tails tails);
}
