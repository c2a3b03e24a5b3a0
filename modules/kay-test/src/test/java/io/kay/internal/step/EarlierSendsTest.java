package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;

/** What was sent to other types comes before the broadcast of a step, in the orders that seeds give on one or two domains. */
@Slow
@Promise(page = "docs/steps.md", value = "A step comes after all earlier sends")
class EarlierSendsTest {

    private static final int SEEDS = 6;
    private static final int SENDS = 40;

    enum Way {
        BY_KEY, BY_ID, BROADCAST, BIRTH, ESSENTIAL
    }

    /** Counts the earlier work, and notes how much of it each reader has seen. */
    public static final class Tally {

        int handled;
        final List<Integer> seen = new ArrayList<>();

        void handle() {
            handled++;
        }

        void read() {
            seen.add(handled);
        }
    }

    @ActorType(partitions = 2)
    public static class Bank {

        private final Tally tally;
        @Key private int number;
        private int changes;

        public Bank(Tally tally) {
            this.tally = tally;
        }

        public void open() {
            changes++;
        }

        public void change() {
            tally.handle();
        }

        @Essential
        public void changeAtOnce() {
            tally.handle();
        }
    }

    @ActorType(partitions = 2)
    public static class Coin {

        private final Tally tally;

        public Coin(Tally tally) {
            this.tally = tally;
        }

        @Spawn
        public void mint() {
            tally.handle();
        }
    }

    @ActorType(partitions = 1)
    public static class Reader {

        private final Tally tally;
        @Key private int number;
        private boolean open;

        public Reader(Tally tally) {
            this.tally = tally;
        }

        public void open() {
            open = true;
        }

        public void read() {
            tally.read();
        }
    }

    @ParameterizedTest
    @EnumSource
    void allThatWasSentBeforeAStepComesFirst(Way way) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Tally tally = new Tally();
            Simulation simulation = Simulation.seeded(seed);
            try (CrashingDomains domains = new CrashingDomains(simulation, 1 + seed % 2,
                    builder -> new OneBean(tally).addTo(builder, Bank.class, Coin.class, Reader.class)
                            .turnMessages(1)
                            .failurePolicy(FailurePolicy.UNDO))) {
                LossyCalls calls = new LossyCalls(simulation);
                domains.all().forEach(domain -> calls.connect(domain.engine()));
                Engine system = domains.all().getFirst().engine();
                Actors<Reader> readers = system.actors(Reader.class);
                IntStream.range(0, 4).forEach(number -> readers.of(number).open());
                List<Id<Bank>> banks = open(system.actors(Bank.class));
                List<CompletableFuture<Void>> step = new ArrayList<>();

                system.together(() -> { // else each send would wait for its commit
                    send(way, system, banks);
                    step.add(readers.step(Reader::read));
                });

                while (!step.getFirst().isDone()) {
                    assertThat(simulation.step() || simulation.moveToTimer(simulation.time() + 1_000_000_000)).isTrue();
                }
                assertThat(step.getFirst()).isCompleted();
                assertThat(tally.seen).as("seed %d", seed).containsExactly(SENDS, SENDS, SENDS, SENDS);
            }
        }
    }

    private static List<Id<Bank>> open(Actors<Bank> banks) {
        return IntStream.range(0, SENDS).mapToObj(number -> {
            banks.of(number).open();
            return banks.find(number).join().orElseThrow();
        }).toList();
    }

    private static void send(Way way, Engine system, List<Id<Bank>> ids) {
        Actors<Bank> banks = system.actors(Bank.class);
        Actors<Coin> coins = system.actors(Coin.class);
        switch (way) {
            case BY_KEY -> IntStream.range(0, SENDS).forEach(number -> banks.send(number, Bank::change));
            case BY_ID -> ids.forEach(id -> banks.send(id, Bank::change));
            case BROADCAST -> banks.send(banks.all(), Bank::change);
            case BIRTH -> ids.forEach(_ -> coins.spawn(coins.birth(Coin::mint)));
            case ESSENTIAL -> ids.forEach(id -> banks.send(id, Bank::changeAtOnce));
        }
    }
}
