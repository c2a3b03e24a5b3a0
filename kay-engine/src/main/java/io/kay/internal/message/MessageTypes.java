package io.kay.internal.message;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;

/** All message classes of one system and their tags, which follow the order of the class names. Immutable. */
public final class MessageTypes {

    /** Begins the name of a key in a list of message classes. No class has such a name. */
    public static final String KEY_OF = "key of ";

    private final IdentityHashMap<Class<?>, MessageType> byClass = new IdentityHashMap<>();
    private final MessageType[] byTag;
    private final Map<Integer, MessageType> questions;
    private final Map<String, String> keys;

    public MessageTypes(Collection<? extends MessageCodec<?>> codecs) {
        this(codecs, Map.of());
    }

    /**
     * The messages of a system whose instances may have keys.
     *
     * @param keys see {@link #keys()}
     */
    public MessageTypes(Collection<? extends MessageCodec<?>> codecs, Map<String, String> keys) {
        this.keys = keys;
        this.questions = new HashMap<>();
        Map<Class<?>, MessageCodec<?>> distinct = new LinkedHashMap<>();
        codecs.forEach(codec -> distinct.put(codec.type(), codec));
        List<MessageCodec<?>> sorted = distinct.values()
                .stream()
                .sorted(Comparator.comparing(codec -> codec.name()))
                .toList();
        if (sorted.size() > Short.MAX_VALUE) {
            throw new IllegalArgumentException(
                    sorted.size() + " message classes in one system; at most " + Short.MAX_VALUE);
        }
        byTag = new MessageType[sorted.size()];
        for (short tag = 0; tag < byTag.length; tag++) {
            byTag[tag] = new MessageType(tag, sorted.get(tag));
            byClass.put(sorted.get(tag).type(), byTag[tag]);
            if (sorted.get(tag).kind() == MessageCodec.Kind.QUESTION) {
                questions.put(sorted.get(tag).nameHash(), byTag[tag]); // a present name wins over a former one
                for (String former : sorted.get(tag).formerNames()) {
                    int hash = AnswerHandles.hash(former);
                    questions.put(hash, questions.getOrDefault(hash, byTag[tag]));
                }
            }
        }
    }

    /**
     * The messages of a system, and behind them some that never leave it. The tags of the others travel, so they must not
     * depend on these.
     *
     * @param local no questions
     */
    public MessageTypes(MessageTypes shared, List<MessageCodec<?>> local) {
        keys = shared.keys;
        byTag = new MessageType[shared.size() + local.size()];
        for (short tag = 0; tag < byTag.length; tag++) {
            byTag[tag] = tag < shared.size() ? shared.of(tag) : new MessageType(tag, local.get(tag - shared.size()));
            byClass.put(byTag[tag].codec().type(), byTag[tag]);
        }
        questions = shared.questions;
    }

    /**
     * The schemas of the keys that may follow a payload, by {@link #KEY_OF} and the name of the actor type. Files and links
     * list them after the message classes, under tags that no message has.
     */
    public Map<String, String> keys() {
        return keys;
    }

    /** Number of message classes; all tags are below it. */
    public int size() {
        return byTag.length;
    }

    /** The type that a tag in a block identifies. */
    public MessageType of(short tag) {
        return byTag[tag];
    }

    /** The question whose present or former name has a {@linkplain MessageCodec#nameHash hash}; null if none has. */
    public @Nullable MessageType questionOf(int nameHash) {
        return questions.get(nameHash);
    }

    /** Whether an actor type of the system handles a class. */
    public boolean contains(Class<?> messageClass) {
        return byClass.get(messageClass) != null;
    }

    /** All types, by tag. */
    public List<MessageType> all() {
        return List.of(byTag);
    }

    /**
     * The type of a message.
     *
     * @throws IllegalArgumentException if no actor type of the system handles it
     */
    public MessageType of(Object message) {
        return ofClass(message.getClass());
    }

    /** The type of messages of a class; otherwise like {@link #of(Object)}. */
    public MessageType ofClass(Class<?> messageClass) {
        MessageType type = byClass.get(messageClass);
        if (type == null) {
            throw new IllegalArgumentException("No actor type of this system handles " + messageClass.getName()
                    + remedy(messageClass));
        }
        return type;
    }

    private static String remedy(Class<?> messageClass) {
        if (messageClass.isLocalClass() || messageClass.getSimpleName().isEmpty()) { // empty for anonymous classes
            return ", which is declared inside a method; declare it as a record in a class or package and add a"
                    + " handler for it";
        }
        return isMessage(messageClass)
                ? "; add its actor type to the system, or declare a handler for it. Spring finds types outside the application's package by kay.packages"
                : "";
    }

    private static boolean isMessage(Class<?> type) {
        return Message.class.isAssignableFrom(type) || Question.class.isAssignableFrom(type)
                || Spawning.class.isAssignableFrom(type) || KeyedSpawning.class.isAssignableFrom(type);
    }
}
