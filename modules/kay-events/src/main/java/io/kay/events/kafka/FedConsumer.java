package io.kay.events.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

import io.kay.events.KafkaFeed;
import io.kay.events.runtime.Reasons;
import io.kay.internal.lifecycle.Pauses;

/** Keeps one consumer from getting ahead of kay's offsets. Only the consumer's thread. */
final class FedConsumer {

    private static final Log logger = LogFactory.getLog(KafkaFeed.class);

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(50), Duration.ofSeconds(1));
    private static final int ATTEMPTS_AT_ASSIGNMENT = 5;

    /** The offsets of the first and the last record of a partition in a batch. */
    private record Span(long first, long last) {}

    private final Consumer<?, ?> consumer;
    private final String group;
    private final TopicIds topicIds;
    private final Offsets offsets;
    private final BooleanSupplier running;
    /** The topic whose offsets the consumer's position counts in. It is kept when a partition is revoked. */
    private final Map<TopicPartition, UUID> topics = new HashMap<>();
    /** The partitions whose position is not known to be at or before kay's offset. */
    private final Set<TopicPartition> unchecked = new HashSet<>();

    FedConsumer(Consumer<?, ?> consumer, String group, TopicIds topicIds, Offsets offsets, BooleanSupplier running) {
        this.consumer = consumer;
        this.group = group;
        this.topicIds = topicIds;
        this.offsets = offsets;
        this.running = running;
    }

    boolean is(Consumer<?, ?> other) {
        return consumer.equals(other);
    }

    /** The offset after the present batch. */
    long position(TopicPartition partition) {
        return consumer.assignment().contains(partition) ? consumer.position(partition) : BatchOrder.NO_POSITION;
    }

    String group() {
        return group;
    }

    /** It gives up in the end, as the listener may not use the feed at all. A batch then makes up for it. */
    void assigned(Collection<TopicPartition> partitions) {
        unchecked.addAll(partitions);
        try {
            var _ = retrying(ATTEMPTS_AT_ASSIGNMENT, () -> {
                seek(partitions, topicIds.of(names(partitions)));
                return true;
            });
        } catch (IllegalStateException e) {
            logger.warn("The group " + group + " has not learnt kay's offsets of " + partitions
                    + ", and asks again at their next records: " + reason(e));
        }
    }

    private static Set<String> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Moves the consumer to kay's offsets. Where kay has none, Kafka's count, unless they are of an earlier topic. */
    private void seek(Collection<TopicPartition> partitions, Map<String, UUID> ids) {
        Map<TopicPartition, Offset.Name> names = new HashMap<>();
        for (TopicPartition partition : partitions) {
            UUID id = ids.get(partition.topic());
            if (id != null) {
                names.put(partition, new Offset.Name(group, id, partition.partition()));
            }
        }
        Map<Offset.Name, Offset.Status> stored = offsets.look(names.values());
        Map<TopicPartition, Offset.Status> known = new HashMap<>();
        names.forEach((partition, name) -> {
            if (stored.containsKey(name)) {
                known.put(partition, stored.get(name));
            } else if (!name.topic().equals(topics.getOrDefault(partition, name.topic()))) {
                known.put(partition, new Offset.Status(0, false));
            }
        });
        if (!known.isEmpty()) {
            Map<TopicPartition, Long> first = consumer.beginningOffsets(known.keySet());
            Map<TopicPartition, Long> end = consumer.endOffsets(known.keySet());
            Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(known.keySet());
            known.forEach((partition, status) -> consumer.seek(partition, within(partition,
                    next(status, committed.get(partition)), first.getOrDefault(partition, 0L),
                    end.getOrDefault(partition, Long.MAX_VALUE))));
        }
        names.forEach((partition, name) -> topics.put(partition, name.topic()));
        unchecked.removeAll(names.keySet());
    }

    /** An error handler commits the offset after a record when it has set that aside. */
    private static long next(Offset.Status status, @Nullable OffsetAndMetadata committed) {
        boolean setAside = status.refused() && committed != null && committed.offset() == status.next() + 1;
        return setAside ? status.next() + 1 : status.next();
    }

    /** Below the first offset, {@code auto.offset.reset} might skip all records that are left. */
    private long within(TopicPartition partition, long next, long first, long end) {
        if (next < first) {
            logger.warn("Kafka has deleted the offsets " + next + " to " + (first - 1) + " of " + partition
                    + ", which kay has not had for the group " + group + "; it continues at " + first);
        } else if (next > end) {
            logger.error("kay has had " + partition + " up to offset " + (next - 1) + " for the group " + group
                    + ", but it ends before " + end
                    + ". If Kafka has lost records, new ones up to that offset are taken"
                    + " for repetitions and dropped; use a new group to read them");
        }
        return Math.max(next, first);
    }

    /**
     * Whether a batch continues kay's offsets. If not, all its records are fetched again, from where they do.
     *
     * <p>The topic's id is asked for each time: a topic can be made anew without a rebalance, and its records would then be
     * taken for repetitions.
     */
    boolean continues(List<? extends ConsumerRecord<?, ?>> records) {
        Map<TopicPartition, Span> spans = new HashMap<>();
        for (ConsumerRecord<?, ?> record : records) {
            spans.merge(new TopicPartition(record.topic(), record.partition()),
                    new Span(record.offset(), record.offset()),
                    (before, next) -> new Span(before.first(), next.last()));
        }
        return retrying(Integer.MAX_VALUE, () -> {
            Map<String, UUID> ids = topicIds.of(names(spans.keySet()));
            Set<TopicPartition> own = new HashSet<>(spans.keySet());
            own.retainAll(consumer.assignment()); // an error handler polls between its attempts
            seek(own.stream().filter(partition -> isInDoubt(partition, ids)).toList(), ids);
            if (own.stream().anyMatch(unchecked::contains)) {
                throw new IllegalStateException("The brokers do not know all of the topics " + names(own));
            }
            if (spans.keySet().stream().noneMatch(unchecked::contains) && own.stream()
                    .allMatch(one -> consumer.position(one) > Objects.requireNonNull(spans.get(one)).last())) {
                return true;
            }
            Map<TopicPartition, Span> again = new HashMap<>(spans);
            again.keySet().retainAll(own);
            rewind(again);
            return false;
        });
    }

    private boolean isInDoubt(TopicPartition partition, Map<String, UUID> ids) {
        UUID id = ids.get(partition.topic());
        return unchecked.contains(partition) || (id != null && !id.equals(topics.get(partition)));
    }

    /** The container commits the batch to Kafka all the same, so kay must have an offset for each partition. */
    private void rewind(Map<TopicPartition, Span> spans) {
        Map<TopicPartition, List<Offset.Take>> starts = new HashMap<>();
        spans.forEach((partition, span) -> {
            long position = Math.min(consumer.position(partition), span.first());
            consumer.seek(partition, position);
            starts.put(partition, List.of(new Offset.Take(List.of(), position, false)));
        });
        offsets.take(named(starts));
    }

    /** Returns when the pieces of a batch that {@link #continues} are durable. */
    void take(Map<TopicPartition, List<Offset.Take>> pieces) {
        var _ = retrying(Integer.MAX_VALUE, () -> {
            offsets.take(named(pieces));
            return true;
        });
    }

    private Map<Offset.Name, List<Offset.Take>> named(Map<TopicPartition, List<Offset.Take>> pieces) {
        Map<Offset.Name, List<Offset.Take>> named = new HashMap<>();
        pieces.forEach((partition, some) -> named
                .put(new Offset.Name(group, Objects.requireNonNull(topics.get(partition)), partition.partition()),
                        some));
        return named;
    }

    /** An exception would reach Spring's error handler, which by default skips the records after ten quick attempts. */
    private <T> T retrying(int attempts, Supplier<T> call) {
        String logged = "";
        for (int attempt = 1;; attempt++) {
            try {
                T result = call.get();
                if (!logged.isEmpty()) {
                    logger.info("The records of the group " + group + " go on");
                }
                return result;
            } catch (WakeupException | InterruptException e) {
                throw e;
            } catch (RuntimeException e) {
                if (attempt == attempts || !running.getAsBoolean()) {
                    throw new IllegalStateException("The records of the group " + group + " are not known to be in kay,"
                            + " and come again when their partitions are assigned next", e);
                }
                String kind = NestedExceptionUtils.getMostSpecificCause(e).getClass().getName();
                if (!kind.equals(logged)) {
                    logged = kind;
                    logger.warn("The records of the group " + group + " wait: " + reason(e));
                }
            }
            try {
                Thread.sleep(PAUSES.after(attempt));
            } catch (InterruptedException e) {
                throw new InterruptException(e); // which interrupts the thread again
            }
        }
    }

    private static String reason(Exception e) {
        return Reasons.of(NestedExceptionUtils.getMostSpecificCause(e));
    }
}
