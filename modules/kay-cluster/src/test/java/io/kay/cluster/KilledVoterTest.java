package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.link.LinkView;
import io.kay.plain.Calls;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.Subscriptions;
import io.kay.transaction.Transactions;
import io.kay.transaction.Unique;

/** Three voters with commits. The voter {@code c} is a process of its own, which is killed and comes back. */
@Slow
@Promise(page = "docs/cluster.md",
        value = "With voters, transactions, unique values and subscriptions hold while a machine is killed")
class KilledVoterTest {

    private static final List<Integer> KEYS = IntStream.range(0, 12).boxed().toList();
    private static final int STOCK = 1_000_000;

    @ActorType
    static class Keeper {

        @Key private int number;
        @Unique private @Nullable String badge;

        public void wear(String badge) { this.badge = badge; }
    }

    /** The machine that is killed. */
    static final class Main {

        private Main() {}

        public static void main(String[] arguments) throws IOException {
            VoterMachines.join(arguments, KilledVoterTest::builder).start();
            Commands.follow((_, _) -> "");
        }
    }

    /** Moves one piece after the other between two bins, until it is told to end. */
    private static final class Mover {

        private final AtomicInteger begun = new AtomicInteger();
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final AtomicBoolean ends = new AtomicBoolean();
        private final Bin from;
        private final Bin to;
        private final CompletableFuture<Void> ended;

        /** @param inHandler whether the first bin calls the second, or else a lambda calls both */
        Mover(Engine system, Bin.Code source, Bin.Code target, boolean inHandler) {
            from = system.actors(Bin.class).of(source);
            to = system.actors(Bin.class).of(target);
            from.add(STOCK);
            Runnable move = inHandler ? () -> from.move(target, 1) : () -> Transactions.of(system).run(() -> {
                to.add(1);
                from.add(-1);
            });
            ended = CompletableFuture.runAsync(() -> repeat(move), Thread.ofPlatform().daemon()::start);
        }

        private void repeat(Runnable move) {
            while (!ends.get()) {
                begun.incrementAndGet();
                try {
                    move.run();
                    acknowledged.incrementAndGet();
                } catch (KayException _) { // the move may have taken effect, which the audit allows
                    ends.set(true);
                }
            }
        }

        void audit(Engine system) {
            ends.set(true);
            ended.join();
            List<Integer> pieces = Transactions.of(system).read(() -> List.of(from.pieces(), to.pieces()));
            assertThat(pieces.getFirst() + pieces.getLast()).isEqualTo(STOCK);
            assertThat(pieces.getLast()).isBetween(acknowledged.get(), begun.get());
        }
    }

    private static ActorSystemBuilder builder() {
        return VoterMachines.builder().actorType(Bin.class).actorType(Keeper.class).commits(true);
    }

    private static int domain(Engine system, Bin.Code code) {
        return Id.domain(system.findOrSpawn(Calls.birth(Bin.class, code)).join().bits());
    }

    @Test
    void transactionsStayWholeValuesStayTakenAndSubscribersAreTold(@TempDir Path directory) throws IOException {
        try (VoterMachines machines = new VoterMachines(directory, "a", "b", "c");
                MemberProcess c = new MemberProcess("c", Host.LOCAL, System.getProperty("java.class.path"), Main.class,
                        machines.arguments("c"))) {
            Engine a = machines.start(KilledVoterTest::builder, "a", "b").system();
            Engine b = machines.get("b").system();
            var _ = c.tell("started");
            Actors<Bin> bins = a.actors(Bin.class);
            List<Integer> homes = KEYS.stream().map(depot -> domain(a, new Bin.Code("tea", depot))).toList();
            assertThat(homes).containsOnly(0, 1, 2);
            assertThat(KEYS).map(depot -> domain(b, new Bin.Code("rice", depot))).isEqualTo(homes);
            int safe = homes.indexOf(b.domain());
            int doomed = KEYS.stream()
                    .filter(depot -> homes.get(depot) != a.domain() && homes.get(depot) != b.domain())
                    .findFirst()
                    .orElseThrow();
            KEYS.forEach(key -> a.actors(Keeper.class).of(key).wear("badge " + key));
            Bin.Code watched = new Bin.Code("in by handler", doomed);
            Recording<Bin.Level> before = watch(a, watched);
            List<Mover> movers = new ArrayList<>();
            for (String by : List.of("handler", "lambda")) {
                boolean inHandler = by.equals("handler");
                movers.add(new Mover(a, new Bin.Code("in by " + by, safe), new Bin.Code("in by " + by, doomed),
                        inHandler));
                movers.add(new Mover(a, new Bin.Code("out by " + by, doomed), new Bin.Code("out by " + by, safe),
                        inHandler));
            }
            eventually(() -> assertThat(movers).allMatch(mover -> mover.acknowledged.get() >= 3));

            c.kill();

            eventually(() -> assertThat(before.failure).isInstanceOf(SubscriptionLostException.class));
            List<CompletableFuture<Void>> thefts = KEYS.stream().map(key -> steal(b, key)).toList();
            Engine returned = machines.start(KilledVoterTest::builder, "c").system();
            eventually(() -> List.of("a", "b", "c")
                    .forEach(name -> assertThat(machines.get(name).links()).hasSize(2).allMatch(LinkView::connected)));

            assertThat(thefts).as("while c was away").allMatch(theft -> theft.handle((_, e) -> e != null).join());
            movers.forEach(mover -> mover.audit(a));
            for (int key : KEYS) {
                assertThatThrownBy(steal(returned, key)::join).hasMessageContaining("badge is taken");
                b.actors(Keeper.class).of(key).wear("new badge " + key);
                steal(returned, key).join();
            }
            int level = bins.of(watched).pieces();
            assertThat(before.values).as("no gap, and nothing that the crash has undone")
                    .map(Bin.Level::pieces)
                    .isEqualTo(IntStream.range(0, before.values.size()).boxed().toList())
                    .allMatch(pieces -> pieces <= level);
            Recording<Bin.Level> after = watch(a, watched);
            bins.of(watched).add(1);
            eventually(() -> assertThat(after.values).map(Bin.Level::pieces).containsExactly(level, level + 1));
        }
    }

    /** Another keeper tries to wear the badge of one. */
    private static CompletableFuture<Void> steal(Engine system, int key) {
        String badge = "badge " + key;
        return system.actors(Keeper.class).run(KEYS.size() + key, keeper -> keeper.wear(badge));
    }

    private static Recording<Bin.Level> watch(Engine system, Bin.Code code) {
        Recording<Bin.Level> levels = Recording.of(
                Subscriptions.of(system).subscribe(system.actors(Bin.class).key(code), Bin.Level.class, Bin::level));
        eventually(() -> assertThat(levels.values).isNotEmpty());
        return levels;
    }
}
