package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Actors;
import io.kay.AskTimeoutException;
import io.kay.failure.FailurePolicy;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.reply.Throttled;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;
import io.kay.subscribing.Room.Line;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.Subscriptions;

/**
 * One seed: clients on three machines follow rooms and resume, while domains crash and move, links break, and handlers are
 * undone. In the end each client must have had each committed line once and in order, and no other. One that was never
 * told of an end must have them all, and the rooms must list exactly those clients.
 */
final class SubscriptionRun {

    private static final int MACHINES = 3;
    private static final int ROOMS = 3;
    private static final int ACTIONS = 120;

    /** Longer than all timeouts together. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final SplittableRandom random;
    private final Simulation simulation;
    private final List<Domain> domains;
    private final List<Client> clients = IntStream.range(0, 6).mapToObj(i -> new Client(room(i))).toList();
    private int names;
    private int losses;

    private final class Client {

        final String room;
        final List<Line> seen = new ArrayList<>();
        @Nullable Listener<Line> listener;
        @Nullable Domain at;
        String user = "";

        Client(String room) {
            this.room = room;
        }

        boolean isConnected() {
            return listener != null && listener.failure == null;
        }

        void disconnect() {
            if (listener != null) {
                seen.addAll(listener.values);
                if (listener.failure != null) {
                    // An entry that calls is a transaction, which gives up before its asker if the room stays away.
                    if (!(listener.failure.getCause() instanceof Throttled.Unavailable && listener.values.isEmpty())) {
                        assertThat(listener.failure).isInstanceOfAny(SubscriptionLostException.class,
                                AskTimeoutException.class);
                    }
                    losses++;
                }
                assertThat(listener.completed).as("completed, although the room lives").isFalse();
                listener = null;
            }
        }

        void resume() {
            if (!isConnected()) {
                disconnect();
                Domain domain = pick(domains);
                at = domain;
                boolean calls = random.nextInt(4) == 0;
                user = "user " + ++names;
                listener = Listener.to(Subscriptions.of(domain.engine())
                        .subscribe(rooms(domain).key(room), Line.class,
                                state -> calls ? state.enterThrough("hall", user, seen.size())
                                        : state.enter(user, seen.size())),
                        random.nextInt(3) == 0 ? 1 : Long.MAX_VALUE);
            }
        }

        void request(long count) {
            if (listener != null) {
                listener.subscription().request(count);
            }
        }

        void cancel() {
            if (listener != null) {
                listener.subscription().cancel();
                disconnect();
            }
        }
    }

    private SubscriptionRun(long seed, Simulation simulation, List<Domain> domains) {
        this.random = new SplittableRandom(seed);
        this.simulation = simulation;
        this.domains = domains;
    }

    /** Returns how many subscriptions have ended with an error. */
    static int run(long seed) throws IOException {
        Simulation simulation = Simulation.seeded(seed);
        try (CrashingDomains cluster = new CrashingDomains(simulation, MACHINES,
                builder -> builder.actorType(Room.class)
                        .failurePolicy(FailurePolicy.UNDO)
                        .subscriptionLimits(100, 4))) {
            SubscriptionRun run = new SubscriptionRun(seed, simulation, cluster.all());
            for (int i = 0; i < ACTIONS; i++) {
                run.act();
            }
            run.check();
            return run.losses;
        }
    }

    private static String room(int number) {
        return "room " + number % ROOMS;
    }

    private static Actors<Room> rooms(Domain domain) {
        return domain.engine().actors(Room.class);
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void act() {
        int room = random.nextInt(ROOMS);
        String text = "line " + ++names;
        int action = random.nextInt(100);
        if (action < 30) {
            call(room, state -> state.say(text));
        } else if (action < 36) {
            call(room, state -> state.sayAndRefuse(text));
        } else if (action < 46) {
            call(room, state -> state.sayInBoth(room(room + 1), text, action < 40));
        } else if (action < 70) {
            pick(clients).resume();
        } else if (action < 74) {
            pick(clients).cancel();
        } else if (action < 80) {
            pick(clients).request(3);
        } else if (action < 84) {
            crash(pick(domains));
        } else if (action < 86) {
            move(pick(domains));
        } else if (action < 88) {
            simulation.network().cut(room, (room + 1) % MACHINES);
        } else if (action < 94) {
            simulation.network().heal();
        } else {
            advance(Duration.ofMillis(random.nextInt(3000)));
        }
        steps(random.nextInt(40));
    }

    private void call(int room, Consumer<Room> call) {
        var _ = rooms(pick(domains)).run(room(room), call);
    }

    /** Its last handlers run without a commit, and it tells nobody of its end. Its clients die with it. */
    private void crash(Domain domain) {
        domain.stallCommits();
        IntStream.range(0, ROOMS).forEach(room -> call(room, state -> state.say("line " + ++names)));
        steps(random.nextInt(120));
        domain.engine()
                .endpoint()
                .calls()
                .connect((to, _, _, _) -> CompletableFuture.failedFuture(DomainCallException.notRunning(to)));
        clients.stream().filter(client -> domain.equals(client.at)).forEach(Client::disconnect);
        domain.crash();
        domain.resume(random.nextInt(MACHINES));
    }

    private void move(Domain domain) {
        domain.stop();
        domain.resume(random.nextInt(MACHINES));
    }

    private void steps(int most) {
        for (int left = most; left > 0 && simulation.step(); left--) {
            // the step has run
        }
    }

    private void advance(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            steps(Integer.MAX_VALUE);
        } while (simulation.moveToTimer(end));
    }

    private void check() {
        simulation.network().heal();
        clients.forEach(client -> client.request(Long.MAX_VALUE));
        advance(SETTLING);
        checkRooms();

        clients.forEach(Client::resume);
        clients.forEach(client -> client.request(Long.MAX_VALUE));
        IntStream.range(0, ROOMS).forEach(room -> call(room, state -> state.say("the last line")));
        advance(SETTLING);
        assertThat(clients).as("clients that resume in a calm cluster").allMatch(Client::isConnected);
        checkRooms();
    }

    private void checkRooms() {
        for (int number = 0; number < ROOMS; number++) {
            String name = room(number);
            Room room = rooms(domains.getFirst()).of(name);
            List<Line> committed = room.since(0);
            List<Client> own = clients.stream().filter(client -> client.room.equals(name)).toList();
            for (Client client : own) {
                List<Line> all = new ArrayList<>(client.seen);
                all.addAll(client.listener == null ? List.of() : client.listener.values);
                assertThat(all).as("committed lines, once and in order")
                        .isEqualTo(committed.subList(0, Math.min(all.size(), committed.size())));
                if (client.isConnected()) {
                    assertThat(all).as("no silent gap").hasSameSizeAs(committed);
                }
            }
            assertThat(room.present()).as("no ghost, and nobody missing")
                    .containsExactlyInAnyOrderElementsOf(
                            own.stream().filter(Client::isConnected).map(client -> client.user).toList());
            assertThat(room.entries() - room.notices()).as("one notice for each end").isEqualTo(room.present().size());
        }
    }
}
