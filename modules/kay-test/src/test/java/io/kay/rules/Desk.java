package io.kay.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Writes down the {@link Ticket}s that it gets and sends. Both lists are state, so they have only what has counted. */
@ActorType(partitions = 2)
public class Desk {

    static final int COUNT = 5;

    /** Lives for a while, and reports each ticket to a desk. */
    @ActorType(partitions = 2)
    public static class Guest {

        private World world;
        @Key private int number;

        @Spawn
        public void arrive(long ticket) {
            greet(ticket);
        }

        public void greet(long ticket) {
            world.send(Desk.class, number % COUNT, desk -> desk.note(ticket));
        }

        public int pay(@RequestId String request, long ticket) {
            if (number % 2 == 0) {
                throw new RefusedException("Closed");
            }
            greet(ticket);
            return number;
        }

        public Fate leave() {
            return Fate.DIE;
        }
    }

    /** Has no key, and refuses some of its births. */
    @ActorType(partitions = 2)
    public static class Slip {

        private World world;

        @Spawn
        public void print(long ticket, boolean refuses) {
            if (refuses) {
                throw new RefusedException("No paper");
            }
            world.send(Desk.class, 0, desk -> desk.note(ticket));
        }
    }

    private World world;
    @Key private int number;
    private List<Long> got = new ArrayList<>();
    private List<Long> sent = new ArrayList<>();

    public void note(long ticket) {
        got.add(ticket);
    }

    @Essential
    public void hurry(long ticket) {
        got.add(ticket);
    }

    public void noteAndCall(long ticket, int other) {
        got.add(ticket);
        world.of(Desk.class, other).note(issue(Ticket.Kind.PLAIN));
    }

    public void noteAndSend(long ticket, int other, boolean essential) {
        got.add(ticket);
        long next = issue(essential ? Ticket.Kind.ESSENTIAL : Ticket.Kind.PLAIN);
        if (essential) {
            world.send(Desk.class, other, desk -> desk.hurry(next));
        } else {
            world.send(Desk.class, other, desk -> desk.note(next));
        }
    }

    /** Brings the ticket of its sender to another desk, by a call. */
    public void forward(long ticket, int other) {
        world.of(Desk.class, other).note(ticket);
    }

    public void remind(int other) {
        long ticket = issue(Ticket.Kind.UNORDERED);
        world.sendAfter(Duration.ofMillis(300), new KeyAddress<>(Desk.class, other),
                world.message(Desk.class, desk -> desk.note(ticket)));
    }

    /** Sends what may find no recipient, or one that refuses it. */
    public void visit(int way, int guest, Id<Guest> former) {
        long ticket = issue(Ticket.Kind.UNORDERED);
        switch (way) {
            case 0 -> world.send(Guest.class, guest, each -> each.arrive(ticket));
            case 1 -> world.send(Guest.class, guest, each -> each.greet(ticket));
            case 2 -> world.send(Guest.class, former, each -> each.greet(ticket));
            case 3 -> world.send(Guest.class, guest, each -> each.pay("request " + ticket, ticket));
            default -> world.create(Slip.class, slip -> slip.print(ticket, guest % 2 == 0));
        }
    }

    private long issue(Ticket.Kind kind) {
        sent.add(new Ticket(Ticket.FIRST_DESK + number, sent.size(), kind).bits());
        return sent.getLast();
    }

    public List<Long> got() {
        return got;
    }

    public List<Long> sent() {
        return sent;
    }
}
