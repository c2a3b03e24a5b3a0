package io.kay.inspect;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.route.DeadLetterSamples;
import io.kay.internal.route.KeySuffix;

/**
 * The dead letters since the start.
 *
 * @param total their number
 * @param notCounted those in no group: while nobody looks, only the next 1,000 are grouped
 * @param groups the largest first
 */
public record DeadLettersView(long total, long notCounted, List<Group> groups) {

    /**
     * The dead letters of one class to one actor type.
     *
     * @param type name of the actor type; {@code nobody} for ids of none
     * @param message class name of the message
     * @param count their number
     * @param samples the last five, the newest first
     */
    public record Group(String type, String message, long count, List<Sample> samples) {}

    /**
     * One dead letter.
     *
     * @param time when it found no instance
     * @param recipient the dead id; null if it was sent by key
     * @param key the key that no instance had; null if it was sent by id, or reached no partition
     * @param message the record; null above 4 KiB, and if it reached no partition
     */
    public record Sample(Instant time, @Nullable Id<?> recipient, @Nullable String key, @Nullable Object message) {}

    static DeadLettersView of(long published, List<DeadLetterSamples.Group> kept) {
        List<Group> groups = kept.stream()
                .map(group -> new Group(group.type(), group.message(), group.count(),
                        group.last().stream().map(DeadLettersView::sample).toList()))
                .sorted(Comparator.comparingLong(Group::count).reversed().thenComparing(Group::message))
                .toList();
        long counted = groups.stream().mapToLong(Group::count).sum();
        long total = Math.max(published, counted); // a turn publishes its count when it ends
        return new DeadLettersView(total, total - counted, groups);
    }

    private static Sample sample(DeadLetterSamples.Letter letter) {
        Id<?> id = new Id<>(letter.recipient());
        boolean byKey = !id.isNone() && KeySuffix.isNamedBy(id.bits());
        return new Sample(letter.time(), byKey ? null : id, letter.key(), letter.message().shown());
    }
}
