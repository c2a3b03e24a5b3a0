package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.internal.guard.Text;

/** The messages sent and handled in a simulation, in order. One thread. */
public final class Trace {

    private final LongSupplier steps;
    private final List<Event> events = new ArrayList<>();

    Trace(LongSupplier steps) {
        this.steps = steps;
    }

    /** What happened to a message. */
    public enum Kind {
        /** Its sender wrote it; it may not have been published yet. A call that is undone leaves no such event. */
        SENT,
        /** Its handler was called. */
        HANDLED,
        /** It found no instance. */
        DEAD
    }

    /**
     * One event.
     *
     * @param step number of the step in which it happened
     * @param kind what happened
     * @param from the sender, {@link Id#none()} if it is external or no longer known
     * @param to the recipient; when sent, all of a type or trait is one recipient
     * @param key the key that named the recipient; null if its id did. The recipient is then no instance, but has its type
     * @param message a message, question or spawning record
     */
    public record Event(long step, Kind kind, Id<?> from, Id<?> to, @Nullable String key, Object message) {

        @Override
        public String toString() {
            return "Event[step=" + step + ", kind=" + kind + ", from=" + from + ", to=" + to + ", key=" + key
                    + ", message=" + Text.ofMessage(message) + "]";
        }
    }

    /** {@return all events so far} The list grows as the simulation continues. */
    public List<Event> events() {
        return events;
    }

    void sent(Id<?> from, long to, @Nullable String key, Object message) {
        add(Kind.SENT, from, new Id<>(to), key, message);
    }

    /** Removes an event whose call is undone. Other calls may have been traced since, with equal events. */
    @SuppressWarnings("ReferenceEquality")
    void withdraw(Event event) {
        for (int index = events.size() - 1; index >= 0; index--) {
            if (events.get(index) == event) {
                events.remove(index);
                return;
            }
        }
    }

    void handled(Id<?> to, Object message) {
        add(Kind.HANDLED, Id.none(), to, null, message);
    }

    void dead(DeadLetter letter) {
        add(Kind.DEAD, Id.none(), letter.recipient(), letter.key(), letter.message());
    }

    private void add(Kind kind, Id<?> from, Id<?> to, @Nullable String key, Object message) {
        events.add(new Event(steps.getAsLong(), kind, from, to, key, message));
    }
}
