package auctions;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.bookings.*;
import java.util.List;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

/** Each process books the only seat. */
@Component
public record Use(Actors<Use.Seat> seats, Bookings bookings) implements CommandLineRunner {

    public record Open(@Key String name) implements KeyedSpawning<Seat> {}

    @ActorType
    public abstract static class Seat implements Actor<Seat>, Holdable {
        @Key abstract String name();
        abstract boolean taken();
        abstract void taken(boolean value);

        @Spawn void open(Open open) {}

        @Override public void hold(Hold hold, World world) {
            if (taken()) {
                throw new RefusedException("The seat is taken");
            }
            taken(true);
        }

        @Override public void confirm(Hold hold, World world) {}
        @Override public void release(Hold hold, World world) { taken(false); }
    }

    @Override
    public void run(String... args) {
        seats.findOrSpawn(new Open("A")).join();
        var booking = bookings.allOrNone(System.getProperty("bid"), List.of(Hold.of(seats.key("A"))));
        System.out.println(booking.handle((done, refusal) -> done + " " + refusal).join());
    }
}
