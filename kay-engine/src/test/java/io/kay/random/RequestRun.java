package io.kay.random;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.FastDisk;
import io.kay.link.DomainIdentity;
import io.kay.random.Cashier.Receipt;
import io.kay.random.Cashier.Way;
import io.kay.random.RequestOracle.Invariant;
import io.kay.random.RequestOracle.Request;
import io.kay.simulation.Simulation;

/**
 * One seed: threads and handlers ask and repeat requests, in a single system or on up to three machines, with or
 * without commits. Meanwhile handlers panic, and domains take snapshots, crash, stop and move. One thread.
 */
final class RequestRun {

    private static final long MOST_STEPS = 500_000;

    private final Path directory;
    private final long seed;
    private final SplittableRandom random;
    private final Simulation simulation;
    private final RequestOracle oracle = new RequestOracle();
    private final List<Domain> domains = new ArrayList<>();
    private final List<Id<Cashier>> cashiers = new ArrayList<>();
    private final int machines;
    private final boolean commits;
    private final boolean crashes;

    private final class Domain {

        private final int number = domains.size();
        private final int partitions = 1 << random.nextInt(2);
        private int incarnation = 1;
        /** Whether the running system will end without a last snapshot. */
        private boolean doomed;
        private boolean down;
        private Engine engine = build();

        private Engine build() {
            doomed = crashes && random.nextBoolean();
            Dependencies dependencies = new Dependencies() {
                @Override
                public <T> T get(int parameter, Class<T> type) {
                    return type.cast(oracle);
                }
            };
            ActorSystemBuilder builder = FastDisk.use(simulation.drive(new ActorSystemBuilder()
                    .failurePolicy(FailurePolicy.PANIC)))
                    .workers(2)
                    .partitions(partitions)
                    .panicScope(pick(List.of(PanicScope.values())))
                    .askTimeout(Duration.ofSeconds(10))
                    .inboxWait(Duration.ofNanos(1)) // no confirmation can come while this thread waits
                    .snapshots(SnapshotSettings.in(directory.resolve("state-" + number)).onShutdown(!doomed))
                    .actorType(ActorTypeDefinitions.of(Cashier.class), dependencies);
            if (machines > 1) {
                builder.domain(new DomainIdentity(number, incarnation, random.nextLong(), Map.of()));
            }
            builder.commits(commits);
            return ReplicaCheck.build(builder, seed);
        }

        void act() {
            int choice = random.nextInt(100);
            if (down) {
                resume();
            } else if (choice < 5) {
                stop();
            } else if (choice < 9) {
                oracle.beforeSnapshot(number);
                engine.snapshot().join();
            } else if (choice < 14) {
                oracle.panicAt(random.nextInt(1, 4));
            } else if (choice < 26) {
                mend();
            } else if (choice < 34) {
                send(() -> engine.send(pick(cashiers), new Cashier.Unpark()));
            } else {
                request(choice < 65 || oracle.requests.isEmpty() ? newRequest() : pick(oracle.requests));
            }
        }

        private void request(Request request) {
            int choice = random.nextInt(8);
            if (choice < 2) {
                int ask = begin(request).number;
                send(() -> engine.send(cashiers.get(2 * number + choice), new Cashier.Delegate(ask)));
            } else if (choice == 2) {
                send(() -> engine.send(request.to, request.question));
            } else if (choice == 3 && (crashes ? request.saved : request.outcome != null)) {
                Way other = request.way == Way.ANSWERED ? Way.REFUSED : Way.ANSWERED;
                RequestOracle.Ask ask = oracle.begin(request, number, true);
                send(() -> watch(ask, engine.ask(request.to, new Cashier.Pay(request.number, other))));
            } else {
                ask(request);
            }
        }

        void ask(Request request) {
            send(() -> watch(begin(request), engine.ask(request.to, request.question)));
        }

        private RequestOracle.Ask begin(Request request) {
            RequestOracle.Ask ask = oracle.begin(request, number, false);
            if (request.torn && !commits) { // the record may have outlived its handle
                ask.excuse();
            }
            return ask;
        }

        void send(Runnable sending) {
            engine.together(sending);
        }

        void mend() {
            for (Panic panic : engine.panics()) {
                String action = panic.cause().getMessage().replaceFirst(".* ", ""); // a stored cause names its class
                engine.resume(panic.number(), ResumeAction.valueOf(action)).join();
            }
        }

        private void stop() {
            down = true;
            oracle.beforeStop(number);
            if (!doomed) {
                oracle.beforeSnapshot(number);
            }
            engine.stop(Duration.ZERO);
            if (doomed) {
                incarnation++;
                oracle.crashed(number, machines > 1);
            }
        }

        void resume() {
            down = false;
            engine = build();
            domains.stream().filter(other -> other != this).forEach(other -> engine.endpoint().add(other.number));
            engine.start();
            if (machines > 1) {
                simulation.network().resume(random.nextInt(machines), engine.endpoint(), engine.streams());
            }
        }
    }

    private RequestRun(long seed, Path directory) {
        this.directory = directory;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.simulation = Simulation.seeded(seed);
        this.machines = random.nextInt(1, 4);
        this.commits = random.nextBoolean();
        this.crashes = random.nextInt(3) > 0;
        simulation.faults().delay(random.nextInt(2) * 0.05).reorder(random.nextInt(2) * 0.1);
        simulation.network().faults().disconnect(random.nextInt(2) * 0.1).cut(random.nextInt(2) * 0.01);
    }

    /** Runs a seed in a directory, which it removes. Each line begins with the {@link Invariant} that is broken. */
    static List<String> violations(long seed, Path directory) {
        RequestRun run = new RequestRun(seed, directory);
        try {
            run.begin();
            run.play();
            run.check();
            return List.copyOf(run.oracle.violations);
        } finally {
            run.domains.forEach(domain -> domain.engine.stop(Duration.ZERO));
            FastDisk.forget(directory);
        }
    }

    private void begin() {
        while (domains.size() < machines) {
            Domain domain = new Domain();
            domains.add(domain);
            if (machines > 1) {
                simulation.network().join(domain.engine.endpoint(), domain.engine.streams());
            }
        }
        domains.forEach(domain -> domain.engine.start());
        for (Domain domain : domains) {
            cashiers.add(domain.engine.spawn(new Cashier.Hire()));
            cashiers.add(domain.engine.spawn(new Cashier.Hire()));
            domain.engine.snapshot().join();
        }
    }

    private void play() {
        int pace = 2 << random.nextInt(5);
        for (int left = random.nextInt(40, 120); left > 0; left--) {
            pick(domains).act();
            for (int step = random.nextInt(pace); step > 0 && simulation.step(); step--) {
                // others act meanwhile
            }
        }
        oracle.panicAt(0);
        domains.stream().filter(domain -> domain.down).forEach(Domain::resume);
        settle();
        domains.forEach(Domain::mend);
        settle();
    }

    private void check() {
        oracle.requests.forEach(request -> pick(domains).ask(request));
        settle();
        cashiers.forEach(cashier -> home(cashier).send(cashier, new Cashier.Unpark()));
        settle();
        oracle.check(cashiers.stream()
                .flatMap(cashier -> home(cashier).ask(cashier, new Cashier.Audit()).join().stream())
                .toList());

        long expired = simulation.time() + Duration.ofMinutes(2).toNanos();
        while (simulation.moveToTimer(expired)) {
            settle();
        }
        for (Request request : oracle.requests) {
            if (request.question instanceof Cashier.Pay && request.way != Way.REFUSED) {
                Receipt again = home(request.to).ask(request.to, request.question).join();
                oracle.require(!again.equals(request.outcome), Invariant.EXPIRES, request, again);
            }
        }
    }

    private Request newRequest() {
        long number = oracle.requests.size() + 1L;
        Way way = pick(List.of(Way.values()));
        oracle.requests.add(new Request(number, pick(cashiers), way, switch (random.nextInt(3)) {
            case 0 -> new Cashier.Pay(number, way);
            case 1 -> new Cashier.Order(number, way, pick(cashiers));
            default -> new Cashier.Inquire(number, way, pick(cashiers));
        }));
        return oracle.requests.getLast();
    }

    private static void watch(RequestOracle.Ask ask, CompletableFuture<Receipt> answer) {
        var _ = answer.whenComplete((receipt, thrown) -> {
            if (thrown == null) {
                ask.answered(receipt);
            } else {
                ask.failed(thrown);
            }
        });
    }

    private Engine home(Id<Cashier> cashier) {
        return domains.get(Id.domain(cashier.bits())).engine;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void settle() {
        while (simulation.step()) {
            if (simulation.steps() > MOST_STEPS) {
                throw new IllegalStateException("It is never quiet");
            }
        }
    }
}
