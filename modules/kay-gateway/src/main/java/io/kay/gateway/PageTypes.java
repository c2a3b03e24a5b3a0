package io.kay.gateway;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.RegisteredType;

/** The actor types and messages by which pages and the server understand each other. Immutable. */
final class PageTypes {

    private final Map<Integer, GuestType> ofPages = new HashMap<>();
    private final Map<Integer, RegisteredType<?>> ofServer = new HashMap<>();
    private final List<MessageType> messages;
    /** By tag, whether a trait declares the message, so that several actor types may handle it. */
    private final boolean[] ofTrait;

    PageTypes(GuestHost host) {
        host.types().forEach(type -> ofPages.put(Id.type(host.registry().all(type.type()).bits()), type));
        host.registry().types().forEach(type -> ofServer.put(type.number(), type));
        messages = host.registry().messages().all();
        ofTrait = new boolean[messages.size()];
        for (MessageType message : messages) {
            ofTrait[message.tag()] = isOfTrait(message.codec().type());
        }
    }

    static boolean isOfTrait(Class<?> message) {
        return new GenericType(message).withSupertypes()
                .filter(type -> type.raw() == Message.class || type.raw() == Question.class)
                .anyMatch(type -> type.resolve(type.raw().getTypeParameters()[0]).raw().isInterface());
    }

    /** The actor types and traits whose instances live in pages, by number. */
    Map<Integer, GuestType> ofPages() {
        return ofPages;
    }

    /** The message class of a tag, null if there is none. */
    @Nullable
    MessageType message(short tag) {
        return tag < 0 || tag >= messages.size() ? null : messages.get(tag);
    }

    /**
     * The types and traits of which a page has instances, with the traits of the types.
     *
     * @param names of classes, as the page says
     * @param authorities whether the user of the page has one
     */
    Set<Integer> hosted(Collection<String> names, Predicate<String> authorities) {
        List<Class<?>> named = ofPages.values()
                .stream()
                .filter(type -> names.contains(type.type().getName()))
                .<Class<?>>map(GuestType::type)
                .toList();
        Set<Integer> hosted = new HashSet<>();
        ofPages.forEach((number, type) -> {
            boolean has = named.stream().anyMatch(type.type()::isAssignableFrom);
            if (has && (type.authority().isEmpty() || authorities.test(type.authority()))) {
                hosted.add(number);
            }
        });
        return hosted;
    }

    /** Whether an id has the number of a type in pages which is, or has, the wanted one. */
    boolean livesInPages(long id, Class<?> wanted) {
        GuestType type = ofPages.get(Id.type(id));
        return type != null && wanted.isAssignableFrom(type.type());
    }

    /** Whether an id has the number of an actor type on servers which is, or has, the wanted one. */
    boolean livesOnServers(long id, Class<?> wanted) {
        RegisteredType<?> type = ofServer.get(Id.type(id));
        return type != null && wanted.isAssignableFrom(type.type());
    }

    /**
     * What a type number in an id stands for.
     *
     * @param declarable each {@code A} for which such an id is an {@code Id<A>}
     */
    record IdType(int number, boolean inPages, List<Class<?>> declarable) {}

    /** All that {@link #livesInPages} and {@link #livesOnServers} accept, so that pages can check ids themselves. */
    List<IdType> idTypes() {
        List<IdType> all = new ArrayList<>();
        ofPages.forEach((number, type) -> all.add(new IdType(number, true, withSupertypes(type.type()).toList())));
        ofServer.forEach((number, type) -> all.add(new IdType(number, false, withSupertypes(type.type()).toList())));
        return all;
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        return new GenericType(type).withSupertypes().<Class<?>>map(GenericType::raw).distinct();
    }

    /** The actor types to which pages may send something. */
    List<RegisteredType<?>> reachable() {
        return ofServer.values().stream().filter(type -> isReachable(type.definition())).toList();
    }

    private static boolean isReachable(ActorTypeDefinition<?> type) {
        return type.handled().stream().anyMatch(codec -> permission(type, codec).isPresent());
    }

    /**
     * The authority that a page needs to send a message to an instance, in addition to that of the message. Empty if it
     * needs none, null if it may not send it to this type at all.
     */
    @Nullable
    String authority(long to, MessageType message) {
        RegisteredType<?> type = ofServer.get(Id.type(to));
        return type == null || !ofTrait[message.tag()] ? "" : type.definition().fromBrowser();
    }

    /** What pages may send, by actor type. */
    List<Permission> permissions() {
        return ofServer.values()
                .stream()
                .<ActorTypeDefinition<?>>map(RegisteredType::definition)
                .sorted(Comparator.comparing(type -> type.type().getName()))
                .flatMap(type -> type.handled().stream().flatMap(codec -> permission(type, codec).stream()))
                .toList();
    }

    private static Optional<Permission> permission(ActorTypeDefinition<?> type, MessageCodec<?> codec) {
        BrowserCodec browser = codec.browser();
        String ofMessage = browser == null ? null : browser.authority();
        String ofType = isOfTrait(codec.type()) ? type.fromBrowser() : "";
        if (ofMessage == null || ofType == null) {
            return Optional.empty();
        }
        List<String> authorities = Stream.of(ofMessage, ofType).filter(name -> !name.isEmpty()).distinct().toList();
        return Optional.of(new Permission(type.type().getName(), codec.name(), authorities));
    }
}
