package io.kay.events.inbound;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.engine.Engine;
import io.kay.events.stored.EventJson;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.StoredName;
import io.kay.internal.message.MessageCodec;

/**
 * Writes and reads {@link StoredMessage}s. A stored name is only ever looked up among the messages that the application's
 * actor types handle, so it cannot load a class. Any thread.
 */
public final class StoredMessages {

    private record Known(List<Recipient> recipients, Map<String, Class<?>> classes) {}

    private final EventJson json;
    private final Supplier<Engine> system;
    /** Volatile: written by the thread that builds the system, read by any thread. */
    private volatile Known known = new Known(List.of(), Map.of());

    /** The system is asked for at the first message. */
    public StoredMessages(EventJson json, Supplier<Engine> system) {
        this.json = json;
        this.system = system;
    }

    /** Called while the system is built. */
    public void know(Collection<ActorTypeDefinition<?>> types) {
        List<ActorTypeDefinition<?>> own =
                types.stream().filter(type -> !type.type().getName().startsWith("io.kay.events.")).toList();
        List<MessageCodec<?>> codecs = own.stream().flatMap(type -> type.handled().stream()).toList();
        Map<String, Class<?>> classes = new HashMap<>();
        codecs.forEach(codec -> codec.formerNames().forEach(former -> classes.put(former, codec.type())));
        codecs.forEach(codec -> classes.put(codec.name(), codec.type())); // a present name wins
        known = new Known(own.stream().map(Recipient::new).toList(), classes);
    }

    /** The most bytes of a message from outside. */
    public int maxBytes() {
        return system.get().maxMessageBytes();
    }

    /** Throws if the message could not be read and sent later. */
    public StoredMessage write(@Nullable Object to, @Nullable Object message) {
        if (to == null || message == null) {
            throw new IllegalArgumentException(
                    "The " + (to == null ? "recipient" : "message") + " is null; messages carry no nulls");
        }
        Recipient type = check(to, message, maxBytes());
        // A key reads the same with and without a birth, so both keep their order.
        String recipient =
                to instanceof Id ? to.toString() : type.name() + " " + Recipient.writeKey(keyOf(to, type), json);
        boolean born = to instanceof KeyedSpawning;
        StoredMessage stored = new StoredMessage(plain(recipient), born ? StoredName.of(to.getClass()) : "",
                born ? plain(json.write(to)) : "", StoredName.of(message.getClass()), plain(json.write(message)));
        var _ = read(stored);
        return stored;
    }

    /** Escapes the surrogates in JSON, as a database would silently replace one that is not part of a pair. */
    private static String plain(String json) {
        StringBuilder escaped = null;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (Character.isSurrogate(c)) {
                escaped = escaped == null ? new StringBuilder(json.substring(0, i)) : escaped;
                escaped.append("\\u").append(Integer.toHexString(c));
            } else if (escaped != null) {
                escaped.append(c);
            }
        }
        return escaped == null ? json : escaped.toString();
    }

    /** Throws if this version of the application cannot read or send the message. */
    public Addressed read(StoredMessage stored) {
        int maxBytes = maxBytes();
        Object message = record(stored.type(), stored.json());
        Object to =
                stored.birthType().isEmpty() ? address(stored.recipient()) : record(stored.birthType(), stored.birth());
        var _ = check(to, message, maxBytes);
        return new Addressed(to, (Message<?>) message);
    }

    private Object record(String name, String stored) {
        Class<?> type = known.classes().get(name);
        if (type == null) {
            throw new IllegalArgumentException("No actor type of this version handles " + name
                    + ". If it was renamed, annotate it with @Formerly(\"" + name.replace('$', '.') + "\")");
        }
        json.register(type);
        return json.read(type.getName(), stored);
    }

    private Object address(String stored) {
        int space = stored.indexOf(' ');
        if (space < 0) {
            return Id.parse(stored);
        }
        String name = stored.substring(0, space);
        return recipient(type -> type.name().equals(name), () -> "This version has no actor type " + name)
                .readKey(stored.substring(space + 1), json);
    }

    private Recipient check(Object to, Object message, int maxBytes) {
        if (!(message instanceof Message)) {
            throw new IllegalArgumentException(StoredName.of(message.getClass()) + " is no Message; send one");
        }
        Recipient recipient = recipientOf(to);
        recipient.check(message, maxBytes);
        if (to instanceof KeyedSpawning) {
            recipient.check(to, maxBytes);
        }
        if (!(to instanceof Id)) {
            recipient.checkKey(keyOf(to, recipient));
        }
        return recipient;
    }

    private static Object keyOf(Object to, Recipient type) {
        return to instanceof KeyAddress<?> address ? address.key() : type.keyOf(to);
    }

    private Recipient recipientOf(Object to) {
        return switch (to) {
            case Id<?> id -> recipient(
                    type -> !id.isNone() && !id.isAll()
                            && Id.type(system.get().all(type.type()).bits()) == Id.type(id.bits()),
                    () -> id + " is not the id of one instance of this system; send to one, which may send on to others");
            case KeyAddress<?> address -> recipient(type -> type.type() == address.type(),
                    () -> address.type().getName() + " is no actor type of this system; use the key of one");
            case KeyedSpawning<?> birth -> recipient(type -> type.handles(birth.getClass()),
                    () -> StoredName.of(birth.getClass()) + " spawns no actor type of this system; add its type");
            default -> throw new IllegalArgumentException("The recipient is a " + StoredName.of(to.getClass())
                    + "; use an Id, a KeyAddress or a KeyedSpawning");
        };
    }

    private Recipient recipient(Predicate<Recipient> which, Supplier<String> otherwise) {
        for (Recipient recipient : known.recipients()) {
            if (which.test(recipient)) {
                return recipient;
            }
        }
        throw new IllegalArgumentException(otherwise.get());
    }
}
