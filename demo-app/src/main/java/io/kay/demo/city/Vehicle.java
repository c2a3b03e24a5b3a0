package io.kay.demo.city;

import java.util.SplittableRandom;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.Receive;
import io.kay.failure.DropsDeadLetters;

/** What cars and buses have in common: they drive along roads to a destination, and then to the next one. */
@DropsDeadLetters // a vehicle may leave the city while a follower asks for it
public abstract class Vehicle<A extends Vehicle<A>> implements Actor<A>, RoadUser {

    private static final float KILOMETRES_PER_HOUR = 3.6f;

    private final Streets streets;
    private final Brakes brakes;
    private final Borders borders;
    private final Kind kind;

    Vehicle(Streets streets, Brakes brakes, Borders borders, Kind kind) {
        this.streets = streets;
        this.brakes = brakes;
        this.borders = borders;
        this.kind = kind;
    }

    /** Unlike its id, this stays the same in another district. */
    protected abstract int plate();

    protected abstract void plate(int number);

    protected abstract int road();

    protected abstract void road(int number);

    /** Metres of the road: kept here so that a tick needs nothing but this row. */
    protected abstract float length();

    protected abstract void length(float metres);

    protected abstract float position();

    protected abstract void position(float metres);

    protected abstract float speed();

    protected abstract void speed(float metresPerSecond);

    protected abstract Flow flow();

    protected abstract void flow(Flow flow);

    protected abstract int destination();

    protected abstract void destination(int place);

    protected abstract int trips();

    protected abstract void trips(int trips);

    /** The one that entered the road before this one. */
    protected abstract Id<RoadUser> ahead();

    protected abstract void ahead(Id<RoadUser> user);

    /** Whether it drives during this tick, or stands. */
    abstract boolean drives(float seconds);

    /** The next destination, now that the last one is reached. */
    abstract int nextDestination(Streets city);

    /** Its line, if it has one. */
    abstract Traveller.Line line();

    /** Begins to drive, anywhere on a road. */
    final void start(int road, float position, int destination, World world) {
        world.send(borders.gate(), new District.Register(1));
        // a hash needs no agreement of the machines; of a million vehicles, one in 2,000 shares its plate
        int plate = new SplittableRandom(id().bits()).nextInt(Integer.MAX_VALUE);
        goOn(plate, road, position, destination, 0, world);
    }

    /** Drives on where another district has ended. */
    final void goOn(int plate, int road, float position, int destination, int trips, World world) {
        plate(plate);
        destination(destination);
        trips(trips);
        enter(road, position, world);
    }

    @Receive
    Fate tick(Tick tick, World world) {
        if (!drives(tick.seconds())) {
            return Fate.LIVE;
        }
        float position = position() + speed() * tick.seconds();
        if (position >= length()) {
            return turn(position - length(), world);
        }
        position(position);
        return Fate.LIVE;
    }

    /** Leaves the road at its end for the next one, which may be in another district. */
    private Fate turn(float rest, World world) {
        int junction = streets.end(road());
        if (junction == streets.junction(destination())) {
            trips(trips() + 1);
            destination(nextDestination(streets));
        }
        int next = streets.next(junction, destination());
        return borders.isHome(next) ? turnInto(next, rest, world)
                : borders.owner(next)
                        .map(owner -> emigrate(next, rest, owner, world))
                        .orElseGet(() -> turnBack(junction, rest, world));
    }

    private Fate turnInto(int road, float rest, World world) {
        exit(world);
        enter(road, rest, world);
        return Fate.LIVE;
    }

    /** It is born there anew, and ends here. */
    private Fate emigrate(int road, float rest, Report owner, World world) {
        exit(world);
        Traveller traveller =
                new Traveller(kind, plate(), road, rest, destination(), trips(), line(), borders.leave(id()));
        traveller.followers().forEach(follower -> world.send(follower, new Follower.Leaving(self())));
        world.send(borders.gate(), new District.Emigrate(traveller, owner.gate(), owner.session()));
        return Fate.DIE;
    }

    /** The machine of the next district is missing: it wants to go somewhere else now, and waits if no road leads there. */
    private Fate turnBack(int junction, float rest, World world) {
        destination(nextDestination(streets));
        int road = borders.detour(junction);
        if (road != Borders.NO_ROAD) {
            return turnInto(road, rest, world);
        }
        position(length());
        return Fate.LIVE;
    }

    private void enter(int road, float position, World world) {
        road(road);
        length(streets.length(road));
        position(Math.min(position, length()));
        flow(Flow.FREE);
        speed(streets.speed(road));
        ahead(Id.none());
        world.send(streets.id(road), new Road.Enter(self()));
    }

    private void exit(World world) {
        world.send(streets.id(road()), new Road.Exit(self(), ahead()));
    }

    private Id<RoadUser> self() {
        return new Id<>(id().bits());
    }

    @Receive
    void welcome(Welcome welcome) {
        if (welcome.road() == road()) {
            ahead(welcome.ahead());
            go(welcome.flow());
        }
    }

    /** Whoever has left the road ends the chain: those that entered before it have, as a rule, left as well. */
    @Receive
    void flowChanged(FlowChanged change, World world) {
        if (change.road() == road()) {
            go(change.flow());
            if (!ahead().isNone()) {
                world.send(ahead(), change);
            }
        }
    }

    private void go(Flow flow) {
        flow(flow);
        speed(streets.speed(road()) * flow.pace());
    }

    @Receive
    void follow(Follow follow) {
        borders.follow(id(), follow.follower());
    }

    @Receive
    void cutBrakes(CutBrakes message) {
        brakes.cut(self());
    }

    @Receive
    void brake(Brake brake) {
        speed(speed() / 2);
        brakes.press(id());
    }

    @Receive
    Fate disappear(Disappear message, World world) {
        exit(world);
        borders.leave(id());
        world.send(borders.gate(), new District.Register(-1));
        return Fate.DIE;
    }

    @Receive
    State describe(Describe question) {
        return new State(self(), kind, road(), position(), speed(), flow(), destination(), trips(), ahead());
    }

    @Receive
    int howFast(HowFast question) {
        return Math.round(speed() * KILOMETRES_PER_HOUR);
    }

    @Receive
    long show(Show question) {
        int road = road();
        if (!question.roads().contains(road) || !Streets.sampled(id(), question.oneIn())) {
            return Place.NOT_SHOWN;
        }
        return Place.pack(id(), kind, flow(), road, position() / length());
    }

    @Receive
    Sighting howFar(HowFar question) {
        int road = road();
        if (!question.roads().contains(road)) {
            return Sighting.NOBODY;
        }
        return new Sighting(self(), streets.distance(road, position(), question.x(), question.y()));
    }
}
