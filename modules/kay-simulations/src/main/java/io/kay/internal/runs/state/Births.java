package io.kay.internal.runs.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.dispatch.plain.PlainType;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.runs.state.Population.Source;
import io.kay.sim.SeededRandom;

/** Creates one population by ordinary births, each of which answers. One thread. */
final class Births<A> {

    /** So many answers may be open. With commits, one commit then covers thousands of births. */
    private static final int WINDOW = 16_384;

    private final ActorSystem system;
    private final Domains domains;
    private final Population<A> population;
    private final CallingActors<A> actors;
    private final PlainType<A> plain;
    private final boolean keyed;
    private final long seed;
    private final Spread spread;
    private final ArrayDeque<Open> open = new ArrayDeque<>();

    private record Open(int index, CompletableFuture<?> answer) {}

    Births(ActorSystem system, Domains domains, Population<A> population, long seedOfRun, int position) {
        this.system = system;
        this.domains = domains;
        this.population = population;
        this.actors = (CallingActors<A>) system.actors(population.type());
        this.plain = PlainType.of(population.type());
        this.keyed = domains.type(population.type()).keyFormat() != null;
        this.seed = mixed(mixed(seedOfRun) + position);
        this.spread = new Spread(domains.all(), population.count());
    }

    /** Results of users depend on these numbers, so they never change. */
    private static long mixed(long number) {
        return new SeededRandom(number).nextLong();
    }

    /** Returns when all are born. After a failure, births may still be under way. */
    void giveAll() {
        giveAll(population.source());
        awaitAllBut(0);
    }

    private <R> void giveAll(Source<A, R> source) {
        try (Stream<R> stream = opened(source)) {
            Iterator<R> rows = stream.iterator();
            for (int index = 0; rows.hasNext(); index++) {
                R row = rows.next();
                SeededRandom random = new SeededRandom(mixed(seed + index));
                Object key = !keyed ? null : source.key() == null ? index : source.key().apply(row);
                give(index, key, instance -> source.birth().give(instance, row, random));
                if (open.size() >= WINDOW) {
                    awaitAllBut(WINDOW / 2);
                }
            }
        }
    }

    private <R> Stream<R> opened(Source<A, R> source) {
        try {
            return source.rows().call();
        } catch (IOException e) {
            throw new UncheckedIOException("The rows of " + actors.name() + " cannot be read: " + e, e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("The rows of " + actors.name() + " cannot be read: " + e, e);
        }
    }

    private void give(int index, @Nullable Object key, Consumer<A> call) {
        if (!keyed) {
            expect(index, domains.trySpawn(actors.birth(call), spread.next()));
            return;
        } else if (key == null) {
            throw new IllegalArgumentException("The key of " + name(index) + " is null; give each instance a key");
        }
        Object message = actors.checked(plain.record(key, call));
        KeyedSpawning<A> firstUse = plain.firstUse(key);
        Object birth = firstUse != null ? firstUse : plain.birth(message, KeyedSpawning.class);
        expect(index, domains.trySpawn(birth, spread.next()));
        if (firstUse != null) {
            expect(index, system.ask(firstUse, plain.message(message), domains.limit()));
        }
    }

    private void expect(int index, CompletableFuture<?> answer) {
        SystemFuture.onlyAwait(answer);
        open.add(new Open(index, answer));
    }

    private void awaitAllBut(int rest) {
        while (open.size() > rest) {
            Open oldest = open.remove();
            try {
                var _ = domains.await(oldest.answer);
            } catch (DomainLostException | AskTimeoutException | ActorSystemStoppedException notOfTheModel) {
                throw notOfTheModel;
            } catch (KeyTakenException e) {
                throw new IllegalArgumentException("The key of " + name(oldest.index)
                        + " is taken already; give each instance a key of its own", e);
            } catch (RuntimeException e) {
                throw new IllegalStateException("The birth of " + name(oldest.index) + " has failed: " + e.getMessage(),
                        e);
            }
        }
    }

    private String name(int index) {
        return "the " + actors.name() + " with index " + index;
    }
}
