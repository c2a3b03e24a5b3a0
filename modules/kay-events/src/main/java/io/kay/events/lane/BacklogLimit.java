package io.kay.events.lane;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.kay.ActorSystem;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.Publisher;
import io.kay.internal.extension.StoredQueue;
import io.kay.internal.inspect.MemoryView;

/**
 * Refuses the calls that publish for a listener with too many waiting events, before these fill the memory. The lanes may
 * be on other pods, so it asks them in the background, and only while events are published or refused. A burst
 * is faster than that, so the engine also counts the events that no answer covers yet. Any thread.
 *
 * <p>A listener may itself make a call that publishes for it, and could then never shorten its backlog. No handler knows
 * its caller. But the listener's lane shows the refusal as its failure, and that class of message passes from then on.
 */
public final class BacklogLimit {

    private static final Log logger = LogFactory.getLog(BacklogLimit.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration WHILE_REFUSING = Duration.ofMillis(250);
    private static final Duration DURING_BURST = Duration.ofMillis(1);
    /** How long a message passes after a listener was last seen to need it. It is longer than a lane's backoff. */
    private static final Duration EXEMPTION = Duration.ofSeconds(40);
    /** Even in a full memory, the events of each listener get this part of the limit. */
    private static final int ALLOWANCE_PART = 64;
    /** About what an event has besides its JSON. */
    private static final int LINE_BYTES = 100;
    private static final Pattern REFUSAL =
            Pattern.compile("(\\S+)" + StoredQueue.PUBLISHES_FOR + "listener \"([^\"]+)\"");
    private static final String WAY_OUT = ". Mend the listener, skip its events, or raise the limit";

    /**
     * What is too much for one listener.
     *
     * @param what continues a sentence about the listener
     * @param publishers the only ones that are refused, as their events are set aside; empty if all are refused
     */
    private record Excess(String what, Set<Long> publishers) {}

    private record Exemption(String subject, String listener) {}

    /** The events that no look has seen. All listeners share the inbox of the lanes, and so this count too. */
    private final class Unseen implements StoredQueue {

        private final String listener;

        Unseen(String listener) {
            this.listener = listener;
        }

        @Override
        public String title() {
            return "listener \"" + listener + "\"";
        }

        @Override
        public List<Class<?>> keepers() {
            return List.of(Lane.class, Page.class);
        }

        @Override
        public long bytes(int domain, long ofKeepers) {
            return Math.max(0, published.get() - seen);
        }

        @Override
        public boolean isOverLimit() {
            return excesses.containsKey(listener);
        }
    }

    private final EventsRuntime runtime;
    private final long limit;
    private final AtomicBoolean looking = new AtomicBoolean();
    /** The bytes of all events that were let in. */
    private final AtomicLong published = new AtomicLong();
    private final Map<String, Unseen> queues = new ConcurrentHashMap<>();
    private final Map<Exemption, Long> exemptSince = new ConcurrentHashMap<>();
    /** Volatile, as are the next fields: written by the thread that looks, read by all publishers. */
    private volatile long looked = System.nanoTime();
    private volatile Map<String, Excess> excesses = Map.of();
    /** Beyond this part of {@link #published}, a look is due. Large events fill a memory within a period. */
    private volatile long nextLook;
    /** The part of {@link #published} that the last look has seen. Between looks there is too little else to count. */
    private volatile long seen = Long.MAX_VALUE;

    public BacklogLimit(EventsRuntime runtime, long limit) {
        this.runtime = runtime;
        this.limit = limit;
    }

    /** Lets an event in, or fails its publisher's call. Within that call. */
    public void admit(String listener, StoredEvent event, Publisher from) {
        long bytes = StoredEvent.bytesOf(event.json()) + LINE_BYTES;
        if ((published.get() + bytes > nextLook || System.nanoTime() - looked >= PERIOD.toNanos())
                && runtime.isRunning() && looking.compareAndSet(false, true)) {
            runtime.host()
                    .threads()
                    .accept(Thread.ofVirtual()
                            .name("kay-events-limit")
                            .inheritInheritableThreadLocals(false)
                            .unstarted(this::lookUntilThereIsRoom));
        }
        from.throttle().enqueue(queues.computeIfAbsent(listener, Unseen::new), bytes);
        refuseExcess(listener, event, from); // last, as the last reason says how long a class of messages is refused
        published.addAndGet(bytes);
    }

    private void refuseExcess(String listener, StoredEvent event, Publisher from) {
        Excess excess = excesses.get(listener);
        if (excess == null) {
            return;
        }
        Exemption exemption = new Exemption(from.throttle().subject(), listener);
        if (exemptSince.containsKey(exemption)) {
            return;
        }
        String reason =
                exemption.subject + StoredQueue.PUBLISHES_FOR + "listener \"" + listener + "\", which " + excess.what
                        + WAY_OUT;
        if (excess.publishers.isEmpty()) {
            from.throttle()
                    .refuseAll(reason,
                            () -> excess.equals(excesses.get(listener)) && !exemptSince.containsKey(exemption));
        } else if (excess.publishers.contains(event.publisher())) {
            from.throttle().refuse(reason);
        }
    }

    /** A backlog may be as large as the room that it leaves. So other work, such as its listener's, still finds some. */
    public long allowance() {
        MemoryView memory = runtime.memory();
        return Math.max(memory.roomBytes(), memory.limitBytes() / ALLOWANCE_PART);
    }

    Optional<String> whyRefusing(Backlog backlog) {
        return Optional.ofNullable(excesses.get(backlog.name()))
                .map(Excess::what)
                .or(() -> Optional.of(tooMany()).filter(_ -> backlog.waiting() > limit))
                .map(what -> describe(backlog.name(), what));
    }

    private static String describe(String listener, String what) {
        return "The listener \"" + listener + "\" " + what + ", so calls that publish for it are refused" + WAY_OUT;
    }

    private String tooMany() {
        return "has more than " + limit + " waiting events (kay.events.limit)";
    }

    /** Otherwise the first call after a quiet time would be refused for a backlog that is long gone. */
    private void lookUntilThereIsRoom() {
        try {
            seen = published.get();
            look();
            while ((!excesses.isEmpty() || published.get() > nextLook) && runtime.isRunning()) {
                Thread.sleep(excesses.isEmpty() ? DURING_BURST : WHILE_REFUSING);
                look();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            seen = Long.MAX_VALUE;
            looked = System.nanoTime();
            looking.set(false);
        }
    }

    private void look() {
        long before = published.get();
        try {
            nextLook = before + runtime.memory().limitBytes() / ALLOWANCE_PART / Lanes.COUNT;
            ActorSystem system = runtime.system();
            Map<String, List<Lane.Weight>> lanes = system.collect(system.all(Lane.class), new Lane.Weigh(),
                    Collectors.groupingBy((Lane.Weight lane) -> lane.name().listener())).join();
            Map<String, Excess> found = new TreeMap<>();
            lanes.forEach((listener, own) -> excess(own).ifPresent(excess -> found.put(listener, excess)));
            lanes.keySet().retainAll(found.keySet());
            exempt(lanes);
            Map<String, Excess> former = excesses;
            excesses = Map.copyOf(found);
            log(former, found);
        } catch (RuntimeException e) { // a domain is away, and the last finding stands
            logger.debug("The backlogs of listeners are not known", e);
        }
        seen = before;
    }

    private Optional<Excess> excess(List<Lane.Weight> lanes) {
        return whatIsTooMuch(lanes.stream().filter(lane -> !lane.name().isSide()).toList())
                .map(what -> new Excess(what, Set.of()))
                .or(() -> whatIsTooMuch(lanes).map(what -> new Excess(what, lanes.stream()
                        .filter(lane -> lane.name().isSide() && lane.waiting() > 0)
                        .map(Lane.Weight::publisher)
                        .collect(Collectors.toSet()))));
    }

    private Optional<String> whatIsTooMuch(List<Lane.Weight> lanes) {
        if (lanes.stream().mapToLong(Lane.Weight::waiting).sum() > limit) {
            return Optional.of(tooMany());
        }
        return lanes.stream().mapToDouble(lane -> (double) lane.chars() / lane.allowance()).sum() > 1
                ? Optional.of("has more waiting events than fit the memory (kay.memory-limit)")
                : Optional.empty();
    }

    /** Only full listeners that wait for each other, or for themselves, need an exemption. Any other just waits. */
    private void exempt(Map<String, List<Lane.Weight>> full) {
        Set<String> refused = new HashSet<>();
        Set<Exemption> wanted = new HashSet<>();
        full.forEach((listener, lanes) -> lanes.forEach(lane -> {
            Matcher refusal = REFUSAL.matcher(lane.failure());
            if (refusal.find()) {
                refused.add(listener);
                wanted.add(new Exemption(refusal.group(1), refusal.group(2)));
            }
        }));
        long now = System.nanoTime();
        wanted.stream().filter(one -> refused.contains(one.listener)).forEach(one -> exemptSince.put(one, now));
        exemptSince.entrySet()
                .removeIf(
                        one -> !full.containsKey(one.getKey().listener) || now - one.getValue() > EXEMPTION.toNanos());
    }

    private static void log(Map<String, Excess> before, Map<String, Excess> found) {
        found.forEach((listener, excess) -> {
            if (!before.containsKey(listener)) {
                logger.warn(describe(listener, excess.what));
            }
        });
        before.keySet()
                .stream()
                .filter(listener -> !found.containsKey(listener))
                .forEach(listener -> logger.info("The listener \"" + listener + "\" takes events again"));
    }
}
