package com.example.overtaking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.bookings.Booking;
import io.kay.bookings.Bookings;
import io.kay.bookings.Hold;
import io.kay.bookings.Holdable;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.link.DomainIdentity;
import io.kay.simulation.Simulation;

/**
 * Messages by key reach a domain that joined later through the one that had the key first. So a decision, which goes by id,
 * can overtake a repeated request for the vote.
 */
class OvertakingTests {

    private static final int BOOKING = 0;
    private static final int FIRST_HOME = 1;
    private static final int LATE = 2;
    private static final int KEYS = 64;

    @ActorType
    abstract static class Till implements Actor<Till>, Holdable {

        record Open(@Key int number) implements KeyedSpawning<Till> {}

        record Close() implements Message<Till> {}

        private final List<String> calls;

        Till(List<String> calls) {
            this.calls = calls;
        }

        @Key
        abstract int number();

        @Spawn
        void open(Open open) {}

        @Override
        public void hold(Hold hold, World world) {
            calls.add("hold");
        }

        @Override
        public void confirm(Hold hold, World world) {
            calls.add("confirm");
        }

        @Override
        public void release(Hold hold, World world) {
            calls.add("release");
        }

        @Receive
        Fate close(Close close) {
            return Fate.DIE;
        }
    }

    /** Without a seed, a cut delays frames and breaks no connection. */
    private final Simulation simulation = Simulation.inOrder();
    private final List<Engine> machines = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();

    @AfterEach
    void close() {
        machines.forEach(Engine::close);
    }

    @Test
    void aHoldThatIsGrantedAgainAfterItsConfirmationIsReleased() {
        join();
        join();
        KeyAddress<Till> till = tillOnAMachineThatJoins();
        Bookings bookings = Bookings.of(machines.get(BOOKING));
        String request = requestOnItsMachine(bookings);

        cutOnly(LATE, BOOKING); // the vote waits
        CompletableFuture<Booking> booked = bookings.allOrNone(request, List.of(Hold.of(till)));
        advance(Duration.ZERO);
        simulation.network().cutOneWay(BOOKING, FIRST_HOME); // and so does the repeated request for it
        advance(Duration.ofMillis(1500));

        cutOnly(BOOKING, FIRST_HOME); // the vote arrives, and the till confirms
        while (!calls.contains("confirm")) {
            assertThat(simulation.step()).isTrue();
        }
        cutOnly(LATE, BOOKING); // it is not heard, so the repeated request is followed by a repeated decision
        advance(Duration.ofMillis(1500));
        cutOnly();

        assertThat(result(booked).state()).isEqualTo(Booking.State.CONFIRMED);
        assertThat(calls).containsExactly("hold", "confirm", "hold", "release");
    }

    private void join() {
        int number = machines.size();
        ActorSystemBuilder builder =
                new ActorSystemBuilder().workers(1).domain(new DomainIdentity(number, 1, number, Map.of()));
        Bookings.addTo(builder.actorType(ActorTypeDefinitions.of(Till.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> type) {
                return type.cast(calls);
            }
        }));
        Engine engine = simulation.drive(builder).start();
        machines.add(engine);
        simulation.network().join(engine.endpoint(), engine.streams());
    }

    private KeyAddress<Till> tillOnAMachineThatJoins() {
        List<Integer> passing = IntStream.range(0, KEYS).filter(key -> open(key) == FIRST_HOME).boxed().toList();
        passing.forEach(key -> machines.get(BOOKING).send(new KeyAddress<>(Till.class, key), new Till.Close()));
        advance(Duration.ZERO);
        join();
        return new KeyAddress<>(Till.class,
                passing.stream().filter(key -> open(key) == LATE).findFirst().orElseThrow());
    }

    /** Returns the domain of the till. */
    private int open(int key) {
        return Id.domain(result(machines.get(BOOKING).findOrSpawn(new Till.Open(key))).bits());
    }

    private String requestOnItsMachine(Bookings bookings) {
        cutOnly(BOOKING, FIRST_HOME, BOOKING, LATE);
        return IntStream.range(0, KEYS).mapToObj(Integer::toString).filter(request -> {
            var found = bookings.find(request);
            advance(Duration.ZERO);
            return found.isDone();
        }).findFirst().orElseThrow();
    }

    /** Takes pairs of sender and receiver. */
    private void cutOnly(int... directions) {
        simulation.network().heal();
        for (int i = 0; i < directions.length; i += 2) {
            simulation.network().cutOneWay(directions[i], directions[i + 1]);
        }
    }

    private void advance(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            while (simulation.step()) {
                // Until nothing is left to do.
            }
        } while (simulation.moveToTimer(end));
    }

    private <T> T result(CompletableFuture<T> future) {
        advance(Duration.ZERO);
        return future.resultNow();
    }
}
