package io.kay.internal.route;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Actor;
import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.PanicScope;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.route.DuplicateNameException;

/**
 * The addresses of one system: actor types and traits by number and class, partitions and their inboxes by lane,
 * messages by class and tag. Immutable once built, but for the other domains that it can reach.
 *
 * <p>A lane is an inbox. For partition n, lane n takes user messages, and lane n + number of partitions takes essential
 * messages. After them, each other domain has two lanes, one for user messages and one for essential ones. All guests
 * share two.
 */
public final class Registry {

    private static final long NO_ROUTE = -1;
    private static final int[] NOWHERE = {};

    private final int domain;
    private final TypeNumbers numbers;
    private final Map<String, Integer> traitNumbers = new TreeMap<>();
    private final MessageTypes messages;
    private final FormerCalls formerCalls = new FormerCalls();
    private final List<RegisteredType<?>> types = new ArrayList<>();
    private final List<Mailbox> mailboxes = new ArrayList<>();
    private final RegisteredType<?>[][] byNumber;
    /** The first lane and a mask for the slot, by tag of the message type and number of the actor type. */
    private final long[][] routes;
    private final OtherDomains others;
    private final KeyHomes homes;
    private final Fronts fronts;
    /** The first lane to another domain. */
    private final int firstAway;
    private final int lanes;
    private final PendingOutboxes pending;
    private final TimeSource time;
    /** By lane, so that senders need not read from a partition, which its owner writes to constantly. */
    private final Inbox[] inboxes;
    private final MessageFinder finder;
    private final RunningCalls calls = new RunningCalls();
    private final RunningSteps steps = new RunningSteps();
    private final IdentityHashMap<Class<?>, Id<?>> all = new IdentityHashMap<>();
    /** The numbers of the types and traits whose instances live at guests. */
    private final BitSet atGuests = new BitSet();
    /** Actor types by tag of the spawning record. */
    private final @Nullable RegisteredType<?>[] spawned;

    /**
     * Registers the actor types of a system.
     *
     * @param domain number of the system in ids
     * @param others the other domains that it can reach
     * @param guestTypes the types and traits whose instances live at guests
     * @param partitions number of partitions of a type that does not say its own
     * @param panicScope what is paused when a handler throws, by name of the actor type
     */
    public Registry(int domain, OtherDomains others, List<GuestType> guestTypes, TypeNumbers numbers,
            List<ActorTypeDefinition<?>> definitions, int partitions,
            Function<String, PanicScope> panicScope, Scheduler scheduler, TimeSource time) {
        this.numbers = numbers;
        this.domain = domain;
        this.others = others;
        this.homes = new KeyHomes(domain);
        this.fronts = new Fronts(domain);
        List<ActorTypeDefinition<?>> sorted = distinctNames(definitions);
        messages = new MessageTypes(
                new MessageTypes(Stream.concat(handled(sorted, type -> !numbers.isLocal(type)),
                        guestTypes.stream().flatMap(type -> type.messages().stream())).toList(),
                        KeySchema.entries(sorted)),
                handled(sorted, numbers::isLocal).toList());
        finder = MessageFinder.of(messages);
        spawned = new RegisteredType<?>[messages.size()];
        int[] counts = sorted.stream()
                .mapToInt(type -> numbers.partitions(type.name(),
                        type.partitions() > 0 ? type.partitions() : partitions))
                .toArray();
        this.time = time;
        pending = new PendingOutboxes(Arrays.stream(counts).sum());
        byNumber = new RegisteredType<?>[Id.MAX_TYPE + 1][0];
        for (int i = 0; i < counts.length; i++) {
            ActorTypeDefinition<?> definition = sorted.get(i);
            add(new RegisteredType<>(definition, domain, homes, numbers.ofType(definition.name()),
                    panicScope.apply(definition.name()), messages, counts[i], mailboxes.size(),
                    (type, index, lane) -> new Mailbox(type, index, lane, pending, scheduler, time)));
        }
        firstAway = 2 * mailboxes.size();
        lanes = firstAway + 2 * others.places();
        inboxes = new Inbox[lanes];
        for (Mailbox mailbox : mailboxes) {
            inboxes[mailbox.lane()] = mailbox.user();
            inboxes[essentialLane(mailbox)] = mailbox.essential();
        }
        for (int place = 0; place < others.places(); place++) {
            inboxes[laneTo(place, false)] = others.inbox(place, false);
            inboxes[laneTo(place, true)] = others.inbox(place, true);
        }
        routes = messages.all().stream().map(this::routes).toArray(long[][]::new);
        Map<String, Class<?>> traits = new TreeMap<>();
        sorted.forEach(type -> type.traits().forEach(trait -> traits.put(trait.getName(), trait)));
        traits.forEach((name, trait) -> {
            int number = numbers.ofTrait(name);
            traitNumbers.put(name, number);
            byNumber[number] = types.stream()
                    .filter(type -> type.definition().traits().contains(trait))
                    .toArray(RegisteredType<?>[]::new);
            all.put(trait, allOf(number));
        });
        for (GuestType guest : guestTypes) {
            Id<?> address = all.computeIfAbsent(guest.type(), type -> allOf(numbers.ofTrait(type.getName())));
            atGuests.set(Id.type(address.bits()));
        }
    }

    private static Stream<MessageCodec<?>> handled(List<ActorTypeDefinition<?>> types, Predicate<String> byName) {
        return types.stream().filter(type -> byName.test(type.name())).flatMap(type -> type.handled().stream());
    }

    private static List<ActorTypeDefinition<?>> distinctNames(List<ActorTypeDefinition<?>> definitions) {
        Map<String, ActorTypeDefinition<?>> byName = new HashMap<>();
        for (ActorTypeDefinition<?> definition : definitions) {
            ActorTypeDefinition<?> other = byName.putIfAbsent(definition.name(), definition);
            if (other != null) {
                throw new DuplicateNameException(definition.name(), other.type(), definition.type());
            }
        }
        return definitions.stream()
                .sorted(Comparator.<ActorTypeDefinition<?>, String>comparing(ActorTypeDefinition::name))
                .toList();
    }

    private void add(RegisteredType<?> type) {
        types.add(type);
        mailboxes.addAll(type.mailboxes());
        byNumber[type.number()] = new RegisteredType<?>[] {type};
        all.put(type.type(), allOf(type.number()));
        for (MessageCodec<?> codec : type.definition().handled()) {
            if (codec.kind() == MessageCodec.Kind.SPAWNING) {
                spawned[messages.ofClass(codec.type()).tag()] = type;
            }
        }
    }

    private long[] routes(MessageType message) {
        long[] routes = new long[types.stream().mapToInt(RegisteredType::number).max().orElse(-1) + 1];
        Arrays.fill(routes, NO_ROUTE);
        for (RegisteredType<?> type : types) {
            if (type.handler(message.tag()) != RegisteredType.NO_HANDLER) {
                long firstLane = lane(type.mailboxes().getFirst(), message);
                routes[type.number()] = firstLane << Integer.SIZE | type.mailboxes().size() - 1;
            }
        }
        return routes;
    }

    private static Id<?> allOf(int number) {
        return new Id<>(Id.bits(Id.EVERYWHERE, number, Id.ALL_SLOTS, 0));
    }

    /** The numbers of all traits by name. */
    public Map<String, Integer> traits() {
        return traitNumbers;
    }

    /** Types and traits that no longer exist. Their numbers must never be reused for others. */
    public List<TypeNumbers.Retired> retired() {
        return numbers.retired();
    }

    public MessageTypes messages() {
        return messages;
    }

    public FormerCalls formerCalls() {
        return formerCalls;
    }

    /** All actor types by name. */
    public List<RegisteredType<?>> types() {
        return types;
    }

    /** The number of this system's domain, which is in the id of each of its instances. */
    public int domain() {
        return domain;
    }

    /** The other domains that this one can reach. */
    public OtherDomains others() {
        return others;
    }

    public RunningCalls calls() {
        return calls;
    }

    public RunningSteps steps() {
        return steps;
    }

    public Fronts fronts() {
        return fronts;
    }

    /** Which domains have the instances with a key. */
    public KeyHomes homes() {
        return homes;
    }

    /** The mailboxes of all partitions of all types; the index is the lane for user messages. */
    public List<Mailbox> mailboxes() {
        return mailboxes;
    }

    /** The memory that the instances of all types take. Any thread. */
    public long storeBytes() {
        return mailboxes.stream().mapToLong(mailbox -> mailbox.counters().storeBytes()).sum();
    }

    public TimeSource time() {
        return time;
    }

    /** The external outboxes that hold messages, by partition. */
    public PendingOutboxes pending() {
        return pending;
    }

    public int lanes() {
        return lanes;
    }

    /** Finds message types at call sites where the JIT knows the class. */
    public MessageFinder finder() {
        return finder;
    }

    /** The mailbox that a lane of this domain leads to. */
    public Mailbox mailbox(int lane) {
        return mailboxes.get(lane < mailboxes.size() ? lane : lane - mailboxes.size());
    }

    /** Whether a lane of this domain takes essential messages. */
    public boolean essential(int lane) {
        return lane >= mailboxes.size();
    }

    public int essentialLane(Mailbox mailbox) {
        return mailbox.lane() + mailboxes.size();
    }

    /** Whether a lane leads to another domain. */
    public boolean leaves(int lane) {
        return lane >= firstAway;
    }

    /** The place of the other domain that a lane leads to. */
    public int place(int lane) {
        return (lane - firstAway) / 2;
    }

    /** The other domain that a lane leads to; {@link Id#HERE} if it has ended. */
    public int domainOf(int lane) {
        Integer domain = others.domain(place(lane));
        return domain == null ? Id.HERE : domain;
    }

    private int laneTo(int place, boolean essential) {
        return firstAway + 2 * place + (essential ? 1 : 0);
    }

    public Inbox inbox(int lane) {
        return inboxes[lane];
    }

    /** The lane of a partition for messages of a type. */
    public int lane(Mailbox mailbox, MessageType type) {
        return type.essential() ? essentialLane(mailbox) : mailbox.lane();
    }

    /**
     * The lane for a message to one instance whose actor type understands it, or to another domain; {@link #lanes()} in
     * all other cases.
     */
    public int lane(long to, MessageType type) {
        long[] byActorType = routes[type.tag()];
        int number = Id.type(to);
        int slot = Id.slot(to);
        if (Id.domain(to) != domain || number >= byActorType.length || slot == Id.ALL_SLOTS) {
            return laneAway(to, type); // apart, so that the common case takes one test
        }
        long route = byActorType[number];
        return route == NO_ROUTE ? lanes : (int) (route >>> Integer.SIZE) + (slot & (int) route);
    }

    private int laneAway(long to, MessageType type) {
        boolean elsewhere = Id.domain(to) != domain && to != Id.none().bits(); // nobody lives in domain 0 either
        int place = elsewhere ? others.placeOf(to) : OtherDomains.UNKNOWN;
        return place == OtherDomains.UNKNOWN ? lanes : laneTo(place, type.essential());
    }

    /**
     * The lane for user messages to a recipient in another domain; {@link #lanes()} if that has ended. A
     * {@link Envelope#FIND} takes it even if it has the tag of an essential birth.
     */
    public int userLaneAway(long to) {
        int place = others.placeOf(to);
        return place == OtherDomains.UNKNOWN ? lanes : laneTo(place, false);
    }

    /** The lane on which an asker expects the answer; {@link #lanes()} if its domain has ended. */
    public int laneOf(int asker, boolean essential) {
        if (!Envelope.isAway(asker)) {
            return essential ? essentialLane(mailbox(asker)) : asker;
        }
        int away = Envelope.domain(asker);
        int place = OtherDomains.isGuest(away) ? others.placeOfGuest(away, Envelope.lower(asker)) : others.place(away);
        return place == OtherDomains.UNKNOWN ? lanes : laneTo(place, essential);
    }

    /** The lane to another domain for a question; {@link #lanes()} if it has ended. */
    public int laneTo(int domainAway, MessageType type) {
        int place = others.place(domainAway);
        return place == OtherDomains.UNKNOWN ? lanes : laneTo(place, type.essential());
    }

    /** The lanes to all other domains that an address means. Many guests are never asked together. */
    public int[] lanesAway(long to, MessageType type) {
        if (Id.domain(to) == Id.HERE && !holdsInstances()) {
            return fronts.here().stream().mapToInt(local -> laneTo(local, type)).toArray();
        }
        if (Id.domain(to) != Id.EVERYWHERE) {
            int lane = laneAway(to, type);
            return lane == lanes ? NOWHERE : new int[] {lane};
        }
        boolean toGuests = livesAtGuests(to) && isMessage(type);
        boolean toServers = toGuests || types(to).length > 0 || !livesAtGuests(to); // other domains have guests, too
        if (others.most() == 0 && !toGuests) {
            return NOWHERE;
        }
        return IntStream.range(0, others.places())
                .filter(place -> others.domain(place) != null && (place < others.most() ? toServers : toGuests))
                .map(place -> laneTo(place, type.essential()))
                .filter(lane -> toGuests || !fronts.contains(domainOf(lane)))
                .toArray();
    }

    /** The lane to the guests of this domain that a broadcast means; {@link #lanes()} if it means none. */
    public int laneToGuests(long to, MessageType type) {
        boolean meant = livesAtGuests(to) && isMessage(type) && others.hasGuests();
        return meant ? laneTo(others.most(), type.essential()) : lanes;
    }

    /** Whether an address names a type or trait whose instances live at guests. */
    public boolean livesAtGuests(long address) {
        return atGuests.get(Id.type(address));
    }

    /** Whether the system belongs to no cluster. */
    public boolean isAlone() {
        return others.most() == 0;
    }

    /** Whether instances, keys and timers can live in this domain. A front only routes to those of others. */
    public boolean holdsInstances() {
        return !fronts.contains(domain);
    }

    /** Whether an address means instances of this domain, or also them. */
    public boolean isHere(long address) {
        int named = Id.domain(address);
        return named == domain || named == Id.HERE || named == Id.EVERYWHERE;
    }

    /** The actor types of this domain that an address refers to, none if it does not belong to this domain. */
    public RegisteredType<?>[] types(long address) {
        return isHere(address) ? byNumber[Id.type(address)] : byNumber[0];
    }

    /** The mailbox of an instance's partition, or null if the id does not belong to this domain. */
    @Nullable
    public Mailbox mailboxOf(long id) {
        RegisteredType<?> type = typeOf(id);
        return type == null ? null : type.mailbox(id);
    }

    /** The mailboxes of all partitions of this domain that an address of many instances means. */
    public List<Mailbox> mailboxesOf(long all) {
        return !holdsInstances() ? List.of()
                : Arrays.stream(types(all)).flatMap(type -> type.mailboxes().stream()).toList();
    }

    /** The actor type whose number an address has; null for another domain, a trait or an unknown number. */
    @Nullable
    public RegisteredType<?> typeOf(long address) {
        return isHere(address) ? typeAnywhere(address) : null;
    }

    /** The actor type whose number an address of any domain has: all domains give a type the same number. */
    public @Nullable RegisteredType<?> typeAnywhere(long address) {
        RegisteredType<?>[] found = byNumber[Id.type(address)];
        return found.length == 1 && found[0].number() == Id.type(address) ? found[0] : null;
    }

    /** Whether an address belongs to this domain, or to another one that can be reached. */
    public boolean isReachable(long address) {
        return isHere(address) || others.placeOf(address) != OtherDomains.UNKNOWN;
    }

    /**
     * Whether a message can be sent to an address: a type of this domain understands it, or it goes to another one. A
     * message to all instances at guests can be sent even while there are none; a question to many of them cannot.
     */
    public boolean reaches(long to, MessageType type) {
        if (lane(to, type) != lanes) {
            return Id.slot(to) != Id.ALL_SLOTS || !OtherDomains.isGuest(Id.domain(to)) || isMessage(type);
        }
        return Id.slot(to) == Id.ALL_SLOTS && (Arrays.stream(types(to)).anyMatch(found -> found.understands(type))
                || (isHere(to) && livesAtGuests(to) && isMessage(type)));
    }

    private static boolean isMessage(MessageType type) {
        return type.codec().kind() == MessageCodec.Kind.MESSAGE;
    }

    /**
     * Parses the id of an instance whose actor type is a subtype of the given class.
     *
     * @throws InvalidIdException if the text is anything else
     */
    public <A> Id<A> parse(Class<A> wanted, String text) {
        if (types.stream().noneMatch(type -> wanted.isAssignableFrom(type.type()))) {
            throw unknown(wanted);
        }
        Id<A> id = Id.parse(text);
        RegisteredType<?> type = typeAnywhere(id.bits());
        String problem;
        if (id.isNone()) {
            problem = "is the id of no instance";
        } else if (id.isAll()) {
            problem = "addresses all instances";
        } else if (!isReachable(id.bits())) {
            problem = "belongs to domain " + Id.domain(id.bits()) + ", which this system, domain " + domain
                    + ", cannot reach";
        } else if (type == null) {
            problem = "belongs to no actor type of this system";
        } else if (!wanted.isAssignableFrom(type.type())) {
            problem = "belongs to " + type.name();
        } else if (Id.version(id.bits()) == 0) {
            problem = "never belonged to an instance";
        } else {
            return id;
        }
        String kind = wanted.isAssignableFrom(Actor.class) ? "an instance" : "an instance of " + nameOf(wanted);
        throw new InvalidIdException(id + " " + problem + "; use the id of " + kind);
    }

    private String nameOf(Class<?> wanted) {
        return types.stream()
                .filter(type -> type.type() == wanted)
                .map(RegisteredType::name)
                .findFirst()
                .orElse(wanted.getSimpleName());
    }

    private IllegalArgumentException unknown(Class<?> type) {
        return new IllegalArgumentException(type.getName() + " is neither an actor type nor a trait of this system; its"
                + " actor types are " + types.stream().map(RegisteredType::name).toList()
                + ". Spring finds types outside the application's package by kay.packages");
    }

    /** The actor type whose instances a spawning record creates. */
    public RegisteredType<?> spawned(MessageType spawning) {
        RegisteredType<?> type = spawned[spawning.tag()];
        if (type == null) {
            throw new IllegalArgumentException(spawning.codec().name() + " spawns no actor type");
        }
        return type;
    }

    /** An address in the domain where an instance is spawned: the one that has its key, else this one. */
    public long birthplace(EncodedMessage spawning) {
        RegisteredType<?> born = spawned(spawning.type());
        return born.keyFormat() == null ? here(born.type()).bits() : born.keyed(spawning.payload());
    }

    /**
     * Whichever instance has a key.
     *
     * @throws IllegalArgumentException if the class is no actor type of this system, or has no such key
     */
    public KeyedRecipient recipient(KeyAddress<?> address) {
        RegisteredType<?> type = typeAnywhere(all(address.type()).bits());
        if (type == null) {
            throw new IllegalArgumentException(address.type().getName() + " is a trait; only an actor type has a key");
        }
        return type.recipient(address.key());
    }

    /** As {@link #recipient(KeyAddress)}, for those who only look: null if the key is too long for any instance. */
    public @Nullable KeyedRecipient possibleRecipient(KeyAddress<?> address) {
        try {
            return recipient(address);
        } catch (LimitExceededException _) {
            return null;
        }
    }

    /** The address of all instances of a type or trait, in all domains. */
    @SuppressWarnings("unchecked")
    public <A> Id<A> all(Class<A> typeOrTrait) {
        Id<?> id = all.get(typeOrTrait);
        if (id == null) {
            throw unknown(typeOrTrait);
        }
        return (Id<A>) id;
    }

    /** The address of all instances of a type or trait in the domain that uses it. */
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return new Id<>(Id.bits(Id.HERE, Id.type(all(typeOrTrait).bits()), Id.ALL_SLOTS, 0));
    }
}
