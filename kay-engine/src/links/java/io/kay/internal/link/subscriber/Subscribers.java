package io.kay.internal.link.subscriber;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.emit.EmittedClass;
import io.kay.internal.emit.Feeds;
import io.kay.internal.emit.SubscriberBudget;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.run.Partitions;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.SubscriptionStatistics;

/** The subscriptions that the subscribers of one system have, to instances of any domain. Any thread. */
public final class Subscribers implements SubscriberBudget.Holder {

    final Timers timers;
    final TimeSource time;
    final Deliveries deliveries;
    final Laggards laggards;
    final SubscriberBudget.Account budget;
    final LongAdder received = new LongAdder();
    final LongAdder delivered = new LongAdder();

    private final Parts parts;
    private final Registry registry;
    private final Limits limits;
    private final KeepAlives keepAlives;
    private final Map<List<Class<?>>, ValueReader> readers = new ConcurrentHashMap<>();

    /** The lock of this object guards all that follows. It is taken before that of a {@link FeedReader}. */
    private final Map<Integer, FeedReader> feeds = new HashMap<>();
    private final Set<Subscription<?>> open = new LinkedHashSet<>();
    private final Map<Reason, Long> lost = new EnumMap<>(Reason.class);
    private final SplittableRandom feedNumbers;
    private boolean stopped;

    /** The parts of a system that subscribers use. */
    public record Parts(Ingress ingress, Asks asks, Feeds feeds, Partitions partitions, DomainCalls calls,
            Timers timers, Callbacks callbacks, SubscriberBudget.Account budget) {}

    /**
     * What bounds subscribers.
     *
     * @param buffer the values that may wait for one of them although it does not gain on them
     * @param timeout that of a first call
     */
    public record Limits(int subscriptions, int buffer, Duration timeout) {}

    /**
     * Also serves the feeds of the system's own domain to other domains.
     *
     * @param start differs between the starts of a domain
     */
    public Subscribers(Parts parts, Limits limits, long start) {
        this.parts = parts;
        this.limits = limits;
        this.registry = parts.ingress.routing().registry();
        this.timers = parts.timers;
        this.time = parts.ingress.time();
        this.deliveries = new Deliveries(parts.callbacks, timers);
        this.laggards = new Laggards(timers, time);
        this.budget = parts.budget;
        this.keepAlives = new KeepAlives(parts.ingress, parts.asks, parts.partitions, parts.calls, timers,
                parts.callbacks);
        this.feedNumbers = new SplittableRandom(new SplittableRandom(start).nextLong() + registry.domain());
        for (Reason reason : Reason.values()) {
            lost.put(reason, 0L);
        }
        parts.calls.serve(FeedProtocol.SERVICE, bytes -> {
            FeedProtocol.Request request = FeedProtocol.Request.read(bytes);
            return RemoteFeed.serve(request, local(request.feed(), request.from()));
        });
    }

    private LocalFeed local(long number, int from) {
        return new LocalFeed(parts.feeds, parts.ingress, parts.partitions, number, from);
    }

    /** The actor type of an id or a key. Throws an {@code IllegalArgumentException} unless it names one instance. */
    public RegisteredType<?> typeOf(Object to) {
        long address = to instanceof KeyAddress<?> key ? registry.recipient(key).to() : ((Id<?>) to).bits();
        RegisteredType<?> type = registry.typeAnywhere(address);
        if (type == null || (to instanceof Id<?> id && (id.isAll() || id.isNone())) || !registry.isReachable(address)) {
            throw new IllegalArgumentException(to + " is not one instance on a server; subscribe to an id or a key");
        }
        return type;
    }

    /** The values of the instance with an id or a key. It checks the arguments, and does nothing else yet. */
    public <V> Flow.Publisher<V> publisher(Object to, Class<V> values, @Nullable Question<?, ?> first) {
        RegisteredType<?> type = typeOf(to);
        if (!type.undoes()) {
            throw new IllegalStateException(type.needsUndo("has subscribers"));
        }
        if (!values.isRecord() && !values.isInterface() && values != Record.class && values != Object.class) {
            throw new IllegalArgumentException(
                    "Only records are emitted, and no record is a " + values.getName()
                            + "; name a record or its interface");
        }
        ValueReader.recordsIn(values).forEach(EmittedClass::of);
        if (first != null) {
            requireOrdered(type, registry.finder().find(first.getClass()));
        }
        ValueReader reader = readers.computeIfAbsent(List.of(type.type(), values),
                _ -> new ValueReader(values,
                        Objects.requireNonNullElse(values.getClassLoader(), type.type().getClassLoader()),
                        parts.ingress.routing().refusals()));
        return subscriber -> {
            Subscription<V> subscription = new Subscription<>(this, Objects.requireNonNull(subscriber), values, reader);
            if (subscription.begin()) {
                attempt(subscription, () -> begin(subscription, type, to, first));
            }
        };
    }

    /** Keeps the instance with an id or a key from expiring when it is idle, until the result is run. */
    public Runnable keepAlive(Object to) {
        return keepAlives.keep(to);
    }

    /** The answer of a first call must show the state at one known point among the emitted values. */
    private static void requireOrdered(RegisteredType<?> type, MessageType first) {
        String obstacle = first.essential() ? "is essential"
                : first.codec().requestIdName() != null ? "has a request id"
                        : type.understands(first) && type.definition().answersLater(type.handler(first.tag()))
                                ? "answers later"
                                : null;
        if (obstacle != null) {
            throw new IllegalArgumentException(first.codec().name() + " " + obstacle + ", so values could be missed"
                    + " after its answer; begin the subscription with an ordinary call");
        }
    }

    private static void attempt(Subscription<?> subscription, UserCode.Action step) {
        Throwable thrown = UserCode.attempt(step);
        if (thrown != null) {
            fail(subscription, thrown);
        }
    }

    private static void fail(Subscription<?> subscription, Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        subscription.fail(switch (cause) {
            case DomainLostException _ -> new SubscriptionLostException(Reason.INTERRUPTED,
                    "The pod of the instance has failed while the subscription began; subscribe again");
            case ActorSystemStoppedException _ -> systemStopped();
            default -> cause;
        });
    }

    private static SubscriptionLostException systemStopped() {
        return new SubscriptionLostException(Reason.STOPPED, "The system has stopped; subscribe again, on another pod");
    }

    private void begin(Subscription<?> subscription, RegisteredType<?> type, Object to,
            @Nullable Question<?, ?> first) {
        admit(subscription);
        if (!(to instanceof KeyAddress<?> address)) {
            beginById(subscription, (Id<?>) to, first);
            return;
        }
        KeyedRecipient key = registry.recipient(address);
        KeyedSpawning<?> birth = firstUse(type, address.key());
        int home = onlyHome(key);
        if (home == KeyHomes.NONE || (birth == null && first == null)) {
            CompletableFuture<Optional<Id<Object>>> found = birth == null ? parts.asks.find(key)
                    : parts.asks.spawn(birth, Envelope.FIND_OR_SPAWN, limits.timeout).thenApply(Optional::of);
            UserCode.whenDone(found, (id, failure) -> parts.callbacks.run(() -> {
                if (id != null && id.isPresent()) {
                    attempt(subscription, () -> beginById(subscription, id.get(), first));
                } else {
                    fail(subscription, failure != null ? failure
                            : new NoSuchInstanceException("No " + type.name() + " has the key", type.name()));
                }
            }));
            return;
        }
        FeedReader feed = join(subscription, home);
        Asks asks = parts.asks.numbered(subscription.number);
        await(subscription, feed, first != null, key,
                first == null ? asks.spawn(Objects.requireNonNull(birth), Envelope.FIND_OR_SPAWN, limits.timeout)
                        : birth == null ? asks.ask(address, untyped(first), limits.timeout)
                                : asks.ask(birth, untyped(first), limits.timeout));
    }

    private static @Nullable KeyedSpawning<?> firstUse(RegisteredType<?> type, Object key) {
        boolean widens = key instanceof Integer && Objects.requireNonNull(type.definition().key()).type() == Long.class;
        return type.definition() instanceof PlainDefinition plain
                ? (KeyedSpawning<?>) plain.firstUse(widens ? (Object) ((Integer) key).longValue() : key)
                : null;
    }

    /**
     * The domain of a key, if it passes no message to that key on. Otherwise {@link KeyHomes#NONE}, as only the id
     * tells whose feed has the values. That is also so until this domain has heard who shares the keys.
     */
    private int onlyHome(KeyedRecipient key) {
        RegisteredType<?> type = Objects.requireNonNull(registry.typeAnywhere(key.to()));
        int first = Id.domain(type.keyed(key.suffix()));
        KeyHomes homes = registry.homes();
        boolean only = registry.isAlone() || (!homes.all().isEmpty()
                && first == homes.last(type.shardHash(MemorySegment.ofArray(key.suffix()), key.suffix().length)));
        return only ? first : KeyHomes.NONE;
    }

    private void beginById(Subscription<?> subscription, Id<?> id, @Nullable Question<?, ?> first) {
        FeedReader feed = join(subscription, Id.domain(id.bits()));
        await(subscription, feed, first != null, null,
                first == null ? feed.source().open(subscription.number, id.bits())
                        : parts.asks.numbered(subscription.number).ask(id, untyped(first), limits.timeout));
    }

    @SuppressWarnings("unchecked") // the public signatures have checked the recipient
    private static Question<Object, Object> untyped(Question<?, ?> question) {
        return (Question<Object, Object>) question;
    }

    /**
     * Lets a subscription begin when its domain has answered.
     *
     * @param key null if the call went to an id. A call to a key may have been passed on to a domain that has joined
     *     meanwhile, whose feed nobody fetches
     */
    private void await(Subscription<?> subscription, FeedReader feed, boolean hasList, @Nullable KeyedRecipient key,
            CompletableFuture<?> answer) {
        UserCode.whenDone(answer, (list, failure) -> {
            if (failure != null) {
                fail(subscription, failure);
            } else if (key != null && onlyHome(key) != feed.domain()) {
                subscription.fail(new SubscriptionLostException(Reason.INTERRUPTED,
                        "The cluster has changed while the subscription began; subscribe again"));
            } else {
                feed.answered(subscription);
                subscription.answered(hasList && list != null ? (List<?>) list : List.of());
            }
        });
    }

    private synchronized void admit(Subscription<?> subscription) {
        if (stopped) {
            throw systemStopped();
        } else if (open.size() >= limits.subscriptions) {
            throw new SubscriptionLostException(Reason.TOO_MANY, "This process has " + limits.subscriptions
                    + " subscriptions, which is its limit (kay.subscriptions.limit); subscribe again later, or raise it");
        } else if (!subscription.isReleased()) {
            open.add(subscription);
        }
    }

    private FeedReader join(Subscription<?> subscription, int domain) {
        FeedReader feed;
        synchronized (this) {
            if (stopped) {
                throw systemStopped();
            }
            feed = feeds.get(domain);
            if (feed != null && feed.add(subscription)) {
                return feed;
            }
            long number = SubscriptionNumbers.feed(feedNumbers.nextLong());
            feed = new FeedReader(this, domain == registry.domain() ? local(number, domain)
                    : new RemoteFeed(parts.calls, parts.callbacks, domain, number, registry.domain()), domain, number);
            feeds.put(domain, feed);
            var _ = feed.add(subscription);
        }
        feed.start();
        return feed;
    }

    synchronized void forget(int domain, FeedReader feed) {
        feeds.remove(domain, feed);
    }

    synchronized void released(Subscription<?> subscription) {
        open.remove(subscription);
    }

    synchronized void failed(Throwable reason) {
        if (reason instanceof SubscriptionLostException known) {
            lost.merge(known.reason(), 1L, Long::sum);
        }
    }

    @Override
    public void addBacklogs(List<SubscriberBudget.Backlog> all) {
        List<Subscription<?>> present;
        synchronized (this) {
            present = List.copyOf(open);
        }
        Backlogs backlogs = new Backlogs(time.nanoTime(), all);
        present.forEach(subscription -> subscription.addTo(backlogs));
        backlogs.finish();
    }

    int buffer() {
        return limits.buffer;
    }

    /** Ends all subscriptions, and refuses new ones. */
    public void stop() {
        List<FeedReader> fetching;
        List<Subscription<?>> left;
        synchronized (this) {
            stopped = true;
            fetching = List.copyOf(feeds.values());
            left = List.copyOf(open);
        }
        fetching.forEach(feed -> feed.end(Reason.STOPPED, "The system has stopped"));
        left.forEach(subscription -> subscription.fail(systemStopped()));
        deliveries.flush();
    }

    public synchronized SubscriptionStatistics statistics() {
        return new SubscriptionStatistics(open.size(), received.sum(), delivered.sum(),
                Collections.unmodifiableMap(new EnumMap<>(lost)));
    }
}
