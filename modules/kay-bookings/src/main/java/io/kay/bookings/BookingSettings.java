package io.kay.bookings;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

import io.kay.api.Internal;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Adds bookings to a system without Spring, with other times than {@link Bookings#addTo} does. It is immutable. */
public final class BookingSettings {

    private final Duration voteTimeout;
    private final Duration keep;
    private final Consumer<Booking> listener;

    private BookingSettings(Duration voteTimeout, Duration keep, Consumer<Booking> listener) {
        this.voteTimeout = voteTimeout;
        this.keep = keep;
        this.listener = listener;
    }

    /** {@return settings that wait a minute for votes, and keep outcomes for 24 hours} */
    public static BookingSettings defaults() {
        return new BookingSettings(Duration.ofMinutes(1), Duration.ofHours(24), _ -> {});
    }

    /**
     * {@return these settings with another timeout for votes}
     *
     * @param value how long instances may take to grant or refuse their holds, 1 second to 1 day
     */
    public BookingSettings withVoteTimeout(Duration value) {
        return new BookingSettings(checked("voteTimeout", value, 1), keep, listener);
    }

    /**
     * {@return these settings with another time for outcomes}
     *
     * @param value how long the outcome of a booking is kept for repetitions, 1 second to 365 days
     */
    public BookingSettings withKeep(Duration value) {
        return new BookingSettings(voteTimeout, checked("keep", value, 365), listener);
    }

    /**
     * {@return these settings with another listener}
     *
     * @param value is called in a handler with each booking that ends, and with a pending one for each failed attempt
     */
    @Internal
    public BookingSettings withListener(Consumer<Booking> value) {
        return new BookingSettings(voteTimeout, keep, value);
    }

    private static Duration checked(String name, Duration value, int days) {
        Objects.requireNonNull(value, name);
        if (value.compareTo(Duration.ofSeconds(1)) < 0 || value.compareTo(Duration.ofDays(days)) > 0) {
            throw new IllegalArgumentException(name + " is " + value + "; use 1s to " + days + "d");
        }
        return value;
    }

    /**
     * Adds the actor type of bookings, unless the builder has it.
     *
     * @param builder of a system, or of a test kit by its {@code settings}
     */
    public void addTo(ActorSystemBuilder builder) {
        if (builder.actorTypes().stream().anyMatch(type -> type.type() == BookingActor.class)) {
            return;
        }
        builder.actorType(ActorTypeDefinitions.of(BookingActor.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> type) {
                if (type == BookingSettings.class) {
                    return type.cast(BookingSettings.this);
                }
                // The system is being built, so the builder has all types by now.
                return type.cast(new Addresses(builder.actorTypes()));
            }
        });
    }

    Duration voteTimeout() {
        return voteTimeout;
    }

    Duration keep() {
        return keep;
    }

    Consumer<Booking> listener() {
        return listener;
    }
}
