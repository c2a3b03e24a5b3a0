package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import reactor.test.scheduler.VirtualTimeScheduler;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.parking.ParkedMessage;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.rules.Desk.Guest;
import io.kay.rules.Ticket.Kind;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;

/**
 * One seeded run of all that users combine, on up to three domains with commits, through crashes and moves. It checks the
 * three rules of {@code docs/concepts.md} by what the actors have written down, and knows nothing of how kay keeps them.
 */
final class RuleRun implements AutoCloseable {

    static final String OVERTAKEN = "has overtaken";
    static final String DROPPED = "neither handled nor parked";
    static final String NEVER_EXISTED = "a state that never existed";

    private static final int EVENTS = 24;
    private static final int GUESTS = 4;
    private static final int MOST_STEPS = 200_000;
    private static final Pattern TICKET = Pattern.compile("ticket=(\\d+)");

    /** A lamp as a query shows it. */
    public record Level(int number, int level) {}

    /** Watched queries take their periods from Reactor, whose own threads would spoil the seed. */
    private final VirtualTimeScheduler periods = VirtualTimeScheduler.getOrSet();
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final LossyCalls calls;
    private final Lamplighter lamplighter;
    private final boolean calm;
    private final List<Id<Desk>> deskIds = new ArrayList<>();
    private final List<Id<Guest>> guestIds = new ArrayList<>();
    /** The tickets of threads whose send or call has returned, and those that may or may not take effect. */
    private final Set<Long> accepted = new HashSet<>();
    private final Set<Long> inDoubt = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private final List<CompletableFuture<?>> queries = new ArrayList<>();
    private final Set<String> seen = new TreeSet<>();
    private int tickets;
    private boolean lighting = true;

    private RuleRun(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        calm = random.nextBoolean();
        lamplighter = new Lamplighter(random.split());
        domains = new CrashingDomains(simulation, 1 + Math.floorMod(seed, 3), builder -> builder.actorType(Desk.class)
                .actorType(Guest.class)
                .actorType(Desk.Slip.class)
                .actorType(Lamp.class)
                .deadLetters(_ -> seen.add("dead letter"))
                .failurePolicy(FailurePolicy.UNDO));
        calls = new LossyCalls(simulation);
        calls.hurryQueriesIn(domains);
        calls.shareProcess(random.nextInt(3));
        domains.all().forEach(domain -> calls.connect(domain.engine()));
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Returns what the run has come across. */
    static Set<String> run(long seed) throws IOException {
        try (RuleRun run = new RuleRun(seed)) {
            run.begin();
            for (int i = 0; i < EVENTS; i++) {
                run.act();
            }
            run.audit();
            return run.seen;
        }
    }

    private Engine engine(int number) {
        return domains.all().get(number).engine();
    }

    private void begin() {
        Actors<Desk> desks = engine(0).actors(Desk.class);
        for (int number = 0; number < Desk.COUNT; number++) {
            desks.of(number).note(ticket(0, Kind.PLAIN));
            deskIds.add(desks.find(number).join().orElseThrow());
        }
        Actors<Guest> guests = engine(0).actors(Guest.class);
        for (int number = 0; number < GUESTS; number++) {
            guests.of(number).arrive(ticket(0, Kind.UNORDERED));
            guestIds.add(guests.find(number).join().orElseThrow());
        }
        accepted.addAll(inDoubt);
        inDoubt.clear();
        watch();
        calls.delayQueries(random.nextBoolean() ? 0 : 0.3);
    }

    private long ticket(int process, Kind kind) {
        long ticket = new Ticket(process, tickets++, kind).bits();
        inDoubt.add(ticket);
        return ticket;
    }

    private void accept(long ticket) {
        inDoubt.remove(ticket);
        accepted.add(ticket);
    }

    private void act() {
        int process = random.nextInt(domains.all().size());
        switch (random.nextInt(calm ? 2 : 0, 14)) {
            case 0 -> restart(process, true);
            case 1 -> restart(process, false);
            case 2 -> {
                var _ = engine(process).actors(Lamp.class).step(Lamp::step);
                query(process);
            }
            case 3, 4, 5 -> query(process);
            case 6 -> stream(process);
            default -> burst(process);
        }
        advance(random.nextInt(400));
        periods.advanceTimeBy(Duration.ofMillis(50));
        if (random.nextInt(4) == 0) {
            var _ = simulation.moveToTimer(simulation.time() + Duration.ofMillis(200).toNanos());
        }
    }

    // Messages and calls

    /** Threads take turns, and wait for no commit. So the partitions are busy when the next call comes. */
    private void burst(int process) {
        List<Long> sent = new ArrayList<>();
        Domain domain = domains.all().get(process);
        lighting = false;
        if (succeeds(() -> domain.engine().together(() -> {
            for (int i = random.nextInt(1, 14); i > 0; i--) {
                domain.asThread(random.nextInt(4), () -> send(process, sent::add));
                if (random.nextInt(6) == 0) {
                    advance(random.nextInt(6));
                }
                if (random.nextInt(5) == 0) {
                    domain.asThread(random.nextInt(4), () -> call(process));
                }
            }
        }))) {
            sent.forEach(this::accept);
        }
        lighting = true;
    }

    private void send(int process, LongConsumer sent) {
        Actors<Desk> desks = engine(process).actors(Desk.class);
        int to = random.nextInt(Desk.COUNT - 1);
        int above = random.nextInt(to + 1, Desk.COUNT);
        int way = random.nextInt(14);
        if (way >= 10) {
            sendWithoutTicket(process, way, to);
            return;
        }
        long ticket = ticket(process, switch (way) {
            case 0 -> Kind.ESSENTIAL;
            case 1, 2 -> Kind.CALLING;
            case 3 -> Kind.FORWARDED_BY_SEND;
            default -> Kind.PLAIN;
        });
        boolean essential = random.nextInt(4) == 0;
        Consumer<Desk> message = switch (way) {
            case 0 -> desk -> desk.hurry(ticket);
            case 1, 2 -> desk -> desk.noteAndCall(ticket, above);
            case 3 -> desk -> desk.forward(ticket, above);
            case 4, 5, 6 -> desk -> desk.noteAndSend(ticket, above, essential);
            default -> desk -> desk.note(ticket);
        };
        if (way == 3) {
            awaitArrival(process);
        }
        desks.send(address(way >= 7 ? random.nextInt(Desk.COUNT) : to), message);
        sent.accept(ticket);
    }

    private void sendWithoutTicket(int process, int way, int to) {
        int guest = random.nextInt(GUESTS + 2);
        int route = random.nextInt(5);
        Id<Guest> former = guestIds.get(guest % GUESTS);
        Engine system = engine(process);
        if (way < 12) {
            system.actors(Desk.class).send(to, desk -> desk.visit(route, guest, former));
        } else if (way == 13) {
            int spark = Lamplighter.SPARKS + random.nextInt(2);
            system.actors(Lamp.class).send(system.actors(Lamp.class).key(spark), Lamp::putOut);
            system.actors(Lamp.class).send(spark, lamp -> lamp.flash(1));
        } else if (random.nextBoolean()) {
            system.actors(Guest.class).send(guest, Guest::leave);
        } else {
            system.actors(Desk.class).send(to, desk -> desk.remind(guest % Desk.COUNT));
        }
    }

    private Object address(int desk) {
        return random.nextBoolean() ? deskIds.get(desk) : (Object) desk;
    }

    /** A real thread's send returns when the other domain has it. That of a simulated thread cannot wait for this. */
    private void awaitArrival(int process) {
        List<BooleanSupplier> arrivals = IntStream.range(0, domains.all().size())
                .filter(other -> other != process)
                .mapToObj(engine(process).streams()::confirmation)
                .toList();
        await(() -> arrivals.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    private void call(int process) {
        Engine system = engine(process);
        Actors<Desk> desks = system.actors(Desk.class);
        int to = random.nextInt(Desk.COUNT - 1);
        int above = random.nextInt(to + 1, Desk.COUNT);
        Object first = address(random.nextBoolean() ? to : above);
        Object second = address(random.nextInt(Desk.COUNT));
        int way = random.nextInt(5);
        if (way > 0) {
            awaitArrival(process);
        }
        long ticket = ticket(process, Kind.PLAIN);
        long next = way >= 3 ? ticket(process, Kind.PLAIN) : ticket;
        Runnable call = switch (way) {
            case 0 -> () -> desks.of(first).note(ticket);
            case 1 -> () -> desks.of(to).forward(ticket, above);
            case 2 -> () -> system.transactions().run(() -> desks.of(first).note(ticket));
            case 3 -> () -> system.transactions().run(() -> {
                desks.of(first).note(ticket);
                desks.of(second).note(next);
            });
            default -> () -> system.transactions().run(() -> {
                desks.of(first).note(ticket);
                desks.send(second, desk -> desk.note(next));
            });
        };
        if (succeeds(call)) {
            seen.add(way < 2 ? "call" : "transaction");
            accept(ticket);
            accept(next);
        }
    }

    /** After a crash, a caller may have to wait for a timer. A simulated one gives up instead. */
    private boolean succeeds(Runnable action) {
        try {
            action.run();
            return true;
        } catch (KayException | IllegalStateException | CompletionException failure) {
            if (calm || !(failure instanceof KayException || failure.toString().contains("time does not pass"))) {
                violations.add("A send or call has failed with " + failure);
            }
            pass(Duration.ofSeconds(40)); // so that its transaction has ended
            return false;
        }
    }

    // Queries

    private void query(int process) {
        int since = lamplighter.answered();
        Query<Lamp> lamps = Query.from(engine(process).actors(Lamp.class));
        queries.add(lamps.list(Level.class).whenComplete((levels, failure) -> {
            if (failure == null) {
                check(levels, since);
            } else if (calm) {
                violations.add("A query has failed with " + failure);
            }
        }));
    }

    private void stream(int process) {
        Query<Lamp> lamps = Query.from(engine(process).actors(Lamp.class));
        QueryCursor<Lamp> cursor =
                (random.nextBoolean() ? lamps : lamps.orderBy(Lamp__Fields.LEVEL.ascending())).cursor();
        int since = lamplighter.answered();
        queries.add(rest(cursor, new ArrayList<>()).whenComplete((levels, failure) -> {
            if (failure == null) {
                seen.add("stream");
                check(levels, since);
            } else if (calm && !failure.toString().contains("has lost the state")) {
                violations.add("A stream has failed with " + failure);
            }
        }));
    }

    private static CompletableFuture<List<Level>> rest(QueryCursor<Lamp> cursor, List<Level> read) {
        return !cursor.hasNext() ? CompletableFuture.completedFuture(read) : cursor.next().thenCompose(rows -> {
            rows.forEach(row -> read.add(new Level(row.get(Lamp__Fields.NUMBER), row.get(Lamp__Fields.LEVEL))));
            return rest(cursor, read);
        });
    }

    private void watch() {
        var _ = new ReactiveActorSystem(engine(0))
                .watchQuery(Query.from(engine(0).actors(Lamp.class)), Duration.ofMillis(100))
                .list(Level.class)
                .index()
                .subscribe(result -> {
                    seen.add(result.getT1() == 0 ? "watched query" : "change of a watched query");
                    check(result.getT2(), 0);
                }, _ -> {});
    }

    private void check(List<Level> found, int since) {
        Map<Integer, Integer> levels = new TreeMap<>();
        for (Level lamp : found) {
            if (lamp.level == 0 || (lamp.number < Lamplighter.SPARKS && levels.put(lamp.number, lamp.level) != null)) {
                violations.add("A query shows " + NEVER_EXISTED + ", with " + lamp + ": " + found);
            }
        }
        if (!lamplighter.hasSeen(levels, since)) {
            violations.add("A query shows " + NEVER_EXISTED + ": " + levels + ", and not one of "
                    + lamplighter.states(since));
        }
        seen.add(lamplighter.answered() > since ? "query beside changes" : "query");
    }

    // Time and faults

    private void restart(int number, boolean crashes) {
        seen.add(crashes ? "crash" : "move");
        Domain domain = domains.all().get(number);
        if (crashes) {
            domain.crash();
        } else {
            domain.stop();
        }
        calls.disconnect(number);
        calls.failOwed(number);
        domain.resume(random.nextInt(domains.all().size()));
        calls.connect(domain.engine());
        if (number == 0) {
            lamplighter.interrupt();
            watch();
        }
    }

    /** Returns false if nothing is left to do. The lamplighter is busy between the steps, but not within a burst. */
    private boolean advance(int steps) {
        for (int i = 0; i < steps; i++) {
            if (lighting) {
                light();
            }
            if ((!simulation.step() || random.nextInt(60) == 0) && !calls.deliverQueries() && !simulation.step()) {
                return false;
            }
        }
        return true;
    }

    private void light() {
        try {
            lamplighter.goOn(engine(0).actors(Lamp.class));
        } catch (KayException _) {
            // It repeats the change.
        }
    }

    private void await(BooleanSupplier condition) {
        for (int pauses = 0; !condition.getAsBoolean();) {
            if (!advance(1) && !condition.getAsBoolean()) {
                assertThat(pauses++).as("pauses of a sender").isLessThan(1000);
                var _ = simulation.moveToTimer(simulation.time() + Duration.ofMillis(100).toNanos());
            }
        }
    }

    private void pass(Duration time) {
        boolean before = lighting;
        lighting = false;
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(advance(MOST_STEPS)).as("work without end").isFalse();
        } while (simulation.moveToTimer(end));
        lighting = before;
    }

    // The audit

    private void audit() {
        lighting = false;
        calls.delayQueries(0);
        pass(Duration.ofSeconds(calm ? 2 : 8));
        assertThat(violations).isEmpty();
        assertThat(queries).as("queries that have ended").allMatch(query -> query.isDone() || !calm);

        Map<Long, Integer> outcomes = new HashMap<>();
        Actors<Desk> desks = engine(0).actors(Desk.class);
        for (int number = 0; number < Desk.COUNT; number++) {
            List<Long> got = desks.of(number).got();
            auditOrder(number, got.stream().filter(ticket -> !inDoubt.contains(ticket)).map(Ticket::of).toList());
            got.forEach(ticket -> outcomes.merge(ticket, 1, Integer::sum));
            accepted.addAll(desks.of(number).sent());
        }
        for (ParkedMessage parked : engine(0).parked().list(1000).join()) {
            Matcher ticket = TICKET.matcher(parked.message().or(parked::birth).orElseThrow().toString());
            if (ticket.find()) {
                seen.add("parked " + parked.messageClass().replaceAll(".*[.$]", ""));
                outcomes.merge(Long.valueOf(ticket.group(1)), 1, Integer::sum);
            }
        }
        assertThat(accepted.stream().filter(ticket -> !outcomes.containsKey(ticket)).map(Ticket::of))
                .as("tickets that are " + DROPPED)
                .isEmpty();
        assertThat(outcomes).as("how often each ticket has come")
                .allSatisfy((ticket, count) -> assertThat(count).isOne());
    }

    private void auditOrder(int desk, List<Ticket> got) {
        for (int i = 0; i < got.size(); i++) {
            for (Ticket later : got.subList(i + 1, got.size())) {
                if (later.precedes(got.get(i), domains.all().size() == 1)) {
                    throw new AssertionError("At desk " + desk + ", " + got.get(i) + " " + OVERTAKEN + " " + later);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (domains) {
            VirtualTimeScheduler.reset();
        }
    }
}
