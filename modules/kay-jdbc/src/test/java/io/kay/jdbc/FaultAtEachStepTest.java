package io.kay.jdbc;

import static io.kay.jdbc.RelayedPod.COMMITS;
import static io.kay.jdbc.StoreFixture.add;
import static io.kay.jdbc.StoreFixture.fill;
import static io.kay.jdbc.StoreFixture.total;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.Id;
import io.kay.KayException;
import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Relay.Fault;
import io.kay.fixtures.Relay.Step;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * The network drops, delays or forgets a connection at each step of an operation. A rehearsal without a fault counts
 * the steps, so no list has to follow the statements. The seed picks two cases of each operation, and more with
 * {@code -Dtest.effort}.
 */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class FaultAtEachStepTest {

    /** A case has up to three stores with three connections each, besides those that it has abandoned. */
    private static final int LANES = 14;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir Path temp;

    private enum Operation {
        LOGIN, CLAIM, COMMIT, SNAPSHOT, EXPORT, FIRST_START, IMPORT;

        /** Nobody may end its abandoned transaction, so starts fail until the server does, after a minute. */
        boolean mayOutlastAStart() {
            return this == FIRST_START || this == IMPORT;
        }
    }

    /**
     * An operation that is ready to run.
     *
     * @param store the one behind the relay, if it is open already
     * @param sum of all instances after it
     */
    private record Prepared(@Nullable JdbcStore store, Runnable action, long sum) {}

    private record Case(Operation operation, Step step, Fault fault) {}

    @TestFactory
    Stream<DynamicTest> kayRecoversAndNothingAcknowledgedIsLostOrRepeated() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            cases.addAll(cases(operation));
        }
        ExecutorService lanes = Executors.newFixedThreadPool(LANES);
        List<DynamicTest> tests = new ArrayList<>();
        for (Case one : cases) {
            Future<?> outcome = lanes.submit(() -> run(one));
            tests.add(DynamicTest.dynamicTest(one.toString(), outcome::get));
        }
        return tests.stream().onClose(lanes::close);
    }

    private List<Case> cases(Operation operation) throws IOException {
        List<Case> cases = new ArrayList<>();
        for (Step step : rehearse(operation)) {
            Stream.of(Fault.DROP, Fault.DELAY, Fault.FORGET)
                    .forEach(fault -> cases.add(new Case(operation, step, fault)));
        }
        assertThat(cases).as("a request and its answer, with each fault").hasSizeGreaterThanOrEqualTo(6);
        Collections.shuffle(cases, new Random(Seeds.first()));
        int count = Effort.count(2, 2);
        return cases.subList(0, Math.min(count, cases.size()));
    }

    private List<Step> rehearse(Operation operation) throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, StoreFixture.LONG)) {
            Prepared prepared = prepare(operation, pod);
            pod.relay.countAnew();
            prepared.action.run();
            return pod.relay.steps();
        }
    }

    private static Prepared prepare(Operation operation, RelayedPod pod) {
        return switch (operation) {
            case LOGIN, COMMIT, SNAPSHOT, EXPORT -> prepareOnOwner(operation, pod);
            case CLAIM -> {
                Engine owner = pod.start(pod.openDirectly());
                Id<Tally> id = fill(owner, 3).getFirst();
                owner.snapshot().join();
                add(owner, id, 10);
                JdbcStore store = pod.open();
                yield new Prepared(store, () -> assertThat(total(pod.start(store))).isEqualTo(16), 16);
            }
            case FIRST_START -> new Prepared(null, () -> pod.open(), 0);
            case IMPORT -> {
                Path former = pod.directory.resolve("former");
                try (Engine system = StoreFixture.tallies().snapshots(SnapshotSettings.in(former)).start()) {
                    fill(system, 3);
                }
                JdbcStore store = pod.open();
                yield new Prepared(store, () -> {
                    var _ = store.importFrom(former);
                }, 6);
            }
        };
    }

    private static Prepared prepareOnOwner(Operation operation, RelayedPod pod) {
        JdbcStore store = pod.open();
        Engine system = pod.start(store);
        Id<Tally> id = fill(system, 3).getFirst();
        // The first commit is a snapshot. Its removal goes on, and would count as steps in some runs only.
        await().until(() -> !system.snapshots().orElseThrow().isUnderWay());
        return switch (operation) {
            case SNAPSHOT -> new Prepared(store, () -> system.snapshot().join(), 6);
            case EXPORT -> new Prepared(store, () -> {
                Path export = pod.directory.resolve(UUID.randomUUID().toString());
                store.exportTo(export);
                assertThat(export).isNotEmptyDirectory();
            }, 6);
            default -> new Prepared(store, () -> {
                if (operation == Operation.LOGIN) {
                    pod.relay.fail(COMMITS, Fault.DROP);
                }
                assertThat(add(system, id, 10)).isEqualTo(11);
            }, 16);
        };
    }

    private boolean run(Case one) throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, RelayedPod.SHORTEST_TIMEOUT)) {
            Prepared prepared = prepare(one.operation, pod);
            JdbcStore store = prepared.store;
            boolean hitsCommits = store != null && (one.step.connection() == COMMITS
                    || (one.operation == Operation.LOGIN && one.step.connection() > COMMITS));
            AtomicBoolean struck = new AtomicBoolean();
            pod.relay.countAnew();
            pod.relay.failAt(one.step, one.fault, () -> {
                pod.relay.failNew(hitsCommits ? Fault.DROP : null); // until the probe has been seen
                struck.set(true);
            });

            CompletableFuture<Void> done = CompletableFuture.runAsync(prepared.action, Thread::startVirtualThread);

            // The last words on a connection race with its end, so the rehearsal may have seen one more step.
            await().until(() -> struck.get() || (done.isDone() && pod.relay.isClosedByClient(one.step.connection())));
            if (hitsCommits && struck.get()) {
                await().until(() -> store.failure().isPresent());
                pod.relay.failNew(null);
            }
            boolean changes = one.operation == Operation.LOGIN || one.operation == Operation.COMMIT;
            if (one.operation.mayOutlastAStart() || (hitsCommits && !changes)) {
                repeatIfRefused(done, prepared.action);
            } else {
                done.join();
            }
            pod.relay.deliverDelayed();
            if (one.fault == Fault.DELAY) { // until the server has got what was delayed
                Step next = new Step(one.step.connection(), one.step.exchange() + 1, false);
                await().until(() -> pod.relay.isClosedByClient(next.connection()) || pod.relay.steps().contains(next));
            }
            await().until(() -> store == null || store.failure().isEmpty());
            assertThat(total(pod.start(pod.openDirectly()))).isEqualTo(prepared.sum);
            return true;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(one + " has failed", e);
        }
    }

    /** After the store's timeout a start or a snapshot is refused. An orchestrator repeats the one, a timer the other. */
    private static void repeatIfRefused(CompletableFuture<Void> first, Runnable action) {
        try {
            first.join();
        } catch (RuntimeException e) {
            assertThat(e).hasCauseInstanceOf(KayException.class);
            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(action::run);
        }
    }
}
