package io.kay.demo.city;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IdList;
import io.kay.IntList;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/**
 * The part of the city that one machine owns: there is one instance on each machine. It keeps the books of who was born
 * here, died here, left for another district and came from one. Whoever arrives waits here until the next tick begins. So
 * between two ticks nobody comes or goes.
 *
 * <p>With commits, kay neither loses nor doubles a message between two districts, even if a machine is killed.
 *
 * <p>All machines count their districts once a second and number the counts. No road user may be in
 * two counts with the same number. One that was counted as number 7 in its old district therefore waits here until this
 * district has made count 7. (T. H. Lai and T. H. Yang, On Distributed Snapshots, 1987.)
 */
@ActorType
public abstract class District implements Actor<District> {

    private final Neighbours neighbours;

    protected District(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    /** Which {@link Report#session} this is. */
    protected abstract long session();

    protected abstract void session(long session);

    /** Number of the last count. */
    protected abstract long counted();

    protected abstract void counted(long number);

    protected abstract long registered();

    protected abstract void registered(long users);

    /** By the session of the other district. */
    protected abstract LongMap<Crossings> crossings();

    protected abstract RecordList<Waiting> waiting();

    /** Stops of those waiting, one after the other. */
    protected abstract IntList stops();

    /** Followers of those waiting, one after the other. */
    protected abstract IdList<Follower> followers();

    /** Who is to disappear when the next tick begins. */
    protected abstract IdList<RoadUser> unwanted();

    /** How many users left for one other district, and how many were let in from there. */
    record Crossings(long left, long arrived) {}

    /**
     * A {@link Traveller} who has arrived.
     *
     * @param session that of the district it left
     * @param counted the last count there before it left
     * @param to the session of this district that it was sent to
     * @param stops how many of the stops are its own
     * @param followers how many of the followers are its own
     */
    record Waiting(long session, long counted, long to, RoadUser.Kind kind, int road, float position, int destination,
            int trips, int next, float standing, int stops, int followers, int plate) {}

    /** Opens the district of a machine. */
    public record Open(long session) implements Spawning<District> {}

    /** This number of users more drive here, as they were born; fewer if it is negative. */
    public record Register(int users) implements Message<District> {}

    /** Somebody leaves for another district, whose machine has sent this report. */
    record Emigrate(Traveller traveller, Id<District> to, long session) implements Message<District> {}

    /** Somebody comes from another district, and left it after this count for this session of the new one. */
    record Immigrate(Traveller traveller, long session, long counted, long to) implements Message<District> {}

    /** A tick begins: let those drive on who are waiting. The answer is how many did. */
    record LetIn() implements Question<District, Integer> {}

    /** What is in the books? The number is that of a count, or 0 if the answer is for this machine only. */
    record Audit(long number) implements Question<District, Books> {}

    /** What is in the books now? Entries that wait behind a panic are not, so the answer belongs to no count. */
    @Essential
    record Read() implements Question<District, Books> {}

    /**
     * What is in the books.
     *
     * @param session that of the report
     * @param registered users born here, without those who died here
     */
    public record Books(long session, long registered, List<Exchange> exchanges) {

        /** How many more have left the district than came. */
        long left() {
            return exchanges.stream().mapToLong(exchange -> exchange.left() - exchange.arrived()).sum();
        }
    }

    /**
     * Users who have crossed the border to one other district.
     *
     * @param session that of the other one
     * @param left how many went there
     * @param arrived how many came from there and were let in
     */
    public record Exchange(long session, long left, long arrived) {}

    /** Another machine wants a user out of the city that drives here. */
    record Remove(Id<RoadUser> user) implements Message<District> {}

    @Spawn
    void open(Open open) {
        session(open.session());
    }

    @Receive
    void register(Register change) {
        register(change.users());
    }

    private void register(long users) {
        registered(registered() + users);
    }

    @Receive
    void emigrate(Emigrate emigrate, World world) {
        Crossings before = crossings(emigrate.session());
        crossings().put(emigrate.session(), new Crossings(before.left() + 1, before.arrived()));
        world.send(emigrate.to(), new Immigrate(emigrate.traveller(), session(), counted(), emigrate.session()));
    }

    @Receive
    void immigrate(Immigrate immigrate) {
        Traveller traveller = immigrate.traveller();
        Traveller.Line line = traveller.line();
        waiting().add(new Waiting(immigrate.session(), immigrate.counted(), immigrate.to(), traveller.kind(),
                traveller.road(), traveller.position(), traveller.destination(), traveller.trips(), line.next(),
                line.waiting(), line.stops().size(), traveller.followers().size(), traveller.plate()));
        line.stops().forEach(stops()::add);
        traveller.followers().forEach(followers()::add);
    }

    private Crossings crossings(long session) {
        return crossings().getOrDefault(session, new Crossings(0, 0));
    }

    @Receive
    int letIn(LetIn question, World world) {
        int count = 0;
        while (!waiting().isEmpty() && waiting().get(0).counted() <= counted()) {
            Waiting next = waiting().removeAt(0);
            arrived(next);
            List<Integer> line = Stream.generate(() -> stops().removeAt(0)).limit(next.stops()).toList();
            Id<RoadUser> user = letIn(next, line, world);
            for (int i = 0; i < next.followers(); i++) {
                world.send(followers().removeAt(0), new Follower.Moved(user));
            }
            count++;
        }
        unwanted().forEach(user -> world.send(user, new RoadUser.Disappear()));
        unwanted().clear();
        return count;
    }

    /** Who was on the way when this district lost its stored state left for one that is gone: here it counts as born. */
    private void arrived(Waiting user) {
        if (user.to() == session()) {
            Crossings before = crossings(user.session());
            crossings().put(user.session(), new Crossings(before.left(), before.arrived() + 1));
        } else {
            register(1);
        }
    }

    private static Id<RoadUser> letIn(Waiting next, List<Integer> stops, World world) {
        Id<?> born = switch (next.kind()) {
            case CAR -> world.spawn(
                    new Car.Arrive(next.plate(), next.road(), next.position(), next.destination(), next.trips()));
            case BUS -> world.spawn(new Bus.Arrive(next.plate(), next.road(), next.position(), next.destination(),
                    next.trips(), new Traveller.Line(stops, next.next(), next.standing())));
        };
        return new Id<>(born.bits());
    }

    @Receive
    Books audit(Audit question) {
        counted(Math.max(counted(), question.number()));
        return read(new Read());
    }

    @Receive
    Books read(Read question) {
        List<Exchange> exchanges = new ArrayList<>();
        crossings().forEach((session, crossings) -> exchanges
                .add(new Exchange(session, crossings.left(), crossings.arrived())));
        return new Books(session(), registered(), exchanges);
    }

    @Receive
    void remove(Remove remove) {
        unwanted().add(remove.user());
    }

    /**
     * A machine tells all districts every second how it is. It asks, and ignores the answer: with commits, a send would
     * wait for a missing machine.
     */
    @Essential
    public record Tell(Report report) implements Question<District, Boolean> {}

    @Receive
    boolean hear(Tell tell) {
        neighbours.hear(tell.report());
        return true;
    }
}
