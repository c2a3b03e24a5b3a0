package io.kay.cluster;

import static io.kay.cluster.Pods.awaitSpread;
import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.KayException;
import io.kay.cluster.Clerk.Hire;
import io.kay.cluster.Clerk.Note;
import io.kay.cluster.Clerk.Notes;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.query.watch.WatchedQuery;
import io.kay.query.Query;

/** The looks of {@code watchQuery} on pods, with a store that tells a former owner nothing until it writes. */
@Slow
@Promise(page = "docs/queries.md#watch-a-query",
        value = "A watched query sees a change on any pod, and does not run while its type is unchanged")
class WatchedQueriesTest {

    private Pods pods;

    /** Watches the sum of all notes. */
    private static final class Viewer {

        final AtomicInteger runs = new AtomicInteger();
        final WatchedQuery<Long> sum;

        Viewer(Engine system) {
            sum = new WatchedQuery<>(Query.from(system.actors(Clerk.class)), List.of(), query -> {
                runs.incrementAndGet();
                return query.summary(Clerk__Fields.NOTES).thenApply(notes -> notes.sum().longValue());
            }, new AtomicLong());
            assertThat(look().join()).isZero();
        }

        CompletableFuture<Long> look() {
            return sum.recheck(new byte[0]).thenApply(_ -> sum.latest().forViewer().get());
        }
    }

    @BeforeEach
    void open(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
    }

    @AfterEach
    void close() {
        pods.close();
    }

    private static Id<Clerk> hire(Engine system) {
        Id<Clerk> clerk = system.spawn(new Hire(true));
        assertThat(system.ask(clerk, new Notes()).join()).isZero();
        return clerk;
    }

    @Test
    void aChangeOnAnyPodArrivesAndWithoutOneNothingRuns() {
        ClusteredSystem first = pods.start(2);
        ClusteredSystem second = pods.start(2);
        awaitSpread(first, second);
        List<Id<Clerk>> clerks = List.of(hire(first.system()), hire(second.system()));
        Viewer viewer = new Viewer(first.system());

        long notes = 0;
        for (Id<Clerk> clerk : clerks) {
            second.system().send(clerk, new Note());
            assertThat(second.system().ask(clerk, new Notes()).join()).isOne();
            assertThat(viewer.look().join()).isEqualTo(++notes);
        }
        int runs = viewer.runs.get();
        var _ = viewer.look().join();
        var _ = viewer.sum.catchUp().join();

        assertThat(viewer.runs).hasValue(runs);
        assertThat(clerks).extracting(clerk -> Id.domain(clerk.bits())).doesNotHaveDuplicates();
    }

    @Test
    void aFormerOwnerDoesNotFindTheTypeUnchanged() {
        Engine former = Pods.builder().store(pods.store.connection()).start();
        Id<Clerk> clerk = hire(former);
        Viewer viewer = new Viewer(former);

        try (Engine next = Pods.builder().store(pods.store.connection()).start()) {
            next.send(clerk, new Note());

            assertThatThrownBy(viewer.look()::join).hasCauseInstanceOf(KayException.class);
        } finally {
            former.close();
        }
    }

    @Test
    void aPodThatIsCutOffGivesANewViewerNoOldResultAndCatchesUpWhenItIsBack() {
        ClusteredSystem cut = pods.start(1);
        Id<Clerk> clerk = hire(cut.system());
        ClusteredSystem other = pods.start(1);
        Viewer viewer = new Viewer(cut.system());

        pods.connect(cut, false);
        awaitSpread(other);
        other.system().send(clerk, new Note());
        CompletableFuture<Long> first = viewer.sum.catchUp().thenApply(_ -> viewer.sum.latest().forViewer().get());
        pods.connect(cut, true);

        assertThat(first.exceptionally(_ -> 1L).join()).isOne();
        eventually(() -> assertThat(viewer.look().exceptionally(_ -> 0L).join()).isOne());
    }

    @Test
    void theNextOwnerIsReadWhenAPodWasKilled() {
        ClusteredSystem owner = pods.start(1);
        Id<Clerk> clerk = hire(owner.system());
        Engine front = pods.start(1).system();
        Viewer viewer = new Viewer(front);

        pods.kill(owner);
        front.send(clerk, new Note());

        assertThat(Passbooks.answer(() -> front.ask(clerk, new Notes()))).isOne();
        assertThat(viewer.look().join()).isOne();
    }
}
