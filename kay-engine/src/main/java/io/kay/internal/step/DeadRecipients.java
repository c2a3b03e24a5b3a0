package io.kay.internal.step;

import java.util.HashMap;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import io.kay.DeadLetter;

/**
 * Says how many messages of a step have found their instance dead. In a model with deaths that happens in each step, so
 * the log gets only the first such step of a method, and each one with ten times as many. Any thread.
 */
final class DeadRecipients {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetter.class);
    private static final long SUSPICIOUS = 100;

    /** The last count that was logged, by the name of the step. Guarded by this. */
    private final Map<String, Long> logged = new HashMap<>();

    /** @param example names the class and the recipient's type of one such message */
    void report(String step, int domain, long count, String example) {
        if (isNews(step, count)) {
            LOG.atLevel(count < SUSPICIOUS ? Level.INFO : Level.WARN)
                    .log("In the step of {}, {} in domain {} found nobody, such as {}. That is ordinary if the recipients"
                            + " have just died; else the model keeps stale ids. A DeadLetterListener bean (builder:"
                            + " deadLetters) gets each such message, and ends these reports", step,
                            count == 1 ? "1 message" : count + " messages", domain, example);
        }
    }

    private synchronized boolean isNews(String step, long count) {
        boolean news = count >= 10 * logged.getOrDefault(step, 0L);
        if (news) {
            logged.put(step, count);
        }
        return news;
    }
}
