package io.kay.demo.city;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.Snapshot;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;

/**
 * Opens the roads of this machine, lets the first cars and buses in and starts time; all of it before the web server
 * starts. Stopped and started again, as tests do with a context that others wait for, the city resumes where it was; and
 * so it does in a new process if there is a snapshot or a commit.
 */
@Component
class City implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(City.class);
    /** After the actors and before the web server; the other way round when the application stops. */
    private static final int PHASE = DEFAULT_PHASE - 3072;

    private final ActorSystem system;
    private final ObjectProvider<Cluster> cluster;
    private final Streets streets;
    private final Borders borders;
    private final Population population;
    private final Lookout lookout;
    private final Ticker ticker;
    private final CityProperties properties;
    private volatile boolean opened;
    private volatile boolean running;

    City(ActorSystem system, ObjectProvider<Cluster> cluster, Streets streets, Borders borders, Population population,
            Lookout lookout, Ticker ticker, CityProperties properties) {
        this.system = system;
        this.cluster = cluster;
        this.streets = streets;
        this.borders = borders;
        this.population = population;
        this.lookout = lookout;
        this.ticker = ticker;
        this.properties = properties;
        if (system.restored().isPresent()) { // now: cars may drive on before this is started
            borders.open(instance(system, District.class, 0));
            streets.open(roads());
        }
    }

    @Override
    public void start() {
        if (!opened) {
            system.restored().ifPresentOrElse(this::goOn, this::open);
            opened = true;
        }
        ticker.start();
        running = true;
    }

    private void open() {
        long begin = System.nanoTime();
        int cars = share(properties.cars());
        int buses = share(properties.buses());
        system.together(() -> {
            openRoads();
            lookout.open();
            SplittableRandom random = new SplittableRandom(properties.seed());
            spawn(RoadUser.Kind.CAR, cars, random);
            spawn(RoadUser.Kind.BUS, buses, random);
        });
        system.collect(system.here(RoadUser.class), new RoadUser.HowFast(), Collectors.counting()).join();
        log.info("{} cars and {} buses are on {} roads after {} ms", cars, buses, borders.homeRoads().length,
                Duration.ofNanos(System.nanoTime() - begin).toMillis());
        if (!borders.areNone()) {
            log.info("{} owns district {} of {}, from west to east", borders.machines().get(borders.home()),
                    borders.home(), borders.machines());
        }
    }

    private void openRoads() {
        Id<District> district = system.spawn(new District.Open(session()));
        List<Id<Road>> roads = new ArrayList<>(Collections.nCopies(streets.map().roads(), Id.none()));
        for (int road : borders.homeRoads()) {
            roads.set(road, system.spawn(new Road.Open(road)));
        }
        if (!roads.equals(roads()) || !district.equals(instance(system, District.class, 0))) {
            throw new IllegalStateException("The roads have unexpected ids: " + roads);
        }
        borders.open(district);
        streets.open(roads);
    }

    /** What part of a number falls to this machine. All parts together are that number. */
    private int share(int all) {
        int machines = borders.machines().size();
        return (int) ((long) all * (borders.home() + 1) / machines - (long) all * borders.home() / machines);
    }

    /** One thread opens all roads one after the other, and none ever ends: so they have the first slots in order. */
    private List<Id<Road>> roads() {
        List<Id<Road>> roads = new ArrayList<>(Collections.nCopies(streets.map().roads(), Id.none()));
        int slot = 0;
        for (int road : borders.homeRoads()) {
            roads.set(road, instance(system, Road.class, slot++));
        }
        return roads;
    }

    /** One of the first instances of a type. They were born in the order of their slots if one thread had them born. */
    static <A> Id<A> instance(ActorSystem system, Class<A> type, int slot) {
        return new Id<>(Id.bits(system.domain(), Id.type(system.all(type).bits()), slot, 1));
    }

    /** Differs each time that the machine opens its district anew: then its domain has another number or incarnation. */
    private long session() {
        int incarnation = cluster.stream()
                .flatMap(machines -> machines.domains().stream())
                .filter(domain -> domain.number() == system.domain())
                .mapToInt(ClusterDomain::incarnation)
                .findFirst()
                .orElse(0);
        return (long) system.domain() << Integer.SIZE | incarnation;
    }

    /** With commits, a panic outlasts a restart. The roads then answer no question, but they can be counted. */
    private void goOn(Snapshot snapshot) {
        long roads = system.isPanicked() ? system.actors(Road.class).countHere()
                : system.collect(system.here(Road.class), new Road.HowBusy(), Collectors.counting()).join();
        if (roads != borders.homeRoads().length) {
            throw new IllegalStateException("The city in snapshot " + snapshot.name() + " has " + roads
                    + " roads, but the map has " + borders.homeRoads().length + ". Set city.map and city.seed to their"
                    + " previous values, or set another kay.snapshot.directory");
        }
        log.info("{} cars and buses resumed from snapshot {}", population.users(), snapshot.name());
    }

    private void spawn(RoadUser.Kind kind, int count, SplittableRandom random) {
        for (int i = 0; i < count; i++) {
            population.spawnNow(kind, random);
        }
    }

    @Override
    public void stop() {
        ticker.stop();
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
