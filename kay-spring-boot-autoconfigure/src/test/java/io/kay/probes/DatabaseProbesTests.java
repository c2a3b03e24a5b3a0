package io.kay.probes;

import static io.kay.probes.Application.PATIENTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.AnswerPage;
import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.cluster.Cluster;
import io.kay.commits.CommitException;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.jdbc.JdbcStore;
import io.kay.query.Query;
import io.kay.reactive.ReactiveActorSystem;

/** Readiness, liveness and errors of applications that lose their PostgreSQL, or their claim in it. */
@Testcontainers(disabledWithoutDocker = true)
@ExtendWith(OutputCaptureExtension.class)
@Slow
class DatabaseProbesTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final String UNPLUGGED = "The cable to the database is unplugged";
    private static final String[] WEB = {"spring.main.web-application-type=servlet", "server.port=0",
            "server.address=127.0.0.1", "management.endpoints.web.exposure.include=kay"};

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final String schema = "test_" + UUID.randomUUID().toString().replace("-", "");
    private final List<Cable> cables = new ArrayList<>();
    private final List<Application> started = new ArrayList<>();

    /** One application's way to the database. */
    private static final class Cable extends DriverManagerDataSource {

        private final List<Connection> open = new ArrayList<>();
        private boolean unplugged;

        Cable() {
            super(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
        }

        @Override
        public synchronized Connection getConnection() throws SQLException {
            if (unplugged) {
                throw new SQLException(UNPLUGGED, "08001");
            }
            open.add(super.getConnection());
            return open.getLast();
        }

        synchronized void unplug() throws SQLException {
            unplugged = true;
            for (Connection connection : open) {
                connection.abort(Runnable::run);
            }
        }

        synchronized void plugIn() {
            unplugged = false;
        }
    }

    private Application start(Cable cable, String... more) {
        cables.add(cable);
        started.add(new Application(List.of(cable),
                Stream.concat(Stream.of("kay.store.type=jdbc", "kay.commits.enabled=true", "kay.ask.timeout=1m",
                        "kay.commits.timeout=1m", "kay.store.jdbc.timeout=3s", "kay.store.jdbc.schema=" + schema,
                        "kay.shutdown.drain-timeout=1s"), Stream.of(more)).toArray(String[]::new)));
        return started.getLast();
    }

    private Application pod(String name, Cable cable, String detection, String... more) {
        return start(cable,
                Stream.concat(Stream.of("kay.cluster.enabled=true", "kay.cluster.domains=2",
                        "kay.cluster.machine=" + name, "kay.cluster.port=" + FreePorts.two(),
                        "kay.cluster.detection=" + detection), Stream.of(more)).toArray(String[]::new));
    }

    @AfterEach
    void stopAll() {
        cables.forEach(Cable::plugIn);
        started.forEach(Application::close);
    }

    private static void awaitAnswers(Application application) {
        PATIENTLY.ignoreExceptions().until(() -> application.add(1) > 0);
    }

    private static void awaitRefusal(Application application) {
        PATIENTLY.until(() -> catchThrowable(
                () -> application.system.ask(new Tally.Open(1), new Tally.Add())) instanceof CommitException);
    }

    private static void awaitFailure(Application application) {
        PATIENTLY.until(() -> application.context.getBean(JdbcStore.class)
                .failure()
                .filter(failure -> failure.getMessage().contains(UNPLUGGED))
                .isPresent());
    }

    @Test
    void aSingleSystemOutlastsItsDatabaseButNotItsSuccessor() throws SQLException {
        Cable cable = new Cable();
        Application first = start(cable);
        awaitAnswers(first);
        cable.unplug();
        awaitRefusal(first);
        assertThat(first.system.whyNotServing()).isEmpty();
        cable.plugIn();
        awaitAnswers(first);
        first.assertProbesHaveNeverFailed();

        Application second = start(new Cable());

        first.awaitNeitherLiveNorReady();
        second.assertProbesHaveNeverFailed();
    }

    /** Nobody is removed in this time, so only asking the other pod tells the two cases apart. */
    @Test
    void aPodWithoutItsDatabaseRefusesAllCallsAndIsReadyOnlyIfNoOtherHasIt(CapturedOutput log) throws SQLException {
        Cable ofA = new Cable();
        Cable ofB = new Cable();
        Application a = pod("a", ofA, "2m", WEB);
        Application b = pod("b", ofB, "2m", WEB);
        Engine front = a.system;
        Id<Tally> id = front.findOrSpawn(new Tally.Open(1)).join();

        ofA.unplug();
        ofB.unplug();
        awaitFailure(a);
        assertOpenCallsNameTheDatabase(front, id);
        awaitRefusal(b);
        assertAllCallsAreRefused(front, id);
        assertThatThrownBy(() -> RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + a.context.getEnvironment().getProperty("local.server.port")
                        + "/actuator/kay/types/Tally/find")
                .retrieve()
                .toBodilessEntity()).hasMessageContainingAll("503", UNPLUGGED);
        a.assertProbesHaveNeverFailed();
        assertThat(log.getOut()).containsPattern("Snapshot \\S+ of domain \\d: ")
                .doesNotContain("resumed from snapshot");

        ofB.plugIn();
        a.awaitLiveButNotReady();
        b.assertProbesHaveNeverFailed();

        ofA.plugIn();
        a.awaitReady();
        awaitAnswers(a);
    }

    /** A slow machine may be refused at once, which names the database too. */
    private static void assertOpenCallsNameTheDatabase(Engine front, Id<Tally> id) {
        List<CompletableFuture<?>> open = new ArrayList<>();
        var _ = catchThrowable(() -> {
            open.add(front.ask(id, new Tally.Add(), Duration.ofMillis(1)));
            open.add(front.collect(front.all(Tally.class), new Tally.Add(), Collectors.counting()));
        });
        assertThat(open).allSatisfy(call -> assertThatThrownBy(call::join).cause()
                .isInstanceOfAny(AskTimeoutException.class, CommitException.class)
                .hasMessageContaining(UNPLUGGED)
                .hasMessageNotContaining("machine"));
        PATIENTLY.until(() -> catchThrowable(() -> front.ask(id, new Tally.Add())) != null);
    }

    private static void assertAllCallsAreRefused(Engine front, Id<Tally> id) {
        Tally.Open open = new Tally.Open(2);
        Tally.Mark mark = new Tally.Mark();
        Tally.Add add = new Tally.Add();
        Id<Tally> all = front.all(Tally.class);
        Duration later = Duration.ofHours(1);
        ReactiveActorSystem reactive = new ReactiveActorSystem(front);
        List<ThrowingCallable> calls = List.of(() -> front.send(id, mark), () -> front.send(all, mark),
                () -> front.send(open, mark), () -> front.sendAll(List.of(id), to -> to, _ -> mark),
                () -> front.together(() -> front.send(id, mark)), () -> front.ask(id, add).join(),
                () -> front.ask(open, add).join(), () -> front.spawn(new Slip.Write()),
                () -> front.trySpawn(open).join(),
                () -> front.findOrSpawn(open).join(), () -> front.find(front.actors(Tally.class).key(1)).join(),
                () -> front.collect(all, add, Collectors.counting()).join(),
                () -> front.askNext(all, add, AnswerPage.START, 1).join(),
                () -> Query.from(front.actors(Tally.class)).count().join(), () -> front.sendAfter(later, id, mark),
                () -> front.timer("daily").cancel(), () -> reactive.ask(id, add).block(),
                () -> reactive.askEach(all, add).blockLast());

        assertThat(calls).allSatisfy(call -> {
            Throwable thrown = catchThrowable(call);
            assertThat(thrown instanceof CompletionException ? thrown.getCause() : thrown)
                    .as("Call %d", calls.indexOf(call))
                    .isInstanceOfSatisfying(CommitException.class,
                            refusal -> assertThat(refusal.mayTakeEffect()).isFalse())
                    .hasMessageContaining(UNPLUGGED);
        });
    }

    /** The name that comes first dials, so the newcomer has no link to try. */
    @Test
    void aPodThatWasAloneLearnsThatAnotherHasTakenOver() throws SQLException {
        Cable cable = new Cable();
        Application lonely = pod("a", cable, "4s");
        awaitAnswers(lonely);
        cable.unplug();
        awaitRefusal(lonely);
        lonely.assertProbesHaveNeverFailed();

        Application newcomer = pod("b", new Cable(), "4s");
        lonely.awaitLiveButNotReady();

        cable.plugIn();
        lonely.awaitReady();
        awaitAnswers(lonely);
        PATIENTLY.until(() -> newcomer.context.getBean(Cluster.class).machines().size() == 2);
        assertThat(lonely.states).doesNotContain(LivenessState.BROKEN);
    }
}
