package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.inspect.FieldStatistics;
import io.kay.inspect.Inspector;
import io.kay.inspect.Order;
import io.kay.internal.row.FieldKind;
import io.kay.query.Query;
import io.kay.query.Summary;

/** Reads numeric fields over all instances of an actor type, and what is queued for them. */
record TypeOperations(InstanceOperations state, Inspector inspector, StateSanitizer sanitizer, Waiting waiting) {

    private static final int DEFAULT_MESSAGES = 20;
    private static final int DEFAULT_BUCKETS = 20;
    private static final int DEFAULT_K = 10;

    StatisticsDescriptor statistics(String type, String field, @Nullable Integer buckets, @Nullable Integer seconds,
            boolean showUnsanitized) {
        requireNotHidden(type, field);
        Duration within = within(seconds);
        int bars = NumberParameter.BUCKETS.orDefault(buckets, DEFAULT_BUCKETS);
        FieldStatistics found = waiting.await(inspector.statistics(type, field, bars, within), withReserve(within));
        return sanitizer.describe(found, exact(found, within), showUnsanitized);
    }

    /** The figures from another pass, for a field whose values a double does not hold; else null. */
    private @Nullable Summary<Object, Object> exact(FieldStatistics found, Duration within) {
        Query<?> all = QueryOperations.query(state, found.type(), null).in(state.system().domain()).within(within);
        FieldKind kind = all.schema().has(found.field()) ? all.schema().path(found.field()).kind() : null;
        if (kind != FieldKind.DECIMAL && !(kind == FieldKind.LONG && Math.max(-found.min(), found.max()) >= 0x1p53)) {
            return null;
        }
        return waiting.await(all.groups(List.of(), List.of(found.field())), withReserve(within))
                .getFirst()
                .summaries()
                .getFirst();
    }

    TopDescriptor top(String type, String field, @Nullable Integer k, @Nullable Order order,
            @Nullable Integer seconds, boolean showUnsanitized) {
        requireNotHidden(type, field);
        Duration within = within(seconds);
        Order chosen = order == null ? Order.HIGHEST : order;
        int limit = NumberParameter.K.orDefault(k, DEFAULT_K);
        List<Instance<?>> found =
                waiting.await(inspector.top(type, field, limit, chosen, within), withReserve(within));
        return describe(type, field, chosen, found, showUnsanitized);
    }

    private void requireNotHidden(String type, String field) {
        if (sanitizer.isHidden(type + "." + field)) {
            FieldMasks.requireShown(List.of(field), Set.of(field));
        }
    }

    private Duration within(@Nullable Integer seconds) {
        int chosen = NumberParameter.SECONDS.orDefault(seconds, 0);
        return chosen == 0 ? waiting.timeout() : Duration.ofSeconds(chosen);
    }

    /** Leaves the scan time to report its own timeout, which says more. */
    private static Duration withReserve(Duration within) {
        return within.plusSeconds(1);
    }

    private TopDescriptor describe(String type, String field, Order order, List<Instance<?>> instances,
            boolean showUnsanitized) {
        if (instances.stream().anyMatch(instance -> sanitizer.hides(type, field, instance, showUnsanitized))) {
            throw KayEndpointException
                    .forbidden("The values of " + field + " are masked, so no instances are ordered by them."
                            + " Set management.endpoint.kay.show-values, or change the SanitizingFunction");
        }
        return new TopDescriptor(type, field, order.name().toLowerCase(Locale.ROOT),
                instances.stream().map(each -> sanitizer.describe(type, each, showUnsanitized)).toList());
    }

    QueuesDescriptor queues(String type, int partition, @Nullable Integer messages, boolean showUnsanitized) {
        int decoded = NumberParameter.MESSAGES.orDefault(messages, DEFAULT_MESSAGES);
        return sanitizer.describe(waiting.await(inspector.queues(type, partition, decoded)), showUnsanitized);
    }
}
