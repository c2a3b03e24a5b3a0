package io.kay.bookings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Excerpt;
import io.kay.Id;
import io.kay.internal.extension.DiagnosisPart;
import io.kay.internal.extension.Listing;

/** Shows an operator the open holds of an instance, from the excerpt of the state that {@link OpenHolds} keeps. */
final class HoldsDiagnosis implements DiagnosisPart {

    @Override
    public String name() {
        return "holds";
    }

    @Override
    public boolean appliesTo(ActorSystem system, Class<?> type) {
        return Holdable.class.isAssignableFrom(type);
    }

    @Override
    public CompletableFuture<Finding> read(Subject subject) {
        List<?> entries = list(subject.instance().state().get("kayHolds"));
        List<?> texts = list(subject.instance().state().get("kayHoldTexts"));
        List<Map<String, @Nullable Object>> holds = new ArrayList<>();
        Instant earliest = Instant.MAX;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Map<?, ?> entry && entry.get("booking") instanceof Id<?> booking
                    && !booking.isNone() && entry.get("overdue") instanceof Instant overdue) {
                Map<String, @Nullable Object> hold = new LinkedHashMap<>();
                for (String name : List.of("booking", "item", "amount")) {
                    hold.put(name, subject.shown(subject.type() + ".kayHolds." + name, entry.get(name)));
                }
                if (i < texts.size() && texts.get(i) instanceof String text
                        && entry.get("requestLength") instanceof Short length) {
                    hold.put("request", subject.shown(subject.type() + ".kayHoldTexts", text.substring(0, length)));
                    hold.put("owner", subject.shown(subject.type() + ".kayHoldTexts", text.substring(length + 1)));
                }
                hold.put("overdue", overdue);
                holds.add(hold);
                earliest = overdue.isBefore(earliest) ? overdue : earliest;
            }
        }
        long open = subject.instance().state().get("kayOpenHolds") instanceof Integer count ? count : holds.size();
        boolean late = earliest.isBefore(subject.now());
        return CompletableFuture.completedFuture(new Finding(new Listing<>(open, holds, null),
                late ? "a hold is overdue, as its booking has neither confirmed nor released it" : null,
                late ? earliest : null));
    }

    private static List<?> list(@Nullable Object value) {
        return (value instanceof Excerpt excerpt ? excerpt.first() : value) instanceof List<?> list ? list : List.of();
    }
}
