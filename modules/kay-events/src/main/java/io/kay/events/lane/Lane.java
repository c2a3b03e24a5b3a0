package io.kay.events.lane;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.IdList;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.TextList;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.stored.EventJson;
import io.kay.events.stored.StoredEvent;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.lifecycle.Pauses;

/**
 * One ordered queue of a listener. Its events are in the head, which is being delivered, then in pages, then in the tail.
 *
 * <p>It needs no relay, lease or polling. Offloaded work begins only when its commit is durable, on the pod that owns the
 * lane, and the message of {@code orElseSend} comes even after a crash or a move.
 *
 * <p>The hash of the publisher's key or id chooses one of a listener's four lanes. A former owner may still deliver,
 * but its verdict is never committed. An event that keeps failing moves to one of the {@link SideLanes}.
 */
@ActorType(name = "KayEventLane", partitions = 1)
@UsesReserve
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
public abstract class Lane implements Actor<Lane> {

    /** The most events in a batch. */
    public static final int BATCH = 1000;
    /** A batch also ends with the event that reaches this length, so that it fits into a message. */
    private static final int BATCH_CHARS = 192 << 10;
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(100), Duration.ofSeconds(30));
    private static final Duration LATER = Duration.ofSeconds(1);
    /** How often an event fails before it is set aside. */
    private static final int ATTEMPTS = 3;

    /** What a lane waits for. */
    enum Phase {
        /** An event. It has none. */
        IDLE,
        /** Its alarm, while the tail fills. The head is empty. */
        LINGERING,
        /** Its first page. The head is empty. */
        FETCHING,
        /** The verdict on its head. */
        DELIVERING,
        /** Its alarm, to offer the head again. */
        BACKING_OFF,
        /** The end of a {@link Search}. */
        SEARCHING
    }

    record Name(String listener, int number) {

        boolean isSide() {
            return number >= Lanes.COUNT;
        }
    }

    record Open(@Key Name name) implements KeyedSpawning<Lane> {}

    record Append(@Hidden String line) implements Message<Lane> {}

    record Fetched(@Hidden String lines) implements Message<Lane> {}

    record Judged(Verdict verdict) implements Message<Lane> {}

    /** The verdict was lost, with a process or in a move. */
    record Interrupted() implements Message<Lane> {}

    /** From a side lane that has become empty. */
    record Drained(long publisher, UUID last) implements Message<Lane> {}

    record Weigh() implements Question<Lane, Weight> {}

    /** What the {@link BacklogLimit} needs to know. The allowance is that of the lane's pod. */
    record Weight(Name name, long publisher, long waiting, long chars, long allowance, String failure) {}

    @UsesReserve
    record Mend(String event, Repair repair) implements Question<Lane, Boolean> {}

    record Look() implements Question<Lane, Status> {}

    record Status(Name name, long waiting, Instant oldest, Optional<Failure> failure, String place, Id<Lane> id) {}

    private final Delivery delivery;
    private final Duration linger;

    /** A lane that has just delivered waits for {@code linger} before it offers a batch that is not full. */
    Lane(Delivery delivery, Duration linger) {
        this.delivery = delivery;
        this.linger = linger;
    }

    @Key
    abstract Name name();

    abstract Phase phase();

    abstract void phase(Phase value);

    /** Stored events, with line feeds between them. */
    @Hidden
    abstract String head();

    abstract void head(String value);

    abstract IdList<Page> pages();

    @Hidden
    abstract TextList tail();

    abstract int tailChars();

    abstract void tailChars(int value);

    abstract long waiting();

    abstract void waiting(long value);

    /** When the first waiting event was published; while a page is fetched, the last delivered one. */
    abstract Instant oldest();

    abstract void oldest(Instant value);

    abstract Position position();

    abstract void position(Position value);

    abstract boolean recorded();

    abstract void recorded(boolean value);

    /** An operator has dropped the events up to this number. */
    abstract long skippedThrough();

    abstract void skippedThrough(long value);

    /** The attempts at the first event that have failed or were interrupted. */
    abstract int attempts();

    abstract void attempts(int value);

    /** Why the first event has failed; empty if it has not. */
    abstract String failure();

    abstract void failure(String value);

    /** Where that was thrown. */
    abstract String place();

    abstract void place(String value);

    abstract Instant failingSince();

    abstract void failingSince(Instant value);

    abstract boolean diverged();

    abstract void diverged(boolean value);

    /** What the listener's database has instead of the position, if they have diverged. */
    abstract Position found();

    abstract void found(Position value);

    abstract boolean accepted();

    abstract void accepted(boolean value);

    /** The bytes of the waiting events. Earlier releases have counted fewer, or none. */
    abstract long chars();

    abstract void chars(long value);

    /** The listener's database is known to have the events up to this number. */
    abstract long recognizedThrough();

    abstract void recognizedThrough(long value);

    /** The publisher of the event that has failed. In a side lane, it is that of all events. */
    abstract long publisher();

    abstract void publisher(long value);

    abstract LongMap<SideLanes.Side> sides();

    /** How many instances were set aside since an event was last delivered. */
    abstract int setAsideInARow();

    abstract void setAsideInARow(int value);

    /** Whether the first event stays only because no other instance waits. The event of another one ends the backoff. */
    abstract boolean failsAlone();

    abstract void failsAlone(boolean value);

    abstract Alarm pause();

    @Spawn
    void open(Open open) {}

    @Receive
    void append(Append append, World world) {
        chars(chars() + weight(append.line()));
        tail().add(append.line());
        tailChars(tailChars() + append.line().length());
        waiting(waiting() + 1);
        if (phase() == Phase.IDLE) {
            begin(takeTail(), world);
        } else if (tail().size() >= BATCH || tailChars() >= BATCH_CHARS) {
            if (phase() == Phase.LINGERING) {
                begin(takeTail(), world);
            } else {
                pages().add(world.spawn(new Page.Fill(takeTail())));
            }
        }
        if (failsAlone() && phase() == Phase.BACKING_OFF
                && StoredEvent.parse(append.line()).publisher() != publisher()) {
            offer(world);
        }
    }

    private static long weight(String line) {
        return StoredEvent.bytesOf(line) + 1;
    }

    private String takeTail() {
        String lines = String.join("\n", tail().toList());
        tail().clear();
        tailChars(0);
        return lines;
    }

    @Receive
    void fetched(Fetched fetched, World world) {
        assert phase() == Phase.FETCHING && head().isEmpty() : Invariants.broken("a page replaces no events");
        begin(fetched.lines(), world);
    }

    private void begin(String lines, World world) {
        if (recognizedThrough() > position().number()) {
            head(lines);
            passRecognized(world);
            return;
        }
        String own = sides().isEmpty() ? lines : divert(lines, false, world);
        head(own);
        if (own.isEmpty()) {
            next(world);
            return;
        }
        StoredEvent first = first(own);
        oldest(first.at());
        publisher(first.publisher());
        offer(world);
    }

    private static StoredEvent first(String lines) {
        int end = lines.indexOf('\n');
        return StoredEvent.parse(end < 0 ? lines : lines.substring(0, end));
    }

    /** It always moves or cancels the alarm. The period only makes kay pull it back after a clock that was ahead. */
    @OnAlarm(value = "pause", every = "30s")
    void wake(World world) {
        if (phase() == Phase.LINGERING) {
            begin(takeTail(), world);
        } else {
            offer(world);
        }
    }

    private void offer(World world) {
        phase(Phase.DELIVERING);
        pause().cancel();
        Delivery to = delivery;
        Name name = name();
        String lines = head();
        Position after = position();
        long skipped = skippedThrough() - after.number();
        boolean recorded = recorded();
        Optional<Position> accepted = accepted() ? Optional.of(found()) : Optional.empty();
        boolean failedBefore = attempts() > 0;
        boolean lastAttempt = hasFailedEnough() && holdsUpOthers();
        failsAlone(hasFailedEnough() && !lastAttempt);
        world.offload(() -> {
            List<StoredEvent> events = StoredEvent.lines(lines).stream().map(StoredEvent::parse).toList();
            return to.deliver(new Batch(name.listener(), name.number(), after, events,
                    Math.clamp(skipped, 0, events.size()), recorded, accepted, failedBefore, lastAttempt));
        }).thenSend(id(), Judged::new).orElseSend(id(), new Interrupted());
    }

    @Receive
    void judged(Judged judged, World world) {
        assert phase() == Phase.DELIVERING : Invariants.broken("a lane has one delivery at a time");
        Verdict verdict = judged.verdict();
        if (verdict.done() > 0) {
            advance(verdict);
        }
        if (verdict.found().isPresent() && verdict.failure().isEmpty()) {
            setAside(verdict, world);
        } else if (verdict.found().isPresent()) {
            search(new Search(verdict, position().number(), 0, false).through(StoredEvent.lines(head())), world);
        } else if (!verdict.failure().isEmpty()) {
            fail(verdict, world);
        } else if (verdict.done() == 0) {
            backOff(LATER);
        } else if (!head().isEmpty()) {
            offer(world);
        } else {
            next(world);
        }
    }

    private void advance(Verdict verdict) {
        assert verdict.done() <= StoredEvent.lines(head()).size() : Invariants.broken("only offered events pass");
        String lines = head();
        int last = 0;
        for (int i = 1; i < verdict.done(); i++) {
            last = lines.indexOf('\n', last) + 1;
        }
        int end = lines.indexOf('\n', last);
        StoredEvent done = StoredEvent.parse(lines.substring(last, end < 0 ? lines.length() : end));
        String rest = end < 0 ? "" : lines.substring(end + 1);
        head(rest);
        oldest(rest.isEmpty() ? done.at() : first(rest).at());
        position(new Position(position().number() + verdict.done(), done.id()));
        waiting(waiting() - verdict.done());
        List<String> passed = StoredEvent.lines(end < 0 ? lines : lines.substring(0, end));
        chars(waiting() == 0 ? 0 : Math.max(0, chars() - passed.stream().mapToLong(Lane::weight).sum()));
        setAsideInARow(0);
        moved(verdict);
    }

    private void moved(Verdict verdict) {
        failsAlone(false);
        recorded(verdict.recorded());
        attempts(0);
        failure("");
        diverged(false);
        accepted(false);
    }

    private void fail(Verdict verdict, World world) {
        if (failure().isEmpty()) {
            failingSince(world.now());
        }
        failure(verdict.failure());
        publisher(first(head()).publisher());
        place(verdict.place());
        verdict.found().ifPresent(stored -> {
            // An operator has accepted one position, not whichever is there later.
            accepted(accepted() && stored.equals(found()));
            found(stored);
        });
        diverged(verdict.found().isPresent());
        retryLater();
    }

    @Receive
    void interrupted(Interrupted interrupted) {
        assert phase() == Phase.DELIVERING : Invariants.broken("a delivery ends once");
        retryLater();
    }

    private void retryLater() {
        attempts(attempts() + 1);
        backOff(PAUSES.after(attempts()));
    }

    private void backOff(Duration delay) {
        phase(Phase.BACKING_OFF);
        pause().after(delay);
    }

    private void next(World world) {
        assert head().isEmpty() : Invariants.broken("no event overtakes the head");
        if (!pages().isEmpty()) {
            phase(Phase.FETCHING);
            world.send(pages().removeAt(0), new Page.HandBack(id()));
        } else if (tail().isEmpty()) {
            phase(Phase.IDLE);
            assert waiting() == 0 : Invariants.broken("an idle lane has delivered each event");
            if (name().isSide()) {
                world.send(new KeyAddress<>(Lane.class, new Name(name().listener(), name().number() % Lanes.COUNT)),
                        new Drained(publisher(), position().event()));
            }
        } else if (linger.isZero()) {
            begin(takeTail(), world);
        } else {
            phase(Phase.LINGERING);
            oldest(StoredEvent.parse(tail().get(0)).at());
            pause().after(linger);
        }
    }

    // A bad event

    /**
     * Only the events behind it can tell a bad event from a listener that is down. So each instance that is set aside
     * without a success since makes the next one wait longer, and in an outage nearly all stay in the lane.
     */
    private boolean hasFailedEnough() {
        return attempts() + 1 >= ATTEMPTS + 2 * setAsideInARow() && !failure().isEmpty() && !diverged()
                && publisher() != EventJson.NO_PUBLISHER && sideLanes().hasRoom();
    }

    private boolean holdsUpOthers() {
        long failing = publisher();
        return !pages().isEmpty()
                || Stream.concat(StoredEvent.lines(head()).stream(), tail().toList().stream())
                        .anyMatch(line -> StoredEvent.parse(line).publisher() != failing);
    }

    private SideLanes sideLanes() {
        return new SideLanes(name(), sides());
    }

    private void setAside(Verdict verdict, World world) {
        position(verdict.found().orElseThrow());
        setAsideInARow(setAsideInARow() + 1);
        moved(verdict);
        begin(divert(head(), true, world), world);
    }

    /** Takes the events of instances that are set aside out of a head, and returns the others. */
    private String divert(String lines, boolean firstToo, World world) {
        List<String> kept = new ArrayList<>();
        List<String> all = StoredEvent.lines(lines);
        for (int i = 0; i < all.size(); i++) {
            String line = all.get(i);
            StoredEvent event = StoredEvent.parse(line);
            if (!(firstToo && i == 0) && !sides().contains(event.publisher())) {
                kept.add(line);
                continue;
            }
            waiting(waiting() - 1);
            chars(Math.max(0, chars() - weight(line)));
            if (position().number() + kept.size() < skippedThrough()) { // an operator has dropped it
                skippedThrough(skippedThrough() - 1);
            } else {
                sideLanes().append(event, line, world);
            }
        }
        return String.join("\n", kept);
    }

    @Receive
    void drained(Drained drained) {
        sideLanes().drained(drained);
    }

    // After a restore

    @Receive
    void search(Search search, World world) {
        if (!search.isOver() && search.parts() <= pages().size()
                && search.wanted().number() <= position().number() + waiting()) {
            phase(Phase.SEARCHING);
            world.send(pages().get(search.parts() - 1), new Page.Seek(id(), search));
        } else if (search.through(tail().toList()).recognized()) {
            recognizedThrough(search.wanted().number());
            passRecognized(world);
        } else {
            fail(search.verdict(), world);
        }
    }

    private void passRecognized(World world) {
        advance(Verdict.delivered(
                (int) Math.min(StoredEvent.lines(head()).size(), recognizedThrough() - position().number()), true));
        if (head().isEmpty()) {
            next(world);
        } else {
            begin(head(), world);
        }
    }

    // From outside

    @Receive
    Weight weigh(Weigh weigh) {
        return new Weight(name(), publisher(), waiting(), chars(), delivery.allowance(), failure());
    }

    @Receive
    boolean mend(Mend mend, World world) {
        boolean named = !failure().isEmpty() && first(head()).id().toString().equals(mend.event());
        boolean applies = switch (mend.repair()) {
            case RETRY -> named;
            case SKIP -> named && !diverged();
            case SKIP_ALL -> waiting() > 0;
            case ACCEPT -> named && diverged();
        };
        if (!applies) {
            return false;
        }
        switch (mend.repair()) {
            case RETRY -> {
            }
            case SKIP -> skippedThrough(Math.max(skippedThrough(), position().number() + 1));
            case SKIP_ALL -> skippedThrough(position().number() + waiting());
            case ACCEPT -> accepted(true);
        }
        if (phase() == Phase.BACKING_OFF) {
            offer(world);
        }
        return true;
    }

    @Receive
    Status look(Look look) {
        if (failure().isEmpty()) {
            return new Status(name(), waiting(), oldest(), Optional.empty(), "", id());
        }
        StoredEvent event = first(head());
        return new Status(name(), waiting(), oldest(), Optional.of(new Failure(event.id().toString(), event.type(),
                attempts(), failingSince(), failure(), true, diverged())), place(), id());
    }
}
