package io.kay.spring.boot.actuate.endpoint;

import org.jspecify.annotations.Nullable;

import io.kay.inspect.Order;

/**
 * The query parameters of a request to {@link KayEndpointWebExtension}. They are parsed here and not by Spring, so that
 * every bad request gets the same kind of answer. A method throws an {@link IllegalArgumentException} if its parameter
 * cannot be parsed.
 */
record QueryParameters(@Nullable String cursor, @Nullable String limit, @Nullable String buckets, @Nullable String k,
        @Nullable String order, @Nullable String messages, @Nullable String seconds, @Nullable String events) {

    static final QueryParameters NONE = new QueryParameters(null, null, null, null, null, null, null, null);

    @Nullable
    Integer limitNumber() {
        return NumberParameter.LIMIT.parse(limit);
    }

    @Nullable
    Integer bucketsNumber() {
        return NumberParameter.BUCKETS.parse(buckets);
    }

    @Nullable
    Integer kNumber() {
        return NumberParameter.K.parse(k);
    }

    @Nullable
    Integer messagesNumber() {
        return NumberParameter.MESSAGES.parse(messages);
    }

    @Nullable
    Integer secondsNumber() {
        return NumberParameter.SECONDS.parse(seconds);
    }

    @Nullable
    Integer eventsNumber() {
        return NumberParameter.EVENTS.parse(events);
    }

    @Nullable
    Order orderName() {
        return switch (order) {
            case null -> null;
            case "highest" -> Order.HIGHEST;
            case "lowest" -> Order.LOWEST;
            default -> throw new IllegalArgumentException("order must be highest or lowest");
        };
    }
}
