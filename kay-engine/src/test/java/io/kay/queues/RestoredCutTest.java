package io.kay.queues;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Fate;
import io.kay.Id;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.World;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.storage.file.Disk;
import io.kay.queues.Courier.Carry;
import io.kay.queues.Courier.Confirm;
import io.kay.queues.Courier.Hire;
import io.kay.queues.Courier.Last;
import io.kay.queues.Courier.Rush;

/** Random handlers spawn, ask, broadcast, die and panic, between commits, snapshots and crashes. */
@Slow
class RestoredCutTest {

    @TempDir private Path directory;

    @Test
    void snapshotAndLogEqualASnapshotOfTheSameCutAlsoAfterFurtherCrashes() {
        Seeds.of(RestoredCutTest.class, 3, 20).forEach(seed -> {
            Path root = Files.createTempDirectory(directory, "seed");
            new Program(seed).run(root.resolve("first"));
            Disk.REAL.deleteTree(root);
        });
    }

    /** Crashes come right after commits, so all that it sees its handlers do must last. */
    private static final class Program implements Courier.Script {

        private static final int UNCHECKED = 0;
        private static final int WITHDRAWN = Integer.MAX_VALUE;

        private final Random random;
        private final UnaryOperator<ActorSystemBuilder> settings;
        private final List<Id<Courier>> ids = new ArrayList<>();
        private final Set<Id<?>> ended = new HashSet<>();
        /** The recipients of the messages that are due exactly once, by number. */
        private final Map<Integer, Id<?>> due = new HashMap<>();
        /** The senders of plain messages, by number; and by sender and recipient, the last of them. */
        private final Map<Integer, Id<?>> senders = new HashMap<>();
        private final Map<List<Id<?>>, Integer> latest = new HashMap<>();
        private final Set<List<?>> seen = new HashSet<>();
        private final List<String> faults = new ArrayList<>();
        private final Set<Integer> births = new HashSet<>();
        private int numbers;
        private int fuel;

        Program(long seed) {
            random = new Random(KeyFormat.mixed(seed));
            PanicScope scope = random.nextInt(3) == 0 ? PanicScope.TYPE : PanicScope.INSTANCE;
            int turn = 1 + random.nextInt(8);
            settings = builder -> builder.partitions(2)
                    .blockBytes(1024)
                    .turnMessages(turn)
                    .failurePolicy(FailurePolicy.PANIC)
                    .panicScope(scope);
        }

        void run(Path directory) {
            try (Station station = new Station(directory, settings)) {
                for (int i = 0; i < 4; i++) {
                    ids.add(station.system.spawn(new Hire(UNCHECKED)));
                }
                station.script = this;
                for (int crashes = 0; crashes < 3; crashes++) {
                    for (int left = random.nextInt(80); left > 0; left--) {
                        advance(station);
                    }
                    station.commit();
                    Path log = station.copy();
                    Path next = station.copy();
                    station.system.snapshot().join();
                    assertThat(future(log)).isEqualTo(future(station.copy()));
                    station.restart(next);
                }
                fuel = 0;
                station.system.resume().join();
                station.settle();
                assertThat(station.system.panics()).isEmpty();
            }
            due.values().removeAll(ended);
            assertThat(due).as("lost").isEmpty();
            assertThat(faults).isEmpty();
            assertThat(ids).doesNotHaveDuplicates();
        }

        private void advance(Station station) {
            fuel = 6;
            var _ = station.system.ask(anybody(), new Confirm(UNCHECKED));
            for (int steps = random.nextInt(12); steps > 0; steps--) {
                station.simulation.step();
            }
            int choice = random.nextInt(30);
            if (choice == 0) {
                station.system.snapshot().join();
            } else if (choice < 4) {
                var _ = station.system.resume(_ -> random.nextBoolean(), ResumeAction.SKIP_MESSAGE);
            } else if (choice < 24) {
                station.commit();
            }
        }

        /** All that a start from a directory shows and does. */
        private List<Object> future(Path directory) {
            try (Station station = new Station(directory, builder -> settings.apply(builder).commits(false))) {
                List<Object> shown = new ArrayList<>();
                List<Object> orElse = new ArrayList<>(); // replies have no order
                station.script = (self, number, _) -> {
                    (number < 0 ? orElse : shown).add(self + " " + number);
                    return Fate.LIVE;
                };
                station.system.panics()
                        .forEach(panic -> shown.add(List.of(panic.toString(), panic.message(), panic.before())));
                station.settle();
                station.system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
                station.settle();
                ids.forEach(id -> shown.add(station.simulation.instance(id)));
                return List.of(shown, orElse.stream().sorted().toList());
            }
        }

        @Override
        public Fate handle(Id<?> self, int number, World world) {
            check(self, number);
            if (fuel-- <= 0) {
                return Fate.LIVE;
            }
            if (random.nextInt(25) == 0) {
                if (births.contains(number)) {
                    ended.add(self);
                }
                world.send(anybody(), new Carry(WITHDRAWN));
                throw new IllegalStateException("planned");
            }
            act(self, world);
            boolean mortal = senders.containsKey(number) && ids.indexOf(self) >= 4;
            if (mortal && random.nextInt(6) == 0) {
                ended.add(self);
                return Fate.DIE;
            }
            return Fate.LIVE;
        }

        private void check(Id<?> self, int number) {
            due.remove(Math.abs(number));
            if (number == WITHDRAWN) {
                faults.add("a handler that threw has sent a message");
            }
            if (number != UNCHECKED && !seen.add(List.of(self, Math.abs(number)))) {
                faults.add(number + " came twice");
            }
            Id<?> sender = senders.get(number);
            if (sender != null && latest.merge(List.of(sender, self), number, Math::max) != number) {
                faults.add(number + " was overtaken");
            }
        }

        private void act(Id<?> self, World world) {
            Id<Courier> to = anybody();
            switch (random.nextInt(12)) {
                case 0, 1 -> {
                    Id<Courier> born = world.spawn(new Hire(++numbers));
                    births.add(numbers);
                    due.put(numbers, born);
                    ids.add(born);
                    world.send(born, new Rush(next(born))); // overtakes the birth
                }
                case 2, 3 -> world.send(to, new Rush(next(to)));
                case 4 -> {
                    world.send(world.all(Courier.class), new Carry(++numbers));
                    senders.put(numbers, self);
                }
                case 5, 6 -> {
                    Id<Courier> first = ids.getFirst();
                    Courier.Outcome outcome = new Courier.Outcome(-next(first));
                    world.ask(to, new Last()).thenSend(first, _ -> outcome).orElseSend(first, outcome);
                }
                default -> {
                    for (int left = random.nextInt(20) == 0 ? 70 : 2; left > 0; left--) {
                        world.send(to, new Carry(next(to)));
                        senders.put(numbers, self);
                    }
                }
            }
        }

        private int next(Id<?> recipient) {
            due.put(++numbers, recipient);
            return numbers;
        }

        private Id<Courier> anybody() {
            return ids.get(random.nextInt(ids.size()));
        }
    }
}
