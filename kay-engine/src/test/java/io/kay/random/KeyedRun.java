package io.kay.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.random.Twin.Add;
import io.kay.random.Twin.Begin;

/** Threads and handlers that give birth to the same few instances by key, send to them and end them, all by chance. */
final class KeyedRun {

    private static final int KEYS = 4;
    private static final int THREADS = 3;

    private final long seed;
    private final SplittableRandom random;
    private final boolean mortal;
    private final Register register = new Register();
    private final int workers;
    private final int partitions;

    /**
     * The run of a seed.
     *
     * @param mortal whether instances also die, and handlers give birth to others
     */
    KeyedRun(long seed, boolean mortal) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.mortal = mortal;
        this.workers = 1 << random.nextInt(3);
        this.partitions = 1 << random.nextInt(3);
    }

    Register register() {
        return register;
    }

    ActorSystemBuilder builder() {
        Dependencies dependencies = new Dependencies() {
            @Override
            public <T> T get(int parameter, Class<T> type) {
                return type.cast(register);
            }
        };
        return new ActorSystemBuilder().workers(workers)
                .partitions(partitions)
                .deadLetters(_ -> {}) // or a message to a missing key is parked, and its retry changes a later state
                .actorType(ActorTypeDefinitions.of(Twin.class), dependencies);
    }

    /** Does random work, and returns when all that was asked for has an answer. */
    void work(Engine system, ExecutorService threads) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            SplittableRandom own = random.split();
            ends.add(CompletableFuture.runAsync(() -> work(system, own), threads));
        }
        ends.forEach(CompletableFuture::join);
    }

    private void work(Engine system, SplittableRandom own) {
        Actors<Twin> twins = system.actors(Twin.class);
        List<CompletableFuture<?>> answers = new ArrayList<>();
        Map<String, Id<Twin>> known = new TreeMap<>();
        for (int step = own.nextInt(5, 40); step > 0; step--) {
            String name = "K" + own.nextInt(KEYS);
            long value = own.nextInt(100);
            switch (own.nextInt(mortal ? 11 : 6)) {
                case 0 -> known.put(name, twins.findOrSpawn(new Begin(name)).join());
                case 1 -> answers.add(
                        twins.findOrSpawn(new Begin(name)).thenAccept(id -> register.told(name, id)));
                case 2 -> answers.add(expecting(KeyTakenException.class, twins.trySpawn(new Begin(name))));
                case 3 -> system.send(new Begin(name), new Add(value));
                case 4 -> system.send(twins.key(name), new Add(value));
                case 5 -> Optional.ofNullable(known.get(name)).ifPresent(id -> system.send(id, new Add(value)));
                case 6 -> system.send(twins.key(name), new Twin.End());
                case 7 -> answers.add(expecting(RefusedException.class, twins.trySpawn(new Twin.Decline(name))
                        .handle((id, failure) -> refused(id, failure))));
                case 8 -> answers.add(expecting(NoSuchInstanceException.class,
                        system.ask(twins.key(name), new Twin.Name()).thenAccept(answer -> check(name, answer))));
                default -> system.send(twins.key(name),
                        new Twin.Tell("K" + own.nextInt(KEYS), value, own.nextInt(3)));
            }
        }
        answers.forEach(CompletableFuture::join);
    }

    /** A birth that would be refused fails also if the key is taken. */
    private Id<Twin> refused(Id<Twin> id, Throwable failure) {
        if (failure == null || !(failure instanceof KeyTakenException || failure instanceof RefusedException)) {
            register.violations().add("Instead of a refusal came " + id + ", " + failure);
        }
        return Id.none();
    }

    private void check(String name, String answer) {
        if (!answer.equals(name)) {
            register.violations().add("Who was asked as " + name + " is " + answer);
        }
    }

    private <T> CompletableFuture<?> expecting(Class<? extends Throwable> failure, CompletableFuture<T> future) {
        return future.handle((_, thrown) -> {
            Throwable cause = thrown instanceof CompletionException wrapped ? wrapped.getCause() : thrown;
            if (cause != null && !failure.isInstance(cause)) {
                register.violations().add("Unexpected: " + cause);
            }
            return true;
        });
    }

    /** The living instances as the system finds them. */
    Map<String, Register.Entry> found(Engine system) {
        Actors<Twin> twins = system.actors(Twin.class);
        Map<String, Register.Entry> found = new TreeMap<>();
        for (int key = 0; key < KEYS; key++) {
            String name = "K" + key;
            twins.find(name).join().ifPresent(id -> found.put(name, new Register.Entry(id, sum(system, id))));
        }
        return found;
    }

    private static long sum(Engine system, Id<Twin> id) {
        return system.ask(id, new Twin.Sum()).exceptionally(_ -> -1L).join(); // it may die just now
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + workers + " workers, " + partitions + " partitions";
    }
}
