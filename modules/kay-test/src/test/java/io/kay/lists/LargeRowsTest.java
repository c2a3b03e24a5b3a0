package io.kay.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.PanicScope;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.query.QueryPage;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** An ordered list merges the keys of all partitions first, and then reads only the rows that it returns. */
@Slow
class LargeRowsTest {

    private static final int LETTERS = 2000;
    private static final int ESSAYS = 40;
    private static final int SEEDS = 100;
    private static final int STEPS = 20;

    record Shown(int number, int day, String text) {}

    private static ActorTestKitBuilder kits() {
        return ActorTestKit.of(Essay.class).failurePolicy(FailurePolicy.UNDO);
    }

    private static Actors<Essay> write(ActorTestKit kit, int count, int letters) {
        Actors<Essay> essays = kit.system().actors(Essay.class);
        IntStream.range(0, count).forEach(number -> essays.send(number, essay -> essay.write(number, letters)));
        kit.run();
        return essays;
    }

    private static Query<Essay> newest(Actors<Essay> essays) {
        return Query.from(essays).orderBy(Essay__Fields.DAY.descending());
    }

    /** The kit runs all on this thread. Reading a text allocates it twice: as bytes, and as a string. */
    @Test
    void onlyTheTextsOfTheResultAreRead() {
        int letters = 100_000;
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ActorTestKit kit = kits().inOrder()) {
            Query<Essay> page = newest(write(kit, 160, letters)).limit(20);
            assertThat(page.list(Shown.class).join()).hasSize(20);
            long before = threads.getCurrentThreadAllocatedBytes();

            List<Shown> found = page.list(Shown.class).join();

            assertThat((threads.getCurrentThreadAllocatedBytes() - before) / (2 * letters)).isLessThanOrEqualTo(21);
            assertThat(found).hasSize(20).allMatch(essay -> essay.text().length() == letters);
        }
    }

    @Test
    void aRowThatDiesMeanwhileLeavesNoGap() {
        changeMeanwhile(kits(), essays -> essays.send(38, Essay::erase));
    }

    @Test
    void aRowThatLosesItsPlaceMeanwhileIsNotShownThere() {
        changeMeanwhile(kits(), essays -> essays.send(38, essay -> essay.write(-1, LETTERS)));
    }

    @Test
    void aRowThatMatchesNoLongerIsNotShown() {
        changeMeanwhile(kits(), essays -> essays.send(38, Essay::withdraw));
    }

    @Test
    void aRowThatOtherDeathsMoveIsFound() {
        changeMeanwhile(kits(), essays -> IntStream.range(0, 30).forEach(old -> essays.send(old, Essay::erase)));
    }

    @Test
    void whatAPanicHasLeftHalfDoneIsNotShown() {
        changeMeanwhile(ActorTestKit.of(Essay.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(builder -> builder.panicScope(PanicScope.INSTANCE)), essays -> essays.send(38, Essay::spoil));
    }

    /** The list is the one before the change or after it. Only shuffled turns let that fall between the two steps. */
    private static void changeMeanwhile(ActorTestKitBuilder kits, Consumer<Actors<Essay>> change) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try (ActorTestKit kit = kits.seed(seed).allowPanics()) {
                Actors<Essay> essays = write(kit, ESSAYS, LETTERS);
                Query<Essay> page = newest(essays).where(Essay__Fields.WITHDRAWN.is(false)).limit(5);
                List<Shown> before = page.list(Shown.class).join();
                CompletableFuture<List<Shown>> during = page.list(Shown.class);
                kit.run(seed % STEPS);

                change.accept(essays);
                kit.run();

                assertThat(List.of(before, page.list(Shown.class).join())).contains(during.join());
            }
        }
    }

    @Test
    void pagesOfLargeAndSmallRowsFollowEachOtherAcrossMachines() {
        kits().machines(2).seeds(3, kit -> {
            var _ = write(kit, ESSAYS, LETTERS);
            Query<Essay> all = newest(write(kit, ESSAYS - 3, 1));
            List<Shown> expected = all.list(Shown.class).join();

            for (int skip = 0; skip < ESSAYS; skip += 5) {
                assertThat(all.skip(skip).limit(5).page(Shown.class).join())
                        .isEqualTo(new QueryPage<>(expected.subList(skip, skip + 5), ESSAYS));
            }
        });
    }

    @Test
    void aTransactionReadsCommittedRowsPastItsOwnLocks() {
        try (ActorTestKit kit = kits().inOrder()) {
            Actors<Essay> essays = write(kit, ESSAYS, LETTERS);
            Query<Essay> page = newest(essays).limit(5);
            List<Shown> before = page.list(Shown.class).join();

            List<Shown> within = kit.transactions().get(() -> {
                essays.of(38).withdraw();
                return page.mayBeStale(Duration.ofSeconds(1)).list(Shown.class).join();
            });

            assertThat(within).isEqualTo(before);
        }
    }
}
