package io.kay.demo.city;

import static io.kay.demo.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.demo.Patience;
import io.kay.demo.map.CityMap;
import io.kay.demo.map.GeneratedCity;
import io.kay.demo.map.Routes;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** A border between two districts, both in one system, whose clock only the tests move. */
@Slow
class BorderTest {

    private static final long WEST = 1;
    private static final long EAST = 2;

    private final AtomicLong nanoTime = new AtomicLong();
    private final CityMap map = GeneratedCity.of(1);
    private final Streets streets = new Streets(map, Routes.on(map, 1), 0);
    private final Neighbours neighbours = new Neighbours(2, 0, nanoTime::get);
    private final Borders borders = new Borders(map, List.of("west", "east"), 0, neighbours);
    private ActorSystem system;
    /** Actors get this bean before their system exists. */
    private final Followers followers = new Followers((ActorSystem) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {ActorSystem.class}, (_, method, arguments) -> method.invoke(system, arguments)));
    private Id<District> west;
    private Id<District> east;

    @BeforeEach
    void open() {
        ActorSystemBuilder builder = new ActorSystemBuilder().askTimeout(Patience.LONG);
        Stream.of(Car.class, Bus.class, Road.class, District.class, Follower.class)
                .forEach(type -> builder.actorType(ActorTypeDefinitions.of(type), beans()));
        system = builder.start();
        west = system.spawn(new District.Open(WEST));
        east = system.spawn(new District.Open(EAST));
        borders.open(west);
        streets.open(IntStream.range(0, map.roads()).mapToObj(road -> system.spawn(new Road.Open(road))).toList());
    }

    private Dependencies beans() {
        return new Dependencies() {

            @Override
            public <T> T get(int index, Class<T> type) {
                return Stream.of(streets, new Brakes(), borders, neighbours, followers)
                        .filter(type::isInstance)
                        .map(type::cast)
                        .findFirst()
                        .orElseThrow();
            }
        };
    }

    @AfterEach
    void close() {
        system.close();
    }

    private void eastIsThere() {
        neighbours.hear(new Report(0, 1, "east", "", east, EAST, 0, 0, audit(east), 20, false, List.of()));
    }

    private District.Books audit(Id<District> district) {
        return system.ask(district, new District.Audit(0)).join();
    }

    /** A road of the west whose next one, on the way to a place, is in the east. */
    private Map.Entry<Integer, Integer> wayAcross() {
        for (int place = 0; place < streets.places(); place++) {
            for (int road : borders.homeRoads()) {
                int next = streets.next(streets.end(road), place);
                if (!borders.isHome(next) && streets.end(road) != streets.junction(place)) {
                    return Map.entry(road, place);
                }
            }
        }
        throw new AssertionError("No way leads across the border");
    }

    private void tick(float seconds) {
        system.send(system.all(RoadUser.class), new RoadUser.Tick(seconds));
        for (int i = 0; i < 20; i++) {
            system.collect(system.all(RoadUser.class), new RoadUser.HowFast(), Collectors.counting()).join();
            system.collect(system.all(Road.class), new Road.HowBusy(), Collectors.counting()).join();
        }
    }

    /** After all births: those who describe themselves do not wait for others that are not born yet. */
    private List<RoadUser.State> users() {
        Id<RoadUser> all = system.all(RoadUser.class);
        system.collect(all, new RoadUser.HowFast(), Collectors.counting()).join();
        return system.collect(all, new RoadUser.Describe(), Collectors.toList()).join();
    }

    @Test
    void aBusThatCrossesIsBornThereAnewWithItsStateAndEndsHere() {
        eastIsThere();
        Map.Entry<Integer, Integer> way = wayAcross();
        int road = way.getKey();
        Id<Bus> bus = system.spawn(new Bus.Start(road, streets.length(road), List.of(way.getValue(), 5, 9)));

        tick(0.1f);

        assertThat(users()).isEmpty();
        assertThat(audit(west)).isEqualTo(new District.Books(WEST, 1, List.of(new District.Exchange(EAST, 1, 0))));

        await().until(() -> system.ask(east, new District.LetIn()).join() == 1);

        assertThat(audit(east)).isEqualTo(new District.Books(EAST, 0, List.of(new District.Exchange(WEST, 0, 1))));

        RoadUser.State there = users().getFirst();
        assertThat(there.id().bits()).isNotEqualTo(bus.bits());
        assertThat(there.kind()).isEqualTo(RoadUser.Kind.BUS);
        assertThat(there.road()).isEqualTo(streets.next(streets.end(road), way.getValue()));
        assertThat(there.destination()).isEqualTo(way.getValue());
        assertThat(
                system.actors(Bus.class).inspect(new Id<>(there.id().bits())).join().orElseThrow().state().toString())
                .contains(way.getValue() + ", 5, 9");
    }

    @Test
    void whoeverLeftAfterACountWaitsUntilTheOtherDistrictHasMadeItToo() {
        eastIsThere();
        Map.Entry<Integer, Integer> way = wayAcross();
        system.ask(west, new District.Audit(7)).join();
        system.spawn(new Car.Start(way.getKey(), streets.length(way.getKey()), way.getValue()));
        tick(0.1f);
        await().until(() -> system.actors(District.class)
                .inspect(east)
                .join()
                .orElseThrow()
                .state()
                .get("waiting") instanceof List<?> waiting && waiting.size() == 1);

        assertThat(system.ask(east, new District.LetIn()).join()).isZero();

        system.ask(east, new District.Audit(7)).join();

        assertThat(system.ask(east, new District.LetIn()).join()).isEqualTo(1);
    }

    @Test
    void whoeverWasOnTheWayWhenADistrictLostItsStateCountsAsBornThere() {
        neighbours.hear(new Report(0, 1, "east", "", east, EAST + 1, 0, 0, audit(east), 20, false, List.of()));
        Map.Entry<Integer, Integer> way = wayAcross();
        system.spawn(new Car.Start(way.getKey(), streets.length(way.getKey()), way.getValue()));
        tick(0.1f);

        await().until(() -> system.ask(east, new District.LetIn()).join() == 1);
        assertThat(audit(east)).isEqualTo(new District.Books(EAST, 1, List.of()));
    }

    @Test
    void aCarIsStillFollowedAfterALongWaitAtTheBorder() {
        eastIsThere();
        Map.Entry<Integer, Integer> way = wayAcross();
        system.spawn(new Car.Start(way.getKey(), streets.length(way.getKey()), way.getValue()));
        Id<RoadUser> car = users().getFirst().id();
        List<RoadUser.State> seen = new CopyOnWriteArrayList<>();
        followers.follow(car).subscribe(seen::add);
        await().until(() -> !seen.isEmpty());
        tick(0.1f);

        for (int i = 0; i < 100; i++) {
            followers.look();
            assertThat(users()).isEmpty();
        }
        await().until(() -> system.ask(east, new District.LetIn()).join() == 1);

        await().until(() -> {
            followers.look();
            return !seen.getLast().id().equals(car);
        });
    }

    @Test
    void nobodyDrivesWhereNobodyIs() {
        Map.Entry<Integer, Integer> way = wayAcross();
        int road = way.getKey();
        List<Id<Car>> cars = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            cars.add(system.spawn(new Car.Start(road, streets.length(road), way.getValue())));
        }

        for (int i = 0; i < 20; i++) {
            tick(5);
        }

        assertThat(users()).hasSameSizeAs(cars).allMatch(user -> borders.isHome(user.road()));
    }

    @Test
    void aMachineThatHasFallenSilentIsMissingUntilItSpeaksAgain() {
        eastIsThere();
        nanoTime.addAndGet(Duration.ofSeconds(3).toNanos());
        neighbours.look();
        assertThat(neighbours.there(1)).isPresent();

        nanoTime.addAndGet(Duration.ofSeconds(3).toNanos());
        neighbours.look();
        assertThat(neighbours.there(1)).isEmpty();

        eastIsThere();
        assertThat(neighbours.there(1)).isPresent();
    }
}
