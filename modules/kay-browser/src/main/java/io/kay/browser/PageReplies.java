package io.kay.browser;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.Timer;
import io.kay.internal.message.MessageType;

/** The questions of a page that wait for answers, by number. */
final class PageReplies {

    /** Numbers of questions begin here. JavaScript asks the same server, and its numbers begin at 1. */
    private static final long FIRST = 1L << 62;

    private final PageTimers timers;
    private final Map<Long, Pending> pending = new HashMap<>();
    private long next = FIRST;

    /** Who waits for an answer. */
    interface Asker {

        void succeed(Object value);

        void fail(Throwable reason);
    }

    /** A question that was asked. */
    private record Pending(MessageType question, Asker asker, Timer timeout, boolean isOutside) {}

    PageReplies(PageTimers timers) {
        this.timers = timers;
    }

    /**
     * Waits for an answer until a time of the clock.
     *
     * @param isOutside whether the answer has to come from outside of the page
     * @return the number of the question
     */
    long add(MessageType question, Asker asker, long until, boolean isOutside) {
        long number = next++;
        pending.put(number, new Pending(question, asker, timers.once(until, () -> fail(number,
                new AskTimeoutException("No answer to " + question.codec().type().getSimpleName() + " in time"))),
                isOutside));
        return number;
    }

    /** The question with a number; null if nobody waits for its answer any longer. */
    @Nullable
    MessageType question(long number) {
        Pending asked = pending.get(number);
        return asked == null ? null : asked.question();
    }

    /** Tells an asker, after the running handler, that there will be no answer. */
    void refuse(Asker asker, Throwable reason, long now) {
        var _ = timers.once(now, () -> asker.fail(reason));
    }

    void succeed(long number, Object value) {
        end(number, asker -> asker.succeed(value));
    }

    void fail(long number, Throwable reason) {
        end(number, asker -> asker.fail(reason));
    }

    /** Nobody outside of the page will answer. */
    void failOutside(Throwable reason) {
        pending.entrySet()
                .stream()
                .filter(entry -> entry.getValue().isOutside())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(number -> fail(number, reason));
    }

    /** Ends the wait for an answer. Does nothing if it came too late. */
    private void end(long number, Consumer<Asker> outcome) {
        Pending asked = pending.remove(number);
        if (asked != null) {
            asked.timeout().cancel();
            outcome.accept(asked.asker());
        }
    }
}
