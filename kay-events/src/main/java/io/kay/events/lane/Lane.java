package io.kay.events.lane;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.IdList;
import io.kay.KeyedSpawning;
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
import io.kay.events.runtime.Unthrottled;
import io.kay.events.stored.StoredEvent;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;

/**
 * One ordered queue of a listener. Its events are in the head, which is being delivered, then in pages, then in the tail.
 *
 * <p>It needs no relay, lease or polling. Offloaded work begins only when its commit is durable, on the pod that owns the
 * lane, and the message of {@code orElseSend} comes even after a crash or a move.
 *
 * <p>The hash of the publisher's key or id chooses one of a listener's four lanes. A former owner may still deliver,
 * but its verdict is never committed.
 */
@ActorType(name = "KayEventLane", partitions = 1)
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
public abstract class Lane implements Actor<Lane> {

    /** The most events in a batch. */
    public static final int BATCH = 1000;
    /** A batch also ends with the event that reaches this length, so that it fits into a message. */
    private static final int BATCH_CHARS = 192 << 10;
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration LAST_BACKOFF = Duration.ofSeconds(30);
    private static final Duration LATER = Duration.ofSeconds(1);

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
        BACKING_OFF
    }

    record Name(String listener, int number) {}

    record Open(@Key Name name) implements KeyedSpawning<Lane> {}

    record Append(@Hidden String line) implements Message<Lane> {}

    record Fetched(@Hidden String lines) implements Message<Lane> {}

    record Judged(Verdict verdict) implements Message<Lane> {}

    /** The verdict was lost, with a process or in a move. */
    record Interrupted() implements Message<Lane> {}

    @Unthrottled
    record Mend(String event, Repair repair) implements Question<Lane, Boolean> {}

    @Unthrottled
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

    abstract Alarm pause();

    @Spawn
    void open(Open open) {}

    @Receive
    void append(Append append, World world) {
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
    }

    private String takeTail() {
        String lines = String.join("\n", tail().toList());
        tail().clear();
        tailChars(0);
        return lines;
    }

    @Receive
    void fetched(Fetched fetched, World world) {
        begin(fetched.lines(), world);
    }

    private void begin(String lines, World world) {
        head(lines);
        oldest(first(lines).at());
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
        world.offload(() -> {
            List<StoredEvent> events = Arrays.stream(lines.split("\n", -1)).map(StoredEvent::parse).toList();
            return to.deliver(new Batch(name.listener(), name.number(), after, events,
                    Math.clamp(skipped, 0, events.size()), recorded, accepted, failedBefore));
        }).thenSend(id(), Judged::new).orElseSend(id(), new Interrupted());
    }

    @Receive
    void judged(Judged judged, World world) {
        Verdict verdict = judged.verdict();
        if (verdict.done() > 0) {
            advance(verdict);
        }
        if (!verdict.failure().isEmpty()) {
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
        retryLater();
    }

    private void retryLater() {
        Duration delay = FIRST_BACKOFF.multipliedBy(1L << Math.min(attempts(), 16));
        attempts(attempts() + 1);
        backOff(delay.compareTo(LAST_BACKOFF) < 0 ? delay : LAST_BACKOFF);
    }

    private void backOff(Duration delay) {
        phase(Phase.BACKING_OFF);
        pause().after(delay);
    }

    private void next(World world) {
        if (!pages().isEmpty()) {
            phase(Phase.FETCHING);
            world.send(pages().removeAt(0), new Page.HandBack(id()));
        } else if (tail().isEmpty()) {
            phase(Phase.IDLE);
        } else if (linger.isZero()) {
            begin(takeTail(), world);
        } else {
            phase(Phase.LINGERING);
            oldest(StoredEvent.parse(tail().get(0)).at());
            pause().after(linger);
        }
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
