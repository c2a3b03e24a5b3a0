package io.kay.random;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.FastDisk;
import io.kay.link.DomainIdentity;
import io.kay.random.Twin.Add;
import io.kay.random.Twin.Begin;
import io.kay.simulation.Simulation;

/**
 * One run of up to three machines on one thread, some of which join later. All of them give birth to the same few instances
 * by key, send to them and end them. Domains stop meanwhile, and resume on any machine.
 */
final class KeyedClusterRun {

    private static final int MACHINES = 3;
    private static final int KEYS = 5;
    private static final long MOST_STEPS = 300_000;

    private final long seed;
    private final Path directory;
    private final SplittableRandom random;
    private final Simulation simulation;
    private final Register register = new Register();
    private final List<Domain> domains = new ArrayList<>();
    /** What nobody has answered yet. */
    private final Set<String> unanswered = new TreeSet<>();
    private int asked;
    private final int workers;
    private final int stopEvery;

    /** One domain, and an external thread that uses it. */
    private final class Domain {

        private final int number;
        /** Domains have different numbers of partitions. */
        private final int partitions = 1 << random.nextInt(3);
        private final Map<String, Id<Twin>> known = new TreeMap<>();
        private Engine engine;
        private boolean stopped;

        Domain(int number) {
            this.number = number;
            engine = start();
        }

        private Engine start() {
            Dependencies dependencies = new Dependencies() {
                @Override
                public <T> T get(int parameter, Class<T> type) {
                    return type.cast(register);
                }
            };
            ActorSystemBuilder builder = simulation.drive(new ActorSystemBuilder())
                    .name("seed-" + seed + "-" + number)
                    .domain(new DomainIdentity(number, 1, random.nextLong() >>> 1, Map.of()))
                    .workers(workers)
                    .partitions(partitions)
                    .askTimeout(Duration.ofHours(1))
                    .deadLetters(_ -> {
                    })
                    .actorType(ActorTypeDefinitions.of(Twin.class), dependencies);
            if (stopEvery > 0) {
                builder.snapshots(SnapshotSettings.in(directory.resolve("domain-" + number)));
                FastDisk.use(builder);
            }
            return ReplicaCheck.start(builder, seed);
        }

        void next() {
            if (stopped) {
                resume();
            } else if (stopEvery > 0 && random.nextInt(stopEvery) == 0) {
                stopped = true;
                engine.stop(Duration.ofNanos(random.nextBoolean() ? 0 : random.nextInt(20_000_000)));
            } else {
                act();
            }
        }

        void resume() {
            stopped = false;
            engine = start();
            simulation.network().resume(random.nextInt(domains.size()), engine.endpoint(), engine.streams());
        }

        private void act() {
            Actors<Twin> twins = engine.actors(Twin.class);
            String name = name();
            long value = random.nextInt(100);
            switch (random.nextInt(12)) {
                case 0, 1 ->
                    expect(number, "findOrSpawn " + name, null, twins.findOrSpawn(new Begin(name)).thenAccept(id -> {
                        register.told(name, id);
                        known.put(name, id);
                    }));
                case 2 -> expect(number, "trySpawn " + name, KeyTakenException.class, twins.trySpawn(new Begin(name)));
                case 3 -> engine.send(new Begin(name), new Add(value));
                case 4 -> engine.send(twins.key(name), new Add(value));
                case 5 -> Optional.ofNullable(known.get(name)).ifPresent(id -> engine.send(id, new Add(value)));
                case 6 -> engine.send(twins.key(name), new Twin.End());
                case 7 -> expect(number, "refused " + name, RefusedException.class,
                        twins.trySpawn(new Twin.Decline(name))
                                .exceptionally(
                                        refusal -> {
                                            if (refusal instanceof KeyTakenException) {
                                                return Id.none();
                                            }
                                            throw (RuntimeException) refusal;
                                        }));
                case 8 -> expect(number, "ask " + name, NoSuchInstanceException.class,
                        engine.ask(twins.key(name), new Twin.Name()).thenAccept(answer -> {
                            if (!answer.equals(name)) {
                                register.violations().add("Who was asked as " + name + " is " + answer);
                            }
                        }));
                case 9 -> expect(number, "find " + name, null,
                        twins.find(name).thenAccept(found -> found.ifPresent(id -> register.told(name, id))));
                default -> engine.send(twins.key(name), new Twin.Tell(name(), value, random.nextInt(3)));
            }
        }
    }

    /**
     * The run of a seed.
     *
     * @param directory where domains save their state; nothing of it is needed afterwards
     */
    KeyedClusterRun(long seed, Path directory) {
        this.seed = seed;
        this.directory = directory;
        this.random = new SplittableRandom(seed);
        this.workers = 1 + random.nextInt(2);
        this.stopEvery = random.nextInt(3) == 0 ? 12 : 0;
        this.simulation = Simulation.seeded(seed);
        simulation.faults().delay(random.nextInt(2) * 0.05).reorder(random.nextInt(2) * 0.1);
        simulation.network()
                .faults()
                .disconnect(random.nextInt(2) * 0.1)
                .cut(random.nextInt(2) * 0.01)
                .freeze(random.nextInt(2) * 0.005);
    }

    private String name() {
        return "K" + random.nextInt(KEYS);
    }

    /** What went wrong, nothing if all promises were kept. */
    List<String> run() {
        try {
            play();
        } finally {
            domains.forEach(domain -> domain.engine.close());
        }
        return List.copyOf(register.violations());
    }

    private void play() {
        for (int first = random.nextInt(1, MACHINES + 1); first > 0; first--) {
            domains.add(new Domain(domains.size()));
        }
        domains.forEach(domain -> simulation.network().join(domain.engine.endpoint(), domain.engine.streams()));
        int pace = random.nextInt(1, 60);
        for (int left = random.nextInt(20, 100); left > 0; left--) {
            if (domains.size() < MACHINES && simulation.steps() > 0 && random.nextInt(20) == 0) {
                Domain late = new Domain(domains.size());
                domains.add(late);
                simulation.network().join(late.engine.endpoint(), late.engine.streams());
            }
            domains.get(random.nextInt(domains.size())).next();
            for (int step = random.nextInt(pace); step > 0 && simulation.step(); step--) {
                // others act meanwhile
            }
        }
        domains.stream().filter(domain -> domain.stopped).forEach(Domain::resume);
        finish();
        check();
    }

    private void finish() {
        while (simulation.step()) {
            if (simulation.steps() > MOST_STEPS) {
                throw new IllegalStateException("It is never quiet");
            }
        }
        unanswered.forEach(question -> register.violations().add("Not answered: " + question));
    }

    /** Every domain finds the same living instances, each with all that was sent to it. */
    private void check() {
        for (Domain domain : domains) {
            Actors<Twin> twins = domain.engine.actors(Twin.class);
            Map<String, Register.Entry> found = new TreeMap<>();
            for (int key = 0; key < KEYS; key++) {
                String name = "K" + key;
                var _ = twins.find(name)
                        .thenAccept(twin -> twin.ifPresent(id -> domain.engine.ask(twins.key(name), new Twin.Sum())
                                .thenAccept(sum -> found.put(name, new Register.Entry(id, sum)))));
            }
            finish();
            if (!found.equals(register.twins())) {
                register.violations()
                        .add("Domain " + domain.number + " finds " + found + " instead of " + register.twins());
            }
        }
    }

    /** An answer must come, or a reason of this class. A domain that stops tells nobody what would have come. */
    private void expect(int domain, String what, Class<? extends Throwable> failure, CompletableFuture<?> answer) {
        String question = ++asked + " by " + domain + ": " + what;
        unanswered.add(question);
        var _ = answer.handle((_, thrown) -> {
            unanswered.remove(question);
            Throwable cause = thrown == null || thrown.getCause() == null ? thrown : thrown.getCause();
            if (cause != null && !(failure != null && failure.isInstance(cause))
                    && !(cause instanceof ActorSystemStoppedException)) {
                register.violations().add("Unexpected: " + cause);
            }
            return true;
        });
    }
}
