package io.kay.bookings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.bookings.Booking.State;
import io.kay.bookings.Market.Buyer;
import io.kay.bookings.Market.Notes;
import io.kay.bookings.Market.Noting;
import io.kay.bookings.Market.Purse;
import io.kay.bookings.Market.Stand;
import io.kay.bookings.Market.Voucher;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;

/** Rivals for seats and money in three simulated domains with commits, which crash and move. One thread. */
final class BookingRun implements Market.Mishaps, AutoCloseable {

    static final String HOLD_LEFT = "no hold is left";
    static final String HALF = "no booking is half done";

    /** What the runs must come across, or they would show little. */
    enum Seen {
        CRASH, MOVE, CONFIRMED, RELEASED, EXPIRED, REFUSED, MISSING, FAILED, NO_ANSWER, CONFIRM_THROWS, RELEASE_THROWS
    }

    private static final int DOMAINS = 3;
    private static final int STANDS = 4;
    private static final int SEATS = 8;
    private static final int VOUCHERS = 6;
    private static final int ACTIONS = 60;
    private static final int MAX_STEPS = 1_000_000;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final SplittableRandom random;
    private final Simulation simulation;
    private final FailurePolicy policy;
    /** Otherwise no hold becomes overdue in a run, so the check of its instance cannot hide a fault. */
    private final boolean impatient;
    private final CrashingDomains domains;
    private final List<Id<Purse>> purses = new ArrayList<>();
    private final List<Id<Buyer>> buyers = new ArrayList<>();
    private final Map<String, List<Hold>> requests = new LinkedHashMap<>();
    private final Map<String, Runnable> repetitions = new HashMap<>();
    /** Each final outcome that a caller was told. */
    private final List<Map.Entry<String, State>> told = new ArrayList<>();
    private boolean faults;

    private BookingRun(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        policy = seed % 2 == 0 ? FailurePolicy.UNDO : FailurePolicy.PANIC;
        impatient = Math.floorMod(seed, 3) == 2;
        domains = new CrashingDomains(simulation, DOMAINS, this::configure);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Throws if the seed shows a fault. */
    static Set<Seen> run(long seed) throws IOException {
        try (BookingRun run = new BookingRun(seed)) {
            run.open();
            run.act();
            run.check();
            return run.seen;
        }
    }

    private void configure(ActorSystemBuilder builder) {
        builder.failurePolicy(policy);
        Stream.of(Stand.class, Purse.class, Voucher.class, Buyer.class)
                .forEach(type -> builder.actorType(ActorTypeDefinitions.of(type), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> parameter) {
                        return parameter.cast(BookingRun.this);
                    }
                }));
        BookingSettings.defaults().withVoteTimeout(Duration.ofSeconds(impatient ? 1 : 3600)).addTo(builder);
    }

    @Override
    public void strike(String method) {
        if (faults && random.nextInt(method.equals("hold") ? 30 : 8) == 0) {
            if (!method.equals("hold")) {
                seen.add(method.equals("confirm") ? Seen.CONFIRM_THROWS : Seen.RELEASE_THROWS);
            }
            throw new Mishap();
        }
    }

    private static final class Mishap extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Mishap() {
            super("as the seed says", null, false, false);
        }
    }

    // The clients and the machines

    private void open() {
        for (Domain domain : domains.all()) {
            purses.add(domain.engine().trySpawn(new Purse.Open()).join());
            buyers.add(domain.engine().trySpawn(new Buyer.Open()).join());
        }
        for (int i = 0; i < STANDS; i++) {
            var _ = engine().findOrSpawn(new Stand.Open(Stand.place(i))).join();
        }
        for (int i = 0; i < VOUCHERS; i++) {
            var _ = engine().findOrSpawn(new Voucher.Issue(i)).join();
        }
    }

    private void act() {
        faults = true;
        for (int i = 0; i < ACTIONS; i++) {
            switch (random.nextInt(16)) {
                case 0, 1 -> disturb();
                case 2, 3, 4 -> resumeAll();
                case 5, 6 -> pass(Duration.ofMillis(random.nextInt(1500)));
                case 7, 8 -> decide();
                case 9 -> repetitions.getOrDefault(recentRequest(), () -> {}).run();
                case 10, 11 -> buy();
                default -> book();
            }
            var _ = run(random.nextInt(120));
        }
    }

    private <T> T oneOf(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private List<Domain> running() {
        return domains.all().stream().filter(Domain::isUp).toList();
    }

    private Engine engine() {
        return oneOf(running()).engine();
    }

    private void disturb() {
        if (running().size() == 1) {
            resumeAll();
        }
        if (random.nextInt(3) == 0) {
            seen.add(Seen.MOVE);
            oneOf(running()).stop();
        } else {
            seen.add(Seen.CRASH);
            oneOf(running()).crash();
        }
    }

    private void resumeAll() {
        domains.all()
                .stream()
                .filter(domain -> !domain.isUp())
                .forEach(domain -> domain.resume(random.nextInt(DOMAINS)));
    }

    private void book() {
        String request = "r" + requests.size();
        List<Hold> holds = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            holds.add(Hold.of(Stand.at(random.nextInt(STANDS))).withItem(random.nextInt(SEATS)).withOwner("o" + i));
        }
        long cents = 1 + random.nextInt(30);
        holds.add(Hold.of(oneOf(purses)).withAmount(-2 * cents));
        holds.add(Hold.of(oneOf(purses)).withAmount(cents).withItem(1));
        holds.add(Hold.of(oneOf(purses)).withAmount(cents).withItem(2));
        if (random.nextInt(3) == 0) {
            holds.add(Hold.of(new KeyAddress<>(Voucher.class, random.nextInt(VOUCHERS + 1))));
        }
        boolean waits = random.nextBoolean();
        Runnable call = () -> note(request, waits ? Bookings.of(engine()).hold(request, holds, Duration.ofSeconds(2))
                : Bookings.of(engine()).allOrNone(request, holds));
        requests.put(request, holds);
        repetitions.put(request, call);
        call.run();
    }

    private void buy() {
        var buy = new Buyer.Buy("b" + requests.size(), random.nextInt(STANDS), random.nextInt(SEATS), oneOf(purses),
                oneOf(purses), 1 + random.nextInt(30));
        requests.put(buy.request(), buy.holds());
        var _ = engine().ask(oneOf(buyers), buy);
    }

    private String recentRequest() {
        return "r" + (requests.size() - 1 - random.nextInt(3));
    }

    private void decide() {
        String request = recentRequest();
        Bookings bookings = Bookings.of(engine());
        note(request, random.nextInt(3) == 0 ? bookings.release(request) : bookings.confirm(request));
    }

    private void note(String request, CompletableFuture<Booking> call) {
        var _ = call.whenComplete((booking, failure) -> {
            Record reason = failure != null && failure.getCause() instanceof RefusedException refusal ? refusal.reason()
                    : null;
            if (booking != null && booking.state() != State.HELD) {
                told.add(Map.entry(request, booking.state()));
            } else if (reason instanceof Declined) {
                told.add(Map.entry(request, State.DECLINED));
            } else if (reason instanceof NotHeld notHeld) {
                told.add(Map.entry(request, notHeld.state()));
            }
        });
    }

    /** Returns whether the domains have come to rest. */
    private boolean run(int steps) {
        for (int i = 0; i < steps; i++) {
            if (!simulation.step()) {
                return true;
            }
        }
        return false;
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(run(MAX_STEPS)).as("the domains come to rest").isTrue();
        } while (simulation.moveToTimer(end));
    }

    // The oracle

    private void check() {
        faults = false;
        resumeAll();
        pass(Duration.ofSeconds(impatient ? 150 : 45));
        Map<String, State> outcomes = new HashMap<>();
        requests.keySet().forEach(request -> Bookings.of(engine()).find(request).join().ifPresent(booking -> {
            outcomes.put(request, booking.state());
            checkOutcome(booking);
        }));
        told.forEach(answer -> assertThat(outcomes).as("no answer is contradicted").contains(answer));
        for (Id<Purse> purse : purses) {
            checkCalls(purse, engine().ask(purse, new Noting.Tell()).join(), outcomes);
        }
        for (int i = 0; i < STANDS; i++) {
            checkCalls(Stand.at(i), engine().ask(Stand.at(i), new Noting.Tell()).join(), outcomes);
            checkSeats(Stand.at(i), outcomes);
        }
        assertThat(purses.stream().mapToLong(purse -> engine().ask(purse, new Purse.Cents()).join()).sum())
                .as("the money adds up")
                .isEqualTo(DOMAINS * Purse.START);
        checkBuyers(outcomes);
        for (Domain domain : domains.all()) {
            assertThat(domain.engine().panics()).isEmpty();
            assertThat(domain.engine().parked().list(1).join()).isEmpty();
        }
    }

    private void checkOutcome(Booking booking) {
        assertThat(booking.state()).as(HALF + ": " + booking)
                .isIn(State.CONFIRMED, State.DECLINED, State.RELEASED, State.EXPIRED);
        Seen outcome = Seen.valueOf(booking.declined().map(no -> no.kind().name()).orElse(booking.state().name()));
        assertThat(impatient || outcome != Seen.NO_ANSWER).as("a crash or move declines nothing").isTrue();
        seen.add(outcome);
    }

    /** A confirmed booking has held and confirmed each hold once. Any other has released what it has held. */
    private void checkCalls(Object address, Notes notes, Map<String, State> outcomes) {
        assertThat(notes.open()).as(HOLD_LEFT + " at " + address).isZero();
        requests.forEach((request, holds) -> {
            List<String> wanted = holds.stream()
                    .filter(hold -> hold.address().equals(address))
                    .map(hold -> request + " " + hold.item() + " " + hold.amount() + " " + hold.owner() + " ")
                    .toList();
            List<String> calls = notes.calls().stream().filter(call -> call.startsWith(request + " ")).toList();
            boolean confirmed = outcomes.get(request) == State.CONFIRMED;
            if (confirmed || !calls.isEmpty()) {
                assertThat(outcomes).containsKey(request);
                assertThat(calls).as(HALF + ": " + request + " at " + address)
                        .isEqualTo(Stream.of("hold", confirmed ? "confirm" : "release")
                                .flatMap(method -> wanted.stream().map(hold -> hold + method))
                                .toList());
            }
        });
    }

    private void checkSeats(KeyAddress<Stand> stand, Map<String, State> outcomes) {
        Map<Long, String> sold = new HashMap<>();
        requests.forEach((request, holds) -> holds.stream()
                .filter(hold -> outcomes.get(request) == State.CONFIRMED && hold.address().equals(stand))
                .forEach(hold -> assertThat(sold.put(hold.item(), request)).as("no seat is sold twice").isNull()));
        assertThat(engine().ask(stand, new Stand.Seats()).join()).isEqualTo(sold);
    }

    private void checkBuyers(Map<String, State> outcomes) {
        List<String> heard =
                buyers.stream().flatMap(buyer -> engine().ask(buyer, new Buyer.Heard()).join().stream()).toList();
        for (String request : requests.keySet()) {
            if (request.startsWith("b")) {
                State outcome = outcomes.get(request);
                List<State> expected = outcome == null ? List.of()
                        : outcome == State.DECLINED ? List.of(outcome) : List.of(State.HELD, outcome);
                assertThat(heard.stream().filter(line -> line.startsWith(request + " ")).toList())
                        .as("a booker hears each outcome once")
                        .isEqualTo(expected.stream().map(state -> request + " " + state).toList());
            }
        }
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
