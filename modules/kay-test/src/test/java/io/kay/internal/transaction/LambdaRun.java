package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.plain.Calls;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;

/**
 * One seeded run of orders on up to three domains, through conflicts, crashes and lost notes. Each order is a lambda or a
 * handler with a request id, takes from a shelf, and sends, spawns and sets a timer by {@code ActorSystem}. Its client
 * repeats it. An order must have one outcome, and then all its effects once, or none if it is refused.
 */
final class LambdaRun implements AutoCloseable {

    private static final int EVENTS = 40;
    private static final int SHELVES = 4;
    private static final int MAX_STEPS = 100_000;
    private static final String REFUSED = "refused";

    /** A bean that uses the system of its machine. */
    public interface Courier {
        void report(String text);
    }

    @ActorType
    public static class Shelf {

        @SuppressWarnings("kay") // what it sends joins the transaction
        private final Courier courier;
        private World world;
        @Key private int number;
        private int taken;

        public Shelf(Courier courier) {
            this.courier = courier;
        }

        public int taken() {
            return taken;
        }

        public int take(String order) {
            courier.report(order + " callee");
            return ++taken;
        }

        public String order(@RequestId String order) {
            courier.report(order + " root");
            return outcome(order, world.of(Shelf.class, (number + 1) % SHELVES).take(order));
        }
    }

    @ActorType
    public static class Slip {

        private List<String> lines = new ArrayList<>();

        @Spawn
        public void print(String line) {
            lines.add(line);
        }

        public void add(String line) {
            lines.add(line);
        }

        public List<String> lines() {
            return lines;
        }
    }

    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final LossyCalls calls;
    private final List<Id<Slip>> sinks = new ArrayList<>();

    /** By the number of an order, all outcomes that its client has heard. */
    private final List<Set<String>> heard = new ArrayList<>();

    private LambdaRun(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        domains = new CrashingDomains(simulation, 3 - Math.floorMod(seed, 3), this::application);
        calls = new LossyCalls(simulation);
        engines().forEach(calls::connect);
        engines().forEach(system -> sinks.add(system.actors(Slip.class).create(slip -> slip.print("sink"))));
        simulation.faults().delay(0.1).reorder(0.1);
        calls.lose(random.nextBoolean() ? 0 : 0.02);
    }

    static void run(long seed) throws IOException {
        try (LambdaRun run = new LambdaRun(seed)) {
            for (int i = 0; i < EVENTS; i++) {
                run.act();
            }
            run.audit();
        }
    }

    private void application(ActorSystemBuilder builder) {
        Courier courier = text -> report(engines().filter(Engine::isInHandler).findFirst().orElseThrow(), text);
        builder.actorType(ActorTypeDefinitions.of(Shelf.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                return parameter.cast(courier);
            }
        }).actorType(Slip.class).transactionRequestIds().failurePolicy(FailurePolicy.UNDO);
    }

    private Stream<Engine> engines() {
        return domains.all().stream().filter(Domain::isUp).map(Domain::engine);
    }

    private void report(Engine system, String text) {
        Actors<Slip> slips = system.actors(Slip.class);
        Id<Slip> sink = sinks.get(Math.floorMod(text.hashCode(), sinks.size()));
        slips.send(sink, slip -> slip.add(text + " sent"));
        var _ = system.sendAfter(Duration.ofSeconds(1), sink, slips.message(slip -> slip.add(text + " timed")));
        var _ = slips.spawn(slips.birth(slip -> slip.print(text + " spawned")));
    }

    /** It depends on the state, so an order that runs twice is likely to end in two ways. */
    private static String outcome(String order, int taken) {
        if ((order.hashCode() + taken) % 4 == 0) {
            throw new RefusedException(REFUSED);
        }
        return "item " + taken;
    }

    private void act() {
        int client = random.nextInt(sinks.size());
        int victim = random.nextInt(sinks.size());
        int fault = random.nextInt(12);
        int number = heard.isEmpty() || random.nextBoolean() ? heard.size() : random.nextInt(heard.size());
        if (number == heard.size()) {
            heard.add(new HashSet<>());
        }
        AtomicInteger attempts = new AtomicInteger();
        order(domains.all().get(client).engine(), number, () -> {
            if (fault == 0) {
                domains.all().get(victim).stallCommits();
            } else if (fault == 1 && victim != client && attempts.getAndIncrement() == 0) {
                restart(victim);
            }
        });
        step(random.nextInt(30));
        if (fault == 0 && random.nextBoolean()) {
            step(MAX_STEPS);
            domains.all().get(victim).commitOnce();
        }
        if (fault < 3) {
            restart(victim);
            calls.deliverLate();
            pass(Duration.ofSeconds(random.nextInt(8)));
        }
    }

    private void restart(int number) {
        Domain domain = domains.all().get(number);
        calls.disconnect(number);
        domain.crash();
        domain.resume(number);
        calls.connect(domain.engine());
    }

    private void order(Engine system, int number, Runnable beforeItsEnd) {
        String order = "order " + number;
        Actors<Shelf> shelves = system.actors(Shelf.class);
        Supplier<String> lambda = () -> {
            report(system, order + " root");
            int taken = shelves.of(shelves.of(number % SHELVES).taken() % SHELVES).take(order);
            var _ = OpenTransaction.within(null, () -> CompletableFuture.runAsync(beforeItsEnd, Runnable::run).join());
            return outcome(order, taken);
        };
        CompletableFuture<String> answer = number % 3 == 0 ? shelves.ask(number % SHELVES, shelf -> shelf.order(order))
                : CompletableFuture.supplyAsync(
                        () -> system.transactions().request("order", number).get(String.class, lambda), Runnable::run);
        var _ = answer.whenComplete((outcome, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null || cause instanceof RefusedException) {
                heard.get(number).add(cause == null ? outcome : cause.getMessage());
            } else if (!(cause instanceof KayException) && !cause.toString().contains("time does not pass")) {
                heard.get(number).add(cause.toString()); // neither a timeout, nor a client that stops waiting
            }
        });
    }

    private void step(int most) {
        int steps = 0;
        while (steps < most && simulation.step()) {
            steps++;
        }
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            step(MAX_STEPS);
        } while (simulation.moveToTimer(end));
    }

    private void audit() {
        calls.lose(0);
        calls.deliverLate();
        pass(Duration.ofSeconds(20));
        Engine system = domains.all().getFirst().engine();
        List<String> expected = new ArrayList<>(Collections.nCopies(sinks.size(), "sink"));
        int served = 0;
        for (int number = 0; number < heard.size(); number++) {
            order(system, number, () -> {});
            step(MAX_STEPS);
            assertThat(heard.get(number)).as("the outcomes of order %d", number).hasSize(1);
            if (!heard.get(number).contains(REFUSED)) {
                served++;
                for (String who : List.of("order " + number + " root", "order " + number + " callee")) {
                    expected.addAll(List.of(who + " sent", who + " timed", who + " spawned"));
                }
            }
        }
        pass(Duration.ofSeconds(3));
        assertThat(system.collect(system.all(Slip.class), Calls.question(Slip.class, Slip::lines),
                Collectors.flatMapping(List::stream, Collectors.toList())).join()).as("sends, timers and spawns")
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(IntStream.range(0, SHELVES).map(shelf -> system.actors(Shelf.class).of(shelf).taken()).sum())
                .isEqualTo(served);
        assertThat(domains.all().stream().flatMap(domain -> domain.partitions().all().stream()))
                .allMatch(partition -> partition.turn().transactions().isIdle());
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
