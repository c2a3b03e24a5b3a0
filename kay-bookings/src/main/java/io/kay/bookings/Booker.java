package io.kay.bookings;

import java.time.Duration;
import java.util.List;

import io.kay.World;
import io.kay.annotation.ActorTrait;

/** The trait of an actor type whose handlers book. It must handle {@link Booking}. */
@ActorTrait
public interface Booker {

    default Calls bookings(World world) {
        throw new UnsupportedOperationException();
    }

    interface Calls {
        void allOrNone(String request, List<Hold> holds);

        void hold(String request, List<Hold> holds, Duration duration);

        void confirm(String request);

        void release(String request);
    }
}
