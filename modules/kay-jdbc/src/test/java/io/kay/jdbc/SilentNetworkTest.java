package io.kay.jdbc;

import static io.kay.jdbc.RelayedPod.CLAIMS;
import static io.kay.jdbc.RelayedPod.COMMITS;
import static io.kay.jdbc.RelayedPod.SHORTEST_TIMEOUT;
import static io.kay.jdbc.RelayedPod.SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.SnapshotException;
import io.kay.fixtures.Relay;
import io.kay.fixtures.Relay.Fault;
import io.kay.fixtures.Relay.Step;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

/** Each wait for the database has an end. The cases mostly wait for timeouts, so they run side by side. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
class SilentNetworkTest {

    /** Longer than a case waits for anything. A check of a connection gets a tenth of it. */
    private static final Duration TOO_LONG = Duration.ofSeconds(69);

    @TempDir Path temp;

    private interface Case {
        void run() throws Exception;
    }

    @TestFactory
    Stream<DynamicTest> eachWaitEnds() {
        Map<String, Case> cases = Map.of("idle connections", this::idleConnectionsAreKeptInUseAndReplacedUnasked,
                "all forgotten", this::connectionsThatAreForgottenTogetherCostAClaimNoTimeout,
                "any source", () -> aLoginWithoutAnAnswerLeavesNoSocketBehind(true),
                "the driver's source", () -> aLoginWithoutAnAnswerLeavesNoSocketBehind(false),
                "several hosts", this::aSilentFirstHostIsPassedBy,
                "trickle", this::anAnswerThatTricklesIsGivenUp,
                "blocked write", this::aWriteThatBlocksIsGivenUp,
                "queue", this::callersBehindAHungLoginShareItsFailure,
                "export", this::anExportWhoseCommitGetsNoAnswerIsComplete,
                "stop", this::aStopEndsALoginAndWaitsForNoDeadConnection);
        var _ = TlsPostgres.port();
        ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
        List<DynamicTest> tests = cases.entrySet().stream().map(one -> {
            Future<?> outcome = threads.submit(() -> {
                one.getValue().run();
                return true;
            });
            return DynamicTest.dynamicTest(one.getKey(), () -> outcome.get(2, TimeUnit.MINUTES));
        }).toList();
        return tests.stream().onClose(threads::shutdown);
    }

    private static CompletableFuture<Void> beside(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    private void idleConnectionsAreKeptInUseAndReplacedUnasked() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, SHORTEST_TIMEOUT)) {
            pod.open();
            pod.relay.countAnew();
            await().until(() -> pod.relay.steps()
                    .containsAll(List.of(new Step(CLAIMS, 1, false), new Step(SNAPSHOTS, 1, false))));
            int before = pod.relay.connections();

            pod.relay.failAll(Fault.FORGET);

            await().until(() -> pod.relay.connections() >= before + 3);
        }
    }

    private void connectionsThatAreForgottenTogetherCostAClaimNoTimeout() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, TOO_LONG)) {
            JdbcStore store = pod.open();
            store.claim(0, 0).confirm();
            pod.relay.failAll(Fault.FORGET);

            var claimed = beside(() -> store.claim(0, 0).confirm());

            await().until(claimed::isDone);
            claimed.join();
        }
    }

    private void aLoginWithoutAnAnswerLeavesNoSocketBehind(boolean unknownSource) throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, SHORTEST_TIMEOUT)) {
            PGSimpleDataSource source = TlsPostgres.source(pod.relay.port());
            // After the request for TLS and its handshake, for which the driver has limits of its own.
            pod.relay.failAt(new Step(0, 3, true), Fault.FORGET, () -> {});

            assertThat(pod.open(unknownSource ? new Wrapper(source) : source).domains()).isEmpty();

            await().until(() -> pod.relay.isClosedByClient(0));
        }
    }

    /** A source of which kay knows nothing. */
    private static final class Wrapper extends PGSimpleDataSource {

        private static final long serialVersionUID = 1;

        private final PGSimpleDataSource target;

        Wrapper(PGSimpleDataSource target) {
            this.target = target;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return target.getConnection();
        }
    }

    private void aSilentFirstHostIsPassedBy() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, Duration.ofSeconds(10));
                Relay first = new Relay(TlsPostgres.port())) {
            first.failAt(new Step(0, 3, true), Fault.FORGET, () -> first.failNew(Fault.FORGET));

            pod.open(TlsPostgres.source(first.port(), pod.relay.port())).claim(0, 0).confirm();

            assertThat(first.connections()).as("later logins begin with the host that has answered")
                    .isPositive()
                    .isLessThan(pod.relay.connections());
        }
    }

    private void anAnswerThatTricklesIsGivenUp() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, SHORTEST_TIMEOUT); Session session = pod.open().session("test")) {
            var _ = session.call("No login", sql -> sql.exists("select"));
            pod.relay.countAnew();
            pod.relay.failAt(new Step(pod.relay.connections() - 1, 1, true), Fault.TRICKLE, () -> {});

            assertThatThrownBy(() -> session.attempt(sql -> sql.text("select repeat('x', 1000)")))
                    .hasMessageContaining("A statement has not ended within");
        }
    }

    private void aWriteThatBlocksIsGivenUp() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, SHORTEST_TIMEOUT)) {
            JdbcStore store = pod.open();
            ClaimedDomain claim = store.claim(0, 0);
            claim.confirm();
            long before = claim.position();
            pod.relay.fail(COMMITS, Fault.DELAY);

            claim.append(ByteBuffer.allocate(12 << 20)); // more than the buffers of the sockets take

            await().ignoreException(SnapshotException.class).untilAsserted(claim::flush);
            assertThat(claim.position()).isEqualTo(before + 1);
        }
    }

    private void anExportWhoseCommitGetsNoAnswerIsComplete() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, TOO_LONG)) {
            JdbcStore store = pod.open();
            StoreFixture.fill(pod.start(store), 1);
            int rehearsal = pod.relay.connections();
            store.exportTo(pod.directory.resolve("rehearsal"));
            List<Step> answers =
                    pod.relay.steps().stream().filter(step -> step.connection() == rehearsal && step.answer()).toList();

            // The answer to the commit is among the last, before those of the close.
            for (Step answer : answers.subList(answers.size() - 5, answers.size())) {
                Path export = pod.directory.resolve("export-" + answer.exchange());
                pod.relay.failAt(new Step(pod.relay.connections(), answer.exchange(), true), Fault.DROP, () -> {});

                store.exportTo(export);

                assertThat(export).isNotEmptyDirectory();
            }
        }
    }

    private void callersBehindAHungLoginShareItsFailure() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, SHORTEST_TIMEOUT); Session session = pod.open().session("test")) {
            pod.relay.failNew(Fault.FORGET);
            int before = pod.relay.connections();

            var callers = IntStream.range(0, 20)
                    .mapToObj(_ -> beside(() -> session.call("No answer", sql -> sql.exists("select"))))
                    .toList();

            callers.forEach(caller -> assertThatThrownBy(caller::join).hasMessageContaining("No answer"));
            assertThat(pod.relay.connections() - before).as("logins").isLessThan(callers.size());
        }
    }

    private void aStopEndsALoginAndWaitsForNoDeadConnection() throws IOException {
        try (RelayedPod pod = new RelayedPod(temp, TOO_LONG)) {
            JdbcStore store = pod.open();
            int next = pod.relay.connections();
            pod.relay.failNew(Fault.FORGET);
            Session session = store.session("test");
            var waiting = beside(() -> session.call("No answer", sql -> sql.exists("select")));
            await().until(() -> pod.relay.connections() > next);
            pod.relay.failAll(Fault.FORGET);

            var stopped = beside(store::close);

            await().until(() -> stopped.isDone() && waiting.isDone());
            assertThatThrownBy(waiting::join).hasMessageContaining("The store is closed");
            await().until(() -> IntStream.range(0, next).allMatch(pod.relay::isClosedByClient));
        }
    }
}
