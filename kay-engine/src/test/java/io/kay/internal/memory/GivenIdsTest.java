package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Processes that spawn and end instances, take snapshots or fail to, die at any moment and go on from the newest
 * snapshot, from an older one, or from none: no id is ever given to two instances.
 */
class GivenIdsTest {

    private static final Seeds SEEDS = Seeds.of(GivenIdsTest.class, 300, 500);
    /** Snapshots and starts in one history. */
    private static final int EVENTS = 40;

    /** What is on the disk. */
    private static final class Disk implements IdLimits {

        private int notedSlots;
        private int notedVersions = GivenIds.NONE.versions();
        private int slots;
        private int versions = GivenIds.NONE.versions();
        private long starts;
        private long thisStart = 1;
        private boolean isFull;

        @Override
        public void note(int type, int moreSlots, int moreVersions) {
            notedSlots = Math.max(notedSlots, moreSlots);
            notedVersions = Math.max(notedVersions, moreVersions);
        }

        @Override
        public boolean save() {
            if (!isFull) {
                slots = notedSlots;
                versions = notedVersions;
                starts = thisStart;
            }
            return !isFull;
        }

        void restart(Saved from) {
            notedSlots = slots;
            notedVersions = versions;
            thisStart = Math.max(starts, from.starts) + 1;
        }
    }

    private record Saved(int fresh, long[] free, List<Long> alive, GivenIds given, long starts) {

        static final Saved NOTHING = new Saved(0, new long[0], List.of(), GivenIds.NONE, 1);
    }

    /** One history of processes. */
    private static final class World {

        private final Random random;
        private final Disk disk = new Disk();
        private final Set<Long> seen = new HashSet<>();
        /** The most births and deaths between two events. With few, the same slots are used again and again. */
        private final int pace;
        private final List<Saved> snapshots = new ArrayList<>(List.of(Saved.NOTHING));
        private List<Long> alive = new ArrayList<>();
        private SlotReservations reservations;
        private SlotRange inside;
        private SlotRange outside;
        private final long[] freed;
        private int freedCount;

        World(Random random) {
            this(random, 2 << random.nextInt(9));
        }

        World(Random random, int pace) {
            this.random = random;
            this.pace = pace;
            this.freed = new long[Math.max(1, pace / 2)];
            start(Saved.NOTHING);
        }

        private SlotReservations fresh() {
            return new SlotReservations(3, 5, "Car", 1, 1 << random.nextInt(13), 1 << random.nextInt(12));
        }

        private void start(Saved from) {
            disk.restart(from);
            reservations = fresh();
            reservations.restore(from.fresh, List.of(from.free));
            reservations.goOn(from.given, disk.slots, disk.versions, (int) Math.max(0, disk.starts - from.starts),
                    disk);
            alive = new ArrayList<>(from.alive);
            inside = new SlotRange(reservations);
            outside = new SlotRange(reservations);
            freedCount = 0;
        }

        private void spawn(SlotRange range) {
            long id = range.next();
            assertThat(seen.add(id)).as("%s is given out again", new Id<>(id)).isTrue();
            if (random.nextInt(10) == 0) { // its key is taken
                free(reservations.unborn(id));
            } else {
                alive.add(id);
            }
        }

        private void die() {
            int victim = random.nextInt(alive.size());
            long id = alive.get(victim);
            alive.set(victim, alive.getLast());
            alive.removeLast();
            free(reservations.successor(id));
        }

        private void free(long next) {
            if (next != SlotReservations.RETIRED) {
                freed[freedCount++] = next;
            }
            if (freedCount == freed.length) {
                reservations.recycle(freed.clone());
                freedCount = 0;
            }
        }

        private void snapshot(boolean succeeds) {
            reservations.cut();
            List<long[]> free = new ArrayList<>(reservations.recycled());
            free.addAll(List.of(inside.rest(), outside.rest(), Arrays.copyOf(freed, freedCount)));
            Saved saved = new Saved(reservations.fresh(), free.stream().flatMapToLong(Arrays::stream).toArray(),
                    List.copyOf(alive), reservations.given(), disk.thisStart);
            move(random.nextInt(pace)); // the system continues while it is written
            if (succeeds) {
                snapshots.add(saved);
                if (random.nextInt(10) > 0) { // or the process dies first
                    reservations.noteCut();
                    if (disk.save()) {
                        reservations.settle();
                    }
                } else {
                    start(saved);
                }
            }
        }

        /** Grows, shrinks, or only moves. */
        private void move(int steps) {
            int births = 2 + random.nextInt(5);
            for (int i = 0; i < steps; i++) {
                if (alive.isEmpty() || random.nextInt(8) < births) {
                    spawn(random.nextBoolean() ? inside : outside);
                } else {
                    die();
                }
            }
        }

        void live() {
            for (int event = 0; event < EVENTS; event++) {
                move(random.nextInt(pace));
                switch (random.nextInt(6)) {
                    case 0, 1 -> snapshot(true);
                    case 2 -> snapshot(false);
                    case 3, 4 -> start(snapshots.getLast());
                    default -> {
                        // Somebody moved the newest ones away.
                        while (snapshots.size() > 1 && random.nextInt(3) > 0) {
                            snapshots.removeLast();
                        }
                        start(snapshots.getLast());
                    }
                }
            }
        }
    }

    @Test
    @Slow
    void noIdIsGivenToTwoInstancesWhateverBecomesOfTheProcess() {
        SEEDS.forEach(seed -> new World(new Random(seed)).live());
    }

    /** Each start from the newer snapshot gave the slot out with another version. */
    @Test
    void anInstanceThatLivesOnlyInAnOlderSnapshotLeavesItsSlotWithANewVersion() {
        World world = new World(new Random(1), 2);
        world.spawn(world.inside);
        world.snapshot(true);
        Saved older = world.snapshots.getLast();
        while (!world.alive.isEmpty()) {
            world.die();
        }
        world.snapshot(true);
        for (int crash = 0; crash < 5; crash++) {
            world.start(world.snapshots.getLast());
            for (int i = 0; i < 4 * SlotReservations.RANGE; i++) {
                world.seen.add(world.inside.next());
            }
        }

        world.start(older);

        assertThat(world.alive).isNotEmpty().map(world.reservations::successor).noneMatch(world.seen::contains);
    }

    @Test
    void slotsOfTheDeadAreUsedAgainWithoutASnapshotOnceTheyAreMany() {
        Disk disk = new Disk();
        SlotReservations reservations = new SlotReservations(3, 5, "Car", 1, 1000, 1000);
        reservations.goOn(GivenIds.NONE, 0, GivenIds.NONE.versions(), 0, disk);
        SlotRange range = new SlotRange(reservations);
        List<Long> freed = new ArrayList<>();

        for (int i = 0; i < 100_000; i++) {
            freed.add(reservations.successor(range.next()));
            if (freed.size() == SlotReservations.RANGE) {
                reservations.recycle(freed.stream().mapToLong(id -> id).toArray());
                freed.clear();
            }
        }

        assertThat(reservations.fresh()).isLessThan(5000);
    }

    @Test
    void aDiskThatTakesNothingKeepsNobodyFromBeingBorn() {
        Disk disk = new Disk();
        disk.isFull = true;
        SlotReservations reservations = new SlotReservations(3, 5, "Car", 1, 10, 10);
        reservations.goOn(GivenIds.NONE, 0, GivenIds.NONE.versions(), 0, disk);
        SlotRange range = new SlotRange(reservations);
        Set<Long> ids = new HashSet<>();

        for (int i = 0; i < 10_000; i++) {
            ids.add(range.next());
        }

        assertThat(ids).hasSize(10_000);
    }
}
