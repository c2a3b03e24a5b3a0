package io.kay.imports;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.BinaryOperator;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.StringUtils;

import io.kay.ActorSystem;
import io.kay.KayException;
import io.kay.imports.PastCorrection.About;
import io.kay.imports.PastCorrection.Counts;
import io.kay.imports.PastCorrection.Sum;
import io.kay.imports.correction.Correction;
import io.kay.imports.read.Shown;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.spring.boot.actuate.repair.Audit;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;

/** Tells of one run of a correction: in the log, by events, and in the list of past corrections. One thread. */
final class CorrectionLog {

    private static final Logger LOG = LoggerFactory.getLogger(Correction.class);
    private static final int LISTED = 100;

    /** A run in the list. The sums are those of the applied calls. */
    record Entry(About about, Counts counts, List<Sum> sums) {

        /** User and reason have the same keys as in a history, and a sum has that of its parameter in a message. */
        Entry masked(BinaryOperator<String> mask) {
            String type = about.type() + ".";
            String message = type + StringUtils.capitalize(about.handler()) + ".";
            return new Entry(
                    new About(about.began(), mask.apply(type + "history.requestId", about.name()), about.type(),
                            about.handler(), mask.apply(type + "history.user", about.user()),
                            mask.apply(type + "history.reason", about.reason()), about.recipients()),
                    counts,
                    sums.stream()
                            .map(sum -> new Sum(sum.name(), mask.apply(message + sum.name(), sum.value())))
                            .toList());
        }
    }

    private final ActorSystem system;
    private final CorrectingHandler handler;
    private final CorrectionBegins begins;
    private final ApplicationEventPublisher events;

    CorrectionLog(ActorSystem system, CorrectingHandler handler, CorrectionBegins begins,
            ApplicationEventPublisher events) {
        this.system = system;
        this.handler = handler;
        this.begins = begins;
        this.events = events;
    }

    /** Returns the latest runs of all domains, the newest first. */
    static List<Entry> latest(ActorSystem system) {
        return Query.from(system.actors(PastCorrection.class))
                .orderBy(new Ordering<>("about.began", true))
                .limit(LISTED)
                .inspecting()
                .list(Entry.class)
                .join();
    }

    String requestId() {
        return begins.requestId();
    }

    /** Announces the run, and returns what {@link #record} needs. If this throws, nobody may be called. */
    PastCorrection.Begin begin(List<?> recipients) {
        String type = handler.actors().name();
        events.publishEvent(begins.calling(type, handler.codec().type().getSimpleName(), recipients));
        LOG.warn("{} calls {}.{} on {} instances, as {}. The reason: {}",
                StringUtils.capitalize(Audit.shown(begins.user())), type, handler.name(), recipients.size(),
                requestId(), begins.reason());
        new Audit(events, "KAY_CORRECTION").publish(begins.user(), new HashMap<>(Map.of("type", type, "handler",
                handler.name(), "requestId", requestId(), "reason", begins.reason(), "recipients", recipients.size())));
        return new PastCorrection.Begin(UUID.randomUUID(),
                new About(Instant.now(), requestId().substring(CorrectionBegins.PREFIX.length()), type, handler.name(),
                        begins.user(), begins.reason(), recipients.size()));
    }

    /**
     * Stores the figures of a run, and returns whether that was confirmed. A failure does not stop the correction,
     * which may be needed just because the memory is full, or while pods without this module still run.
     */
    boolean record(PastCorrection.Begin run, Counts counts, Map<String, String> sums) {
        PastCorrection.Update update = new PastCorrection.Update(counts,
                sums.entrySet().stream().map(sum -> new Sum(Shown.text(sum.getKey()), sum.getValue())).toList());
        try {
            var _ = Retries.get(() -> system.ask(run, update).join());
            return true;
        } catch (CompletionException | KayException | IllegalArgumentException e) {
            LOG.warn("The list of past corrections may lack {} with {}", requestId(), counts, e);
            return false;
        }
    }
}
