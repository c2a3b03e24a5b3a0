package io.kay.internal.door;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.StoredName;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;

/**
 * The classes of one-way messages that one domain does not take at present, as they would add to something that is full.
 * Any thread.
 *
 * <p>A question fails in its handler if there is no room. A one-way message is acknowledged before its handler runs, so
 * it must be refused when it is sent, and nothing tells then what the handler will do. So the first message of a class
 * that goes beyond a limit is handled, and <em>blocks</em> its class. A message whose handler sends a blocked one blocks
 * its own class in turn. All other classes pass, such as those that make room.
 *
 * <p>A block lasts as long as its reason. Other domains hear of both each second. Only a domain that sees the shortage
 * itself renews the reason, so blocks cannot keep each other alive.
 *
 * <p>A {@linkplain Congestion congested} inbox blocks classes too, also those of questions. It may have room again the
 * next moment, so their senders wait, no handler fails, and other domains hear of its end at once.
 */
public final class Overload {

    private static final String SERVICE = "overload-1";
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration LEASE = PERIOD.multipliedBy(3);
    private static final Duration CONGESTION_PERIOD = Duration.ofMillis(10);
    /** The reason of each congestion begins with this. */
    private static final String CONGESTION = "Handlers or other domains have filled the inbox of ";
    /** Told in the place of whether a shortage lasts. */
    private static final String ENDED = "ended";

    private final TimeSource time;
    /** By the name of a class, the reason why it is blocked: as found here, and as heard from other domains. */
    private final Map<String, String> ownBlocks = new ConcurrentSkipListMap<>();
    private final Map<String, String> heardBlocks = new ConcurrentHashMap<>();
    /** By reason, whether the shortage lasts here, and until when it is taken to last elsewhere. */
    private final Map<String, BooleanSupplier> shortages = new ConcurrentHashMap<>();
    private final Map<String, Long> leases = new ConcurrentHashMap<>();
    /** The reasons of the congestions whose end the other domains have yet to hear of. */
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    /** Volatile: written under the monitor, read by each sender. A review is due while it is set. */
    private volatile boolean active;
    private BiConsumer<Duration, Runnable> clock = (_, _) -> {};
    private Supplier<Collection<Integer>> others = List::of;
    private DomainCalls calls = new DomainCalls();

    public Overload(TimeSource time) {
        this.time = time;
    }

    /** Sets what runs an action after a delay. Before the first turn. */
    public void reviewBy(BiConsumer<Duration, Runnable> after) {
        clock = after;
    }

    /** Shares the blocks with the other domains of a cluster. Before the first turn. */
    public void connect(DomainCalls ofDomain, Supplier<Collection<Integer>> otherDomains) {
        calls = ofDomain;
        others = otherDomains;
        calls.serve(SERVICE, this::hear);
    }

    /** Whether any class may be blocked. This is all that a sender pays at other times. */
    public boolean isActive() {
        return active;
    }

    /** Why messages of a class are not taken; null if they are. */
    public @Nullable String whyBlocked(Class<?> message) {
        if (!active) {
            return null;
        }
        String own = ownBlocks.get(StoredName.of(message));
        if (own != null && holds(own)) {
            return own;
        }
        String heard = heardBlocks.get(StoredName.of(message));
        return heard != null && holds(heard) ? heard : null;
    }

    /** As {@link #whyBlocked}, if the reason is a congestion. */
    public @Nullable String whyCongested(Class<?> message) {
        String reason = whyBlocked(message);
        return reason != null && isCongestion(reason) ? reason : null;
    }

    /** Whether a reason that {@link #whyBlocked} has given lets senders wait, and handlers go on. */
    public static boolean isCongestion(String reason) {
        return reason.startsWith(CONGESTION);
    }

    /** Blocks a class for as long as an inbox is congested. */
    void congest(Class<?> message, String inbox, BooleanSupplier lasts) {
        String reason = CONGESTION + inbox + " (kay.inbox.total-limit)";
        block(message, reason, lasts);
        if (!others.get().isEmpty() && watched.add(reason)) {
            clock.accept(CONGESTION_PERIOD, () -> watch(reason));
        }
    }

    private void watch(String reason) {
        if (holdsHere(reason)) {
            clock.accept(CONGESTION_PERIOD, () -> watch(reason));
            return;
        }
        synchronized (this) {
            watched.remove(reason);
            ownBlocks.values().removeIf(reason::equals);
        }
        tell(ENDED + " " + ENDED + " " + reason);
    }

    private boolean holds(String reason) {
        Long until = leases.get(reason);
        return (until != null && until - time.nanoTime() > 0) || holdsHere(reason);
    }

    private boolean holdsHere(String reason) {
        BooleanSupplier lasts = shortages.get(reason);
        return lasts != null && lasts.getAsBoolean();
    }

    /** Blocks a class for as long as a shortage lasts. The reason is one line, and the same text for the same shortage. */
    public synchronized void block(Class<?> message, String reason, BooleanSupplier lasts) {
        shortages.put(reason, lasts);
        blockToo(message, reason);
    }

    /** Blocks a class for a reason that {@link #whyBlocked} has given. */
    public synchronized void blockToo(Class<?> message, String reason) {
        String former = ownBlocks.get(StoredName.of(message));
        if (former != null && isCongestion(reason) && holds(former)) {
            return; // it must not take the place of a graver reason
        }
        ownBlocks.put(StoredName.of(message), reason);
        if (former == null || (isCongestion(reason) && !former.equals(reason))) {
            clock.accept(Duration.ZERO, this::tellOthers);
        }
        activate();
    }

    private void activate() {
        if (!active) {
            active = true;
            clock.accept(PERIOD, this::review);
        }
    }

    private void review() {
        synchronized (this) {
            ownBlocks.values().removeIf(reason -> !holds(reason));
            heardBlocks.values().removeIf(reason -> !holds(reason));
            active = !ownBlocks.isEmpty() || !heardBlocks.isEmpty();
            if (active) {
                clock.accept(PERIOD, this::review);
            }
        }
        tellOthers();
    }

    /** Sends a line for each block: the class, whether the shortage is in this domain, and the reason. */
    private void tellOthers() {
        if (ownBlocks.isEmpty()) {
            return;
        }
        tell(ownBlocks.entrySet()
                .stream()
                .map(block -> block.getKey() + " " + holdsHere(block.getValue()) + " " + block.getValue())
                .collect(Collectors.joining("\n")));
    }

    private void tell(String lines) {
        byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
        for (int domain : others.get()) {
            var _ = calls.call(domain, SERVICE, bytes, PERIOD); // the next review repeats it, or the lease ends
        }
    }

    private synchronized CompletableFuture<byte[]> hear(byte[] lines) {
        new String(lines, StandardCharsets.UTF_8).lines().map(line -> line.split(" ", 3)).forEach(block -> {
            if (block[1].equals(ENDED)) {
                leases.remove(block[2]);
                return;
            }
            heardBlocks.put(block[0], block[2]);
            if (Boolean.parseBoolean(block[1])) {
                leases.put(block[2], time.nanoTime() + LEASE.toNanos());
            }
        });
        activate();
        return CompletableFuture.completedFuture(new byte[0]);
    }
}
