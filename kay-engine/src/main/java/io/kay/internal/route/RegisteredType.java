package io.kay.internal.route;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.PanicScope;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.memory.SlotReservations;
import io.kay.internal.memory.SpentKeys;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.KeyFormat;

/** An actor type in one system: its number, its partitions' mailboxes, and the numbers of its handlers. Any thread. */
public final class RegisteredType<A> {

    /** Instead of a handler number: the type does not understand the message. */
    public static final int NO_HANDLER = -1;

    /** The part of a hash that is the slot of a {@link #keyed} recipient: enough for the partitions of any domain. */
    private static final int KEY_SLOTS = 0xFFFF;

    private final ActorTypeDefinition<A> definition;
    private final KeyHomes homes;
    private final int number;
    private final boolean hasBeans;
    /** Handler numbers by message tag. */
    private final int[] handlers;
    /** One of the messages that spawn instances; null if nothing does. */
    private @Nullable MessageType birth;
    private final SlotReservations reservations;
    /** Null if the instances have no key. */
    private final @Nullable KeyFormat keyFormat;
    private final Sharding sharding;
    /** The key and its class; both are null if the instances have none. The definition makes a new object at each call. */
    private final @Nullable KeyDefinition declaredKey;
    private final @Nullable Class<?> keyClass;
    /** Null unless kay generates numbers as keys. */
    private final @Nullable SpentKeys spentKeys;
    /** Those of all domains but the youngest, or none. Volatile: set by the cluster, read by any sender. */
    private volatile List<KeyFilter> keyFilters = List.of();
    private final Mailbox[] mailboxes;
    private final PanicScope panicScope;
    /** Set while the system is built. */
    private boolean undoes;
    private boolean keepsOrder;
    private boolean publishes;
    /** Set while the system is built, and cleared after a replay, before any new message is let in. */
    private boolean journaled;
    /** Volatile: written by threads that panic or resume, read by every owner before each user message. */
    private volatile boolean paused;

    /**
     * Registers a type.
     *
     * @param domain number of this domain
     * @param homes where instances with a key live
     * @param count number of its partitions, a power of two
     * @param firstLane lane of its first partition
     */
    RegisteredType(ActorTypeDefinition<A> definition, int domain, KeyHomes homes, int number, PanicScope panicScope,
            MessageTypes messages, int count, int firstLane, MailboxFactory factory) {
        this.definition = definition;
        this.number = number;
        this.hasBeans = !definition.type().getName().startsWith("io.kay.")
                && Arrays.stream(definition.type().getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() > 0);
        handlers = new int[messages.size()];
        Arrays.fill(handlers, NO_HANDLER);
        for (int handler = 0; handler < definition.handled().size(); handler++) {
            MessageType handled = messages.ofClass(definition.handled().get(handler).type());
            handlers[handled.tag()] = handler;
            if (handled.codec().kind() == MessageCodec.Kind.SPAWNING) {
                birth = handled;
            }
        }
        this.panicScope = panicScope;
        KeyDefinition key = definition.key();
        keyFormat = key == null ? null : new KeyFormat(definition.name(), key.name(), definition.layout());
        reservations = new SlotReservations(domain, number, definition.name(), key == null ? 1 : count);
        this.homes = homes;
        declaredKey = key;
        keyClass = key == null ? null : key.type();
        sharding = new Sharding(definition, keyFormat);
        spentKeys = key == null || !Number.class.isAssignableFrom(key.type()) ? null
                : Creation.declaredBy(definition)
                        .map(generated -> new SpentKeys(generated.from(), Creation.highest(key.type())))
                        .orElse(null);
        mailboxes = new Mailbox[count];
        Arrays.setAll(mailboxes, index -> factory.mailbox(this, index, firstLane + index));
    }

    /** Creates the mailboxes of partitions. */
    interface MailboxFactory {

        Mailbox mailbox(RegisteredType<?> type, int index, int lane);
    }

    public ActorTypeDefinition<A> definition() {
        return definition;
    }

    /** The class of the actors. */
    public Class<A> type() {
        return definition.type();
    }

    public String name() {
        return definition.name();
    }

    /** What is paused when a handler throws. */
    public PanicScope panicScope() {
        return panicScope;
    }

    /** Gives it the policy {@link io.kay.failure.FailurePolicy#UNDO}. Before its partitions are made. */
    public void undoFailures(boolean keepOrder) {
        undoes = true;
        keepsOrder = keepOrder;
    }

    /**
     * Sets whether a journal is replayed. The journal does not record which calls were undone, so meanwhile
     * each failure is a panic that leaves the state and the effects of its call as they are.
     */
    public void journaled(boolean value) {
        journaled = value;
    }

    /** Whether the policy {@link io.kay.failure.FailurePolicy#UNDO} applies to it. */
    public boolean undoes() {
        return undoes && !journaled;
    }

    /** Notes that its handlers may publish events or tasks. While the system is built. */
    public void markPublisher() {
        publishes = true;
    }

    public boolean publishes() {
        return publishes;
    }

    /** Whether it is a class of the application whose constructor takes something. */
    public boolean hasBeans() {
        return hasBeans;
    }

    /** The time of its {@code @ExpireWhenIdle}; empty if it has none. */
    public Optional<Duration> idleTime() {
        return definition().alarms()
                .stream()
                .filter(AlarmDefinition::idle)
                .findFirst()
                .map(alarm -> Duration.of(alarm.period(), ChronoUnit.MICROS));
    }

    /** Whether a call that throws leaves neither changes nor effects. Only the replay of a journal prevents that. */
    public boolean withdraws() {
        return !journaled;
    }

    /** Refuses what only a type with the policy undo can do. */
    public String needsUndo(String what) {
        return name() + " " + what + ", which needs the failure policy undo. " + (journaled
                ? "A journal is being replayed, whose run had only panics"
                : "It has the policy panic: remove that from kay.failures (builder: failurePolicy), or annotate the"
                        + " type with @OnFailure(FailurePolicy.UNDO)");
    }

    /** Whether it {@link #undoes}, and no message may overtake one that has failed. */
    public boolean keepsOrder() {
        return keepsOrder;
    }

    /** Whether only essential messages are handled. */
    public boolean isPaused() {
        return paused;
    }

    public void paused(boolean value) {
        paused = value;
    }

    public int number() {
        return number;
    }

    /** Whether it has a handler for the message. */
    public boolean understands(MessageType message) {
        return handlers[message.tag()] != NO_HANDLER;
    }

    public int handler(short tag) {
        return handlers[tag];
    }

    public SlotReservations reservations() {
        return reservations;
    }

    // Keys

    /** The numbers that must not become generated keys in this domain; null if the type generates no numbers. */
    public @Nullable SpentKeys spentKeys() {
        return spentKeys;
    }

    /** One of the messages that spawn instances. */
    public MessageType birth() {
        return Objects.requireNonNull(birth, name());
    }

    /** How rows contain keys; null if the instances have none. */
    public @Nullable KeyFormat keyFormat() {
        return keyFormat;
    }

    /**
     * Whichever instance has a key.
     *
     * @throws IllegalArgumentException if the instances have no key, or none of that type
     */
    public KeyedRecipient recipient(Object key) {
        if (isNumber(key)) {
            long value = ((Number) key).longValue();
            long hash = KeyFormat.hash(value);
            byte[] suffix = new byte[KeySuffix.OF_NUMBER];
            var _ = KeySuffix.write(EncodedMessage.open(suffix), 0, value, hash);
            return new KeyedRecipient(keyedByNumber(hash), suffix);
        }
        KeyDefinition declared = declaredKey;
        if (declared == null) {
            throw new IllegalArgumentException(name() + " has no key; annotate the getter of one with @Key");
        }
        if (!declared.type().isInstance(key)) {
            throw new IllegalArgumentException("The key of " + name() + " is of type "
                    + declared.type().getSimpleName() + ", but the given one is of type "
                    + key.getClass().getSimpleName());
        }
        byte[] suffix = KeySuffix.of(Objects.requireNonNull(keyFormat).encode(declared.parts(key)));
        return new KeyedRecipient(keyed(suffix), suffix);
    }

    /** Whether a value is a key of this type, and a number. Such a key has no shard key and no tag. */
    public boolean isNumber(Object key) {
        return key instanceof Integer ? keyClass == Integer.class || keyClass == Long.class
                : key instanceof Long && keyClass == Long.class;
    }

    /** As {@link #keyed}, for the hash of a key that {@linkplain #isNumber is a number}. */
    long keyedByNumber(long hash) {
        return keyedIn(firstHome(hash, hash), hash);
    }

    /** The recipient, in the domain that is asked first, of messages to the key whose suffix ends these bytes. */
    public long keyed(byte[] withSuffix) {
        MemorySegment bytes = MemorySegment.ofArray(withSuffix);
        return keyedIn(firstHome(bytes, withSuffix.length), KeySuffix.hash(bytes, withSuffix.length));
    }

    /** The domain that is asked first for the key in a suffix that ends at an offset. */
    public int firstHome(MemorySegment bytes, long end) {
        return firstHome(KeySuffix.hash(bytes, end), shardHash(bytes, end));
    }

    private int firstHome(long hash, long shard) {
        return keyFilters.isEmpty() || mayBeOlder(hash) ? homes.first(shard) : homes.last(shard);
    }

    /** As {@link #keyed}, but in the oldest domain that may ever have had the key, whatever its filter says. */
    public long keyedInOldest(byte[] suffix) {
        MemorySegment bytes = MemorySegment.ofArray(suffix);
        return keyedIn(homes.first(shardHash(bytes, suffix.length)), KeySuffix.hash(bytes, suffix.length));
    }

    private boolean mayBeOlder(long hash) {
        for (KeyFilter filter : keyFilters) {
            if (filter.mayContain(number, hash)) {
                return true;
            }
        }
        return false;
    }

    /** The hash that places the key in a suffix that ends at an offset. */
    public long shardHash(MemorySegment bytes, long end) {
        return sharding.hash(bytes, end);
    }

    /** Takes the filters of all domains but the youngest. Call it before the first message, which must not be overtaken. */
    public void useKeyFilters(List<KeyFilter> filters) {
        if (filters.stream().allMatch(filter -> filter.covers(this))) {
            keyFilters = filters;
        }
    }

    /** A recipient by key, in the next domain after this one that may have the key; none if there is no other. */
    public long keyedAfter(KeyedRecipient recipient) {
        MemorySegment suffix = MemorySegment.ofArray(recipient.suffix());
        long hash = KeySuffix.hash(suffix, suffix.byteSize());
        int next = homes.next(shardHash(suffix, suffix.byteSize()));
        return next == KeyHomes.NONE ? Id.none().bits() : keyedIn(next, hash);
    }

    /** As {@link #keyed}, in another domain that may have the key. */
    public long keyedIn(int domain, long hash) {
        return Id.bits(domain, number, (int) hash & KEY_SLOTS, 0);
    }

    /** The key of an instance that a record spawns. */
    public KeyedRecipient keyOf(Object spawning) {
        return recipient(Objects.requireNonNull(declaredKey).of(spawning));
    }

    /**
     * Checks the key behind the payload of a message that another process sent, see {@link KeySuffix#check}. Returns where
     * it begins.
     *
     * @throws MalformedMessageException if it is none, or if the instances have no key
     */
    public int checkKey(MemorySegment bytes, int from, int end) {
        if (keyFormat == null) {
            throw new MalformedMessageException(name(), "a message by key, but the type has none");
        }
        return KeySuffix.check(bytes, from, end, keyFormat);
    }

    /** The partition of the instance whose key has a hash. */
    int partition(long hash) {
        return (int) hash & (mailboxes.length - 1);
    }

    /** By partition. */
    public List<Mailbox> mailboxes() {
        return List.of(mailboxes);
    }

    /** The mailbox of an instance's partition. */
    Mailbox mailbox(long id) {
        return mailboxes[Id.slot(id) & (mailboxes.length - 1)];
    }

    /** Number of instances alive, as of the last turns. */
    public long count() {
        return Arrays.stream(mailboxes).mapToLong(mailbox -> mailbox.counters().instances()).sum();
    }

    @Override
    public String toString() {
        return name();
    }
}
