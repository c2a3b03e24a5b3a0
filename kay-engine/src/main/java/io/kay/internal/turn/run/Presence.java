package io.kay.internal.turn.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import io.kay.Id;
import io.kay.Message;
import io.kay.Timer;
import io.kay.domain.DomainListener.DomainGone;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Outbox;
import io.kay.internal.timer.HandlerTimers;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.Repeat;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;
import io.kay.subscription.PageWatcher;
import io.kay.subscription.SubscriptionListener;
import io.kay.subscription.SubscriptionListener.Ended;

/**
 * Tells single instances of one partition that a subscriber or a page is gone. Owner only.
 *
 * <p>Each notice that is owed is kept as a timer which is never due. So it is undone, committed and moved with the change
 * that has put the visitor on the instance's list. When the visitor goes, the timer ends and its message is sent. A start
 * finds these timers: no subscription has survived it, but pages may have.
 */
public final class Presence {

    private static final Duration NEVER_DUE = Duration.ofDays(100 * 365);

    /** A page's last message may wait at a lock or pass other instances, and so come after the news of its end. */
    private static final long LATE_NANOS = 60_000_000_000L;

    private final TurnState turn;
    private final MessageLoop loop;
    private final Uuids uuids;
    private final Supplier<HandlerTimers> timers;
    private final MessageTypes messages;
    private final TimeSource time;
    private final boolean listens;
    private final boolean watchesPages;

    /** A page is named by the notice of its end. Both maps have the same pairs of page and instance. */
    private final Map<DomainGone, Set<Long>> watchers = new LinkedHashMap<>();
    private final Map<Long, Map<DomainGone, Timer>> watched = new HashMap<>();

    /** When the pages have gone that did so lately, the oldest first. */
    private final LinkedHashMap<DomainGone, Long> lately = new LinkedHashMap<>();

    Presence(TurnState turn, MessageLoop loop, Uuids uuids, Supplier<HandlerTimers> timers, MessageTypes messages,
            TimeSource time) {
        this.turn = turn;
        this.uuids = uuids;
        this.timers = timers;
        this.loop = loop;
        this.messages = messages;
        this.time = time;
        this.listens = SubscriptionListener.class.isAssignableFrom(turn.type().type());
        this.watchesPages = PageWatcher.class.isAssignableFrom(turn.type().type());
    }

    /** Takes up the notices that an earlier start has owed. Before the first turn. */
    void begin(PartitionTimers stored) {
        if (listens && messages.contains(Ended.class)) {
            stored.unnamed(messages.ofClass(Ended.class).tag())
                    .forEach((timer, spec) -> tellSoon(timer, spec.to(), read(Ended.class, spec.payload())));
        }
        if (watchesPages && messages.contains(DomainGone.class)) {
            stored.unnamed(messages.ofClass(DomainGone.class).tag())
                    .forEach((timer, spec) -> add(read(DomainGone.class, spec.payload()), spec.to(), timer));
            turn.store().beforeRemoval(this::dies);
            loop.filterBroadcasts(this::takes);
        }
    }

    private <M> M read(Class<M> type, byte[] payload) {
        return type.cast(messages.ofClass(type).codec().read(EncodedMessage.open(payload), 0));
    }

    // Subscriptions

    /** See {@link io.kay.World#subscription}. */
    public long subscription() {
        requireTrait(listens, SubscriptionListener.class, "world.subscription()");
        Block block = loop.runningBlock();
        int offset = block == null ? -1 : loop.runningOffset(block);
        if (block == null || offset < 0) {
            throw noFirstCall();
        }
        long instance = turn.dispatcher().id();
        if (wasStored(block, offset)) {
            long unused = SubscriptionNumbers.shown(uuids.next().getLeastSignificantBits());
            send(instance, new Ended(unused));
            return unused;
        }
        if (Envelope.kind(block, offset) != Envelope.QUESTION
                || !SubscriptionNumbers.isOfSubscription(Envelope.asker(block, offset),
                        Envelope.number(block, offset))) {
            throw noFirstCall();
        }
        long subscription = Envelope.number(block, offset);
        Ended ended = new Ended(SubscriptionNumbers.shown(subscription));
        Timer timer = owe(instance, ended);
        turn.runner().call().whenKept(() -> {
            if (!turn.emissions().onEnd(subscription, () -> tellSoon(timer, instance, ended))) {
                timers.get().end(timer); // the handler has asked twice
            }
        });
        return ended.subscription();
    }

    /** Whether the running question has lost its asker, as one does that waits in a snapshot. Its subscription is over. */
    private boolean wasStored(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        return kind == Envelope.QUESTION ? Envelope.number(block, offset) == PendingAsks.NOBODY
                : kind == Envelope.MESSAGE
                        && messages.of(Envelope.tag(block, offset)).codec().kind() == MessageCodec.Kind.QUESTION;
    }

    private IllegalStateException noFirstCall() {
        return new IllegalStateException(turn.type().name() + " uses world.subscription() in a call that begins no"
                + " subscription; name its method as the first call, as in subscribe(to, values, room -> room.enter())");
    }

    /** Any thread. */
    private void tellSoon(Timer timer, long instance, Ended ended) {
        turn.mailbox().execute(() -> tell(timer, instance, ended), _ -> {});
    }

    // Pages

    /** See {@link io.kay.World#watchPage}. */
    public void watch(Id<?> page) {
        requireTrait(watchesPages, PageWatcher.class, "world.watchPage");
        int domain = Id.domain(page.bits());
        if (page.isNone() || page.isAll() || !OtherDomains.isGuest(domain)) {
            throw new IllegalArgumentException(page + " is not in a page; watch the id that a page has sent");
        }
        int incarnation = Id.incarnation(page.bits());
        DomainGone gone = new DomainGone(domain, domain, incarnation, incarnation + 1);
        long instance = turn.dispatcher().id();
        forgetOldPages();
        if (lately.containsKey(gone)) {
            send(instance, gone);
        } else if (!watchers.getOrDefault(gone, Set.of()).contains(instance)) {
            Timer timer = owe(instance, gone);
            turn.runner().call().whenKept(() -> add(gone, instance, timer));
        }
    }

    private void add(DomainGone page, long instance, Timer timer) {
        if (turn.store().find(instance) != InstanceStore.NONE
                && watchers.computeIfAbsent(page, _ -> new LinkedHashSet<>(2)).add(instance)) {
            watched.computeIfAbsent(instance, _ -> new HashMap<>(2)).put(page, timer);
        } else {
            timers.get().end(timer);
        }
    }

    /** If a broadcast says that pages are gone, tells their watchers instead of all instances, and returns true. */
    private boolean takes(Block block, int offset) {
        MessageCodec<?> codec = messages.of(Envelope.tag(block, offset)).codec();
        if (codec.type() != DomainGone.class) {
            return false;
        }
        DomainGone gone = (DomainGone) codec.read(block, offset + Envelope.size(Envelope.kind(block, offset)));
        if (gone.first() == gone.last() && gone.before() == gone.from() + 1) {
            forgetOldPages();
            lately.putIfAbsent(gone, time.nanoTime());
            tellWatchers(gone);
        } else {
            List.copyOf(watchers.keySet())
                    .stream()
                    .filter(page -> page.first() >= gone.first() && page.first() <= gone.last()
                            && page.from() >= gone.from() && page.from() < gone.before())
                    .forEach(this::tellWatchers);
        }
        return true;
    }

    private void forgetOldPages() {
        long now = time.nanoTime();
        while (!lately.isEmpty() && now - lately.firstEntry().getValue() > LATE_NANOS) {
            lately.pollFirstEntry();
        }
    }

    private void tellWatchers(DomainGone page) {
        for (long instance : Objects.requireNonNullElse(watchers.remove(page), Set.<Long>of())) {
            Map<DomainGone, Timer> pages = Objects.requireNonNull(watched.get(instance));
            tell(Objects.requireNonNull(pages.remove(page)), instance, page);
            if (pages.isEmpty()) {
                watched.remove(instance);
            }
        }
    }

    private void dies(int row) {
        long instance = turn.store().id(row);
        Map<DomainGone, Timer> pages = watched.remove(instance);
        if (pages != null) {
            pages.forEach((page, timer) -> {
                timers.get().end(timer);
                watchers.computeIfPresent(page, (_, all) -> all.remove(instance) && all.isEmpty() ? null : all);
            });
        }
    }

    // Notices

    private void requireTrait(boolean present, Class<?> trait, String use) {
        if (!present) {
            throw new IllegalStateException(
                    turn.type().name() + " uses " + use + "; let it implement " + trait.getName());
        }
    }

    @SuppressWarnings("unchecked") // the type has the trait of the notice
    private Timer owe(long instance, Message<?> notice) {
        return timers.get().set(null, Repeat.ONCE, NEVER_DUE, new Id<>(instance), (Message<Object>) notice);
    }

    /** Both happen between two cuts, so each commit has the notice in exactly one place. */
    private void tell(Timer timer, long instance, Message<?> notice) {
        if (turn.store().find(instance) != InstanceStore.NONE) {
            send(instance, notice);
        }
        timers.get().end(timer);
    }

    private void send(long instance, Message<?> notice) {
        Outbox outbox = turn.runner().outbox();
        outbox.send(instance, outbox.find(notice), notice);
    }
}
