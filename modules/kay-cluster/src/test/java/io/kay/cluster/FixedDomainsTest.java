package io.kay.cluster;

import static io.kay.cluster.Pods.awaitSpread;
import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.cluster.Clerk.Hire;
import io.kay.cluster.Clerk.Note;
import io.kay.cluster.Clerk.Notes;
import io.kay.cluster.Clerk.Pass;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Real domains follow the pods that come and go. */
@Slow
class FixedDomainsTest {

    private static final int DOMAINS = 3;

    private final Passbooks books = new Passbooks();
    private Pods pods;

    @BeforeEach
    void open(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
    }

    @AfterEach
    void close() {
        pods.close();
    }

    /** Pays through clerks of all domains into one passbook, and reads in all ways, until it is audited. */
    private static final class Load {

        private final ActorSystem system;
        private final Id<Passbook> book;
        private final CompletableFuture<Long> paid;
        private final List<Throwable> failures = new CopyOnWriteArrayList<>();
        private volatile boolean over;

        Load(ActorSystem system, List<Id<Clerk>> clerks) {
            this.system = system;
            book = system.findOrSpawn(new Passbook.Open("load " + system.domain())).join();
            paid = CompletableFuture.supplyAsync(() -> run(clerks), Thread::startVirtualThread);
        }

        private long run(List<Id<Clerk>> clerks) {
            int next = 0;
            do {
                Id<Clerk> clerk = clerks.get(next % clerks.size());
                system.send(clerk, new Pass(book, next++));
                system.send(clerk, new Clerk.Consult(clerks.get(next % clerks.size())));
                try {
                    CompletableFuture.allOf(system.ask(clerk, new Notes()), system.trySpawn(new Hire(true)),
                            system.collect(system.all(Clerk.class), new Notes(), Collectors.counting()),
                            Query.from(system.actors(Clerk.class)).count()).join();
                } catch (CompletionException e) {
                    failures.add(e);
                }
            } while (!over);
            return next;
        }

        /** Returns why questions have failed. */
        List<Throwable> audit() {
            over = true;
            List<Long> all = LongStream.range(0, paid.join()).boxed().toList();
            eventually(() -> assertThat(
                    Passbooks.answer(() -> system.ask(book, new Passbook.Read())).deposits().stream().sorted().toList())
                    .isEqualTo(all));
            return failures;
        }
    }

    private static List<Id<Clerk>> clerks(ClusteredSystem only) {
        return Stream.generate(() -> only.system().spawn(new Hire(true))).limit(DOMAINS).toList();
    }

    @Test
    void keysStayUniqueFromOneToThreeToNoToTwoPods() {
        ClusteredSystem first = pods.start(DOMAINS);
        books.payAndAudit(first.system());
        ClusteredSystem[] three = {first, pods.start(DOMAINS), pods.start(DOMAINS)};
        awaitSpread(three);
        books.payAndAudit(three[2].system());

        three[0].close();
        pods.kill(three[1]);
        pods.kill(three[2]);
        ClusteredSystem[] two = {pods.start(DOMAINS), pods.start(DOMAINS)};

        awaitSpread(two);
        books.payAndAudit(two[1].system());
    }

    @Test
    void aRollingUpdateFailsNoCall() {
        Deque<ClusteredSystem> running = new ArrayDeque<>(List.of(pods.start(DOMAINS)));
        List<Id<Clerk>> clerks = clerks(running.getFirst());
        Deque<Load> loads = new ArrayDeque<>(List.of(new Load(running.getFirst().system(), clerks)));

        for (int i = 0; i < 5; i++) {
            running.add(pods.start(DOMAINS));
            loads.add(new Load(running.getLast().system(), clerks));
            if (running.size() > 3) {
                assertThat(loads.remove().audit()).isEmpty();
                running.remove().close();
            }
        }

        assertThat(loads).allSatisfy(load -> assertThat(load.audit()).isEmpty());
        awaitSpread(running.toArray(ClusteredSystem[]::new));
        assertThat(clerks).as("failed replies")
                .map(clerk -> running.getLast().system().ask(clerk, new Notes()).join())
                .containsOnly(0L);
    }

    @Test
    void aDomainThatMovesFirstGetsItsReplies() {
        ClusteredSystem first =
                pods.join(2, () -> Pods.builder().snapshots(SnapshotSettings.in(Path.of("")).onShutdown(false)));
        first.start();
        Engine moving = first.systems().getFirst();
        Id<Clerk> asker = moving.spawn(new Hire(true));
        Id<Clerk> slow = first.systems().getLast().spawn(new Hire(true));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        Clerk.ERRANDS.put(2L, released::join);
        var errand = CompletableFuture.runAsync(() -> first.system().send(slow, new Clerk.Errand(2)),
                Thread::startVirtualThread);
        eventually(() -> assertThat(Clerk.ERRANDS).doesNotContainKey(2L));
        first.system().send(asker, new Clerk.Consult(slow));

        var started = CompletableFuture.runAsync(pods.join(2, Pods::builder)::start, Thread::startVirtualThread);
        try {
            eventually(() -> assertThat(moving.snapshots().orElseThrow().savesAtEnd()).as("it is to stop").isTrue());
            assertThat(moving.ask(asker, new Notes()).join()).isZero();
        } finally {
            released.complete(true);
        }

        CompletableFuture.allOf(errand, started).join();
        assertThat(first.system().ask(slow, new Notes()).join()).as("failed replies").isZero();
    }

    @Test
    void anOwnerThatIsCutOffIsReplacedAndReturnsByItself() {
        ClusteredSystem cut = pods.start(DOMAINS);
        List<Id<Clerk>> clerks = clerks(cut);
        ClusteredSystem other = pods.start(DOMAINS);
        List<Load> loads = List.of(new Load(cut.system(), clerks), new Load(other.system(), clerks));
        AlarmPage page = new AlarmPage(cut.system());

        pods.connect(cut, false);
        awaitSpread(other);
        pods.connect(cut, true);
        awaitSpread(other, cut);

        assertThat(loads).flatMap(Load::audit).allMatch(failure -> failure.getCause() instanceof KayException);
        assertThat(page.heard).containsExactly(AlarmPage.DISMISSED);
    }

    @Test
    void frontsThatShareANumberShareNoMessages() {
        ActorSystem owner = pods.start(1).system();
        Id<Clerk> clerk = owner.spawn(new Hire(true));
        Set<Integer> fronts = new HashSet<>();

        for (int starts = 1; starts <= 130; starts++) {
            try (ClusteredSystem pod = pods.start(1)) {
                fronts.add(pod.system().domain());
                pod.system().send(clerk, new Note());
                assertThat(pod.system().ask(clerk, new Notes()).join()).isEqualTo(starts);
            }
        }

        assertThat(fronts).hasSize(62);
    }

    @Test
    void aPodThatDoesNotFitClaimsNothing() {
        ClusteredSystem old = pods.start(DOMAINS);
        var _ = clerks(old);

        assertThatThrownBy(() -> pods.start(4)).hasMessageContaining("domains is 4, but the cluster began with 3");
        assertThatThrownBy(pods.join(DOMAINS, Pods::withoutClerks)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("Clerk");

        awaitSpread(old);
        assertThat(pods.store.claims()).isEqualTo(DOMAINS);
        books.payAndAudit(old.system());
    }

    @Test
    void aNewClusterContinuesWhatASingleSystemOrAnotherClusterHasStored() {
        books.runAlone(Pods.withoutClerks().domain(5).store(pods.store));
        ClusteredSystem first = pods.start(2);
        books.payAndAudit(first.system());
        pods.kill(first);
        pods.store.forgetGrants();

        try (Pods next = new Pods(pods.store)) {
            assertThatThrownBy(() -> next.start(1)).hasMessageContaining("the store has the domains [0, 5]");
            ClusteredSystem pod = next.start(3);

            assertThat(pod.table().keyShares()).containsExactly(List.of(5), List.of(0), List.of(1));
            books.payAndAudit(pod.system());
        }
    }
}
