package tickets;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.bookings.*;
import io.kay.events.Publishes;
import io.kay.index.Index;
import java.time.*;
import java.util.List;

@ActorType
@Publishes({Order.Refund.class, Order.Archived.class})
public class Order implements Booker {

    public enum State { UNPAID, PAID, SOLD, TOO_LATE }
    public record Refund(String number) {}
    public record Summary(String number, State state, List<String> seats) {}
    public record Archived(String customer, Summary order) {}

    private World world;
    @Key private String number;
    @Index private String customer = "";
    private Instant placed = Instant.EPOCH;
    private State state = State.UNPAID;
    private List<String> seats;
    private Alarm old;

    public void place(@RequestId String request, String customer, List<BoxOffice.Seat> chosen) {
        if (!seats.isEmpty()) {
            throw new RefusedException("This number is taken");
        }
        this.customer = customer;
        placed = world.now();
        chosen.forEach(seat -> seats.add(seat.section() + "/" + seat.number()));
        old.after(Duration.ofDays(365));
    }

    public State paid() {
        if (state == State.UNPAID) {            // providers repeat their calls
            state = State.PAID;
            bookings(world).confirm(number);
        }
        return state;
    }

    public void booked(Booking booking) {       // kay calls it with each outcome
        if (booking.state() == Booking.State.CONFIRMED) {
            state = State.SOLD;
            world.send(Customer.class, customer, buyer -> buyer.earn(seats.size()));
        } else {
            state = State.TOO_LATE;
            world.publish(new Refund(number));
        }
    }

    @OnAlarm("old") Fate archive() {
        world.publish(new Archived(customer, new Summary(number, state, seats)));
        return Fate.DIE;
    }
}
