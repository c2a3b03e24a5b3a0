package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.SlowCall;
import io.kay.internal.extension.Listing;
import io.kay.internal.inspect.diagnosis.InstanceView;
import io.kay.internal.inspect.diagnosis.Pause;
import io.kay.internal.turn.LockView;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Cause;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Kind;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.ParkedEntry;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Verdict;

/** Puts the findings of one {@link Diagnosis} into words, and draws the conclusion. */
final class Causes {

    /** Messages that have waited for less are just on their way. */
    private static final Duration BACKLOG = Duration.ofSeconds(2);
    /** A hundred panics may pause a type. */
    private static final int MAX_OF_KIND = 3;

    private final Instant now;
    private final int domain;
    private final List<Cause> found = new ArrayList<>();

    record Conclusion(Verdict verdict, String summary) {}

    Causes(Instant now, int domain) {
        this.now = now;
        this.domain = domain;
    }

    /** The gravest first. */
    List<Cause> all() {
        return found.stream().sorted(Comparator.comparing(Cause::kind)).toList();
    }

    private void add(Cause cause) {
        if (found.stream().filter(known -> known.kind() == cause.kind()).count() < MAX_OF_KIND) {
            found.add(cause);
        }
    }

    void panic(Pause pause, boolean own, @Nullable Object exceptionMessage) {
        Panic panic = pause.panic();
        String threw =
                "threw " + simple(pause.exception()) + " on " + simple(pause.subject()) + " " + ago(panic.time());
        Kind kind = switch (panic.scope()) {
            case INSTANCE -> pause.held() ? Kind.HELD : Kind.PANIC;
            case TYPE -> own ? Kind.PANIC : Kind.TYPE_PAUSED;
            case SYSTEM -> own ? Kind.PANIC : Kind.SYSTEM_PAUSED;
        };
        String paused = switch (panic.scope()) {
            case INSTANCE -> pause.held() ? ", and keepOrder holds it" : "";
            case TYPE -> ", which pauses the type " + panic.type();
            case SYSTEM -> ", which pauses all of domain " + domain;
        };
        String who = own ? "its handler " : panic.type() + (panic.id().isNone() ? " " : " " + panic.id() + " ");
        add(new Cause(kind, who + threw + paused, panic.time(), pause.subject(), pause.exception(), exceptionMessage,
                panic.number(), domain));
    }

    void slow(SlowCall call, boolean ofItsPartition) {
        add(new Cause(Kind.SLOW_HANDLER,
                (ofItsPartition ? "a handler in its partition"
                        : "no worker gets to it while a handler of " + call.type())
                        + " has been running for " + words(call.running()) + " (" + call.place() + ")",
                now.minus(call.running())));
    }

    /** After the panics. */
    void seen(InstanceView view) {
        if (view.paused() && found.isEmpty()) {
            add(new Cause(Kind.PAUSED, "it is paused while its domain stops or a panic is being resolved", null));
        }
        Instant since = view.waiting().entries().isEmpty() ? null : view.waiting().entries().getFirst().since();
        LockView lock = view.lock();
        if (lock != null) {
            locked(lock);
        } else if (view.unborn()) {
            add(new Cause(Kind.BIRTH, "its birth has not been handled yet", since));
        } else if (!view.paused() && since != null && since.isBefore(now.minus(BACKLOG))) {
            add(new Cause(Kind.BACKLOG, "its partition is behind by up to " + words(Duration.between(since, now)),
                    since));
        } else if (!view.paused() && view.waiting().unknown() != null) {
            add(new Cause(Kind.BACKLOG, "its partition has more messages than can be searched", null));
        }
    }

    private void locked(LockView lock) {
        int others = lock.holders().size() - 1;
        add(new Cause(Kind.LOCKED, "a transaction that began at " + lock.holders().getFirst() + " locked it "
                + (lock.exclusive() ? "" : "for reading ") + ago(lock.since())
                + (others == 0 ? "" : ", and " + others + " more read it too")
                + (lock.prepared() ? ", and only that domain can decide it" : "")
                + (lock.contended()
                        ? ". It is busy: other domains lock it for two commits at a time, and " + lock.waiters()
                                + " wait. Place it with its callers, or send to it"
                        : ""),
                lock.since()));
    }

    void parked(Listing<ParkedEntry> parked) {
        if (!parked.entries().isEmpty()) {
            ParkedEntry oldest = parked.entries().getFirst();
            Instant since = now.minusMillis(oldest.ageMillis());
            add(new Cause(Kind.PARKED,
                    (parked.found() == 1 ? "a message is parked: " : parked.found() + " messages are parked: ")
                            + simple(oldest.messageClass()) + " failed with " + simple(oldest.exception()) + " "
                            + ago(since),
                    since, oldest.messageClass(), oldest.exception(), oldest.exceptionMessage(), null, domain));
        }
    }

    void ofModule(String trouble, @Nullable Instant since) {
        add(new Cause(Kind.MODULE, trouble, since));
    }

    /**
     * The verdict with its sentence.
     *
     * @param view null if the owner of the partition has not answered
     * @param passesOn whether another domain has taken its key over
     */
    Conclusion conclude(String type, @Nullable InstanceView view, Map<String, Listing<?>> parts, boolean passesOn) {
        List<String> unread =
                parts.entrySet()
                        .stream()
                        .filter(part -> part.getValue().unknown() != null)
                        .map(Map.Entry::getKey)
                        .toList();
        long waiting = view == null ? 0 : view.waiting().found();
        boolean whole = view != null && view.waiting().unknown() == null;
        boolean absent = whole && view != null && view.instance() == null && !view.unborn()
                && found.stream().noneMatch(cause -> cause.kind() == Kind.PANIC || cause.kind() == Kind.HELD);
        String queue = waiting == 0 ? ""
                : "; " + (whole ? "" : "at least ") + waiting + (waiting == 1 ? " message waits" : " messages wait");
        List<Cause> causes = all();
        if (absent && passesOn && waiting > 0 && !causes.isEmpty() && causes.getFirst().kind().stops()) {
            return new Conclusion(Verdict.STUCK, "Messages with its key are stuck on their way through domain " + domain
                    + " because " + causes.getFirst().text() + queue + ".");
        }
        if (absent) {
            String parked = causes.stream()
                    .filter(cause -> cause.kind() == Kind.PARKED)
                    .map(cause -> "; " + cause.text())
                    .findAny()
                    .orElse("");
            return new Conclusion(Verdict.ABSENT, "There is no such " + type + parked + queue + ".");
        }
        if (!causes.isEmpty()) {
            Cause first = causes.getFirst();
            if (first.kind().stops()) {
                return new Conclusion(Verdict.STUCK,
                        (view != null && view.unborn() ? "Its birth" : "It") + " is stuck because " + first.text()
                                + queue + ".");
            }
            return new Conclusion(Verdict.DELAYED,
                    (view == null ? "It may be stuck, and " : "It is not paused, but ") + first.text() + queue + ".");
        }
        if (view == null || !unread.isEmpty()) {
            return new Conclusion(Verdict.UNKNOWN, "It is unknown whether it is stuck, as not all could be read ("
                    + String.join(", ", unread) + ")" + queue + ".");
        }
        long owed = view.answers().entries().stream().mapToLong(one -> one.requests() + one.handles()).sum();
        return new Conclusion(Verdict.OK, "It is not stuck" + (waiting == 0 ? ", and no message waits for it" : queue)
                + (owed == 0 ? "" : "; it may owe " + owed + (owed == 1 ? " answer" : " answers")) + ".");
    }

    private static String simple(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    private String ago(Instant then) {
        return words(Duration.between(then, now)) + " ago";
    }

    private static String words(Duration time) {
        return time.toDays() > 1 ? time.toDays() + " days"
                : time.toHours() > 1 ? time.toHours() + " h"
                        : time.toMinutes() > 1 ? time.toMinutes() + " min" : Math.max(0, time.toSeconds()) + " s";
    }
}
