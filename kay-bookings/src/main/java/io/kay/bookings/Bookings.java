package io.kay.bookings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.kay.ActorSystem;

/** Books at several instances, all or none. */
public interface Bookings {

    static Bookings of(ActorSystem system) {
        throw new UnsupportedOperationException();
    }

    CompletableFuture<Booking> allOrNone(String request, List<Hold> holds);

    CompletableFuture<Booking> hold(String request, List<Hold> holds, Duration duration);

    CompletableFuture<Booking> confirm(String request);

    CompletableFuture<Booking> release(String request);

    CompletableFuture<Optional<Booking>> find(String request);
}
