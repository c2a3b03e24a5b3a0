package com.example.soak;

import static io.kay.bookings.Booking.State.CONFIRMED;
import static io.kay.bookings.Booking.State.DECLINED;
import static io.kay.bookings.Booking.State.EXPIRED;
import static io.kay.bookings.Booking.State.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.example.soak.Order.Plan;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Effort;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Three pods with PostgreSQL. Each kill and freeze hits a pod that is caught at one of the {@link Step}s, taken in turn.
 * The seed picks the first, and {@code -Dtest.effort=4} reaches all. The numbers of faults are {@code -Dsoak.kills},
 * {@code -Dsoak.freezes} and {@code -Dsoak.moves}, and the failure policy is {@code -Dsoak.policy}.
 */
@Slow
@DisabledOnOs(OS.WINDOWS) // it cannot freeze a process
@Timeout(2 * 3600)
@ExtendWith(OneAtATime.class)
class BoxOfficePodsTests {

    private static final int KILLS = Integer.getInteger("soak.kills", Effort.count(1, 1));
    private static final int FREEZES = Integer.getInteger("soak.freezes", Effort.count(1, 1));
    private static final int MOVES = Integer.getInteger("soak.moves", Effort.count(1, 1));
    private static final int MOST_FURTHER_KILLS = 8;
    private static final int PODS = 3;
    private static final int DOMAINS = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(this::start);
    @AutoClose private final Clients clients = new Clients(pods);
    private final Sales sales = new Sales(clients);
    private final Registry registry = new Registry(clients);

    @BeforeEach
    void startDatabase() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
    }

    private Pod start(String name) throws IOException {
        List<String> arguments = new ArrayList<>(Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS));
        arguments.addAll(List.of("--kay.cluster.detection=5s", "--kay.cluster.patience=1s",
                "--kay.failures.policy=" + System.getProperty("soak.policy", "panic")));
        return new Pod(folder, name, BoxOffice.class, arguments);
    }

    private void openThreePods() throws IOException {
        pods.add(PODS);
        pods.awaitDomains(DOMAINS);
        registry.start();
        sales.start();
        settle("three pods");
    }

    @Test
    @Promise(page = "docs/bookings.md",
            value = "Bookings stay whole, and claimed values keep one owner, across a takeover")
    void theOtherPodsFinishTheBookingsOfAKilledOne() throws Exception {
        openThreePods();

        pods.kill(catchAt(Step.CONFIRM));
        settle("kill");
        clients.finish();

        registry.assertTheIndexHasAllResidents();
        Audit audit = sales.audit();
        audit.assertAllOrNone();
        assertThat(audit.takenOver(_ -> true)).isPositive();
    }

    @Test
    void bookingsStayWholeAndTheIndexComplete() throws Exception {
        openThreePods();
        int firstEpochs = pods.epochs();

        for (int i = 0; i < Math.max(KILLS, Math.max(FREEZES, MOVES)); i++) {
            Step step = Step.values()[Math.floorMod(Seeds.first() + i, Step.values().length)];
            if (i < KILLS) {
                kill(step);
            }
            if (i < FREEZES) {
                freeze(step);
            }
            if (i < MOVES) {
                pods.moveDomainsOf(pods.serving().getFirst());
                settle("move");
            }
        }
        // A booking by allOrNone holds so briefly that a few faults may miss them all.
        int kills = KILLS;
        for (; kills < KILLS + MOST_FURTHER_KILLS && !anAllOrNoneWasTakenOver(); kills++) {
            kill(Step.CONFIRM);
        }

        clients.finish();
        registry.assertTheIndexHasAllResidents();
        Audit audit = sales.audit();
        audit.assertAllOrNone();
        assertThatItWasHard(audit, kills, pods.epochs() - firstEpochs);
    }

    /** Unlike the {@link Audit}, this can be asked while the clients go on. */
    private boolean anAllOrNoneWasTakenOver() {
        return Stream
                .concat(Stream.of(clients.get(Section.State[].class, "sections")).map(Section.State::calls),
                        Stream.of(clients.get(Wallet.State[].class, "wallets")).map(Wallet.State::calls))
                .anyMatch(calls -> {
                    Map<Long, String> firstPods = new HashMap<>();
                    calls.forEach(call -> firstPods.putIfAbsent(call.order(), call.pod()));
                    return calls.stream()
                            .filter(call -> !call.pod().equals(firstPods.get(call.order())))
                            .anyMatch(call -> Order.of(call.order()).plan() == Plan.ALL_OR_NONE);
                });
    }

    private Pod catchAt(Step step) {
        Pod oldest = pods.serving().getFirst();
        oldest.get(Boolean.class, "catch/" + step);
        return oldest;
    }

    private void kill(Step step) throws IOException {
        pods.kill(catchAt(step));
        settle("kill at " + step);
        pods.add(1);
        settle("new pod");
    }

    /** The others must get past all that the pod has begun. Only then does it wake and go on with it. */
    private void freeze(Step step) throws IOException {
        Pod victim = catchAt(step);
        pods.freeze(victim);
        settle("freeze at " + step);
        pods.thaw(victim);
        victim.get(Boolean.class, "go-on");
        settle("thaw");
    }

    private void settle(String event) {
        pods.awaitDomains(DOMAINS);
        sales.awaitProgress(20);
        registry.assertTheIndexHasAllResidents();
        System.out.printf("%tT %s%n", LocalTime.now(), event);
    }

    /** The oracles say little unless faults have hit work in flight, and rivals have met. */
    private void assertThatItWasHard(Audit audit, int kills, int changesOfOwner) {
        Predicate<Order> racing = order -> order.plan() == Plan.CONFIRM_AT_DEADLINE;
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("requests repeated after a failure", clients.repeated());
        counts.put("bookings whose holds another pod has ended", audit.takenOver(_ -> true));
        counts.put("of these by allOrNone", audit.takenOver(order -> order.plan() == Plan.ALL_OR_NONE));
        counts.put("of these by a handler", audit.takenOver(Order::byHandler));
        counts.put("declined", audit.count(DECLINED, _ -> true));
        counts.put("released", audit.count(RELEASED, _ -> true));
        counts.put("abandoned and expired", audit.count(EXPIRED, order -> order.plan() == Plan.ABANDON));
        counts.put("confirmed just in time", audit.count(CONFIRMED, racing));
        counts.put("confirmed too late", audit.count(EXPIRED, racing));
        System.out.printf("%d kills, %d freezes and %d moves; domains changed their owner %d times%n%s%n", kills,
                FREEZES, MOVES, changesOfOwner, counts);
        assertThat(changesOfOwner).isGreaterThanOrEqualTo(kills + FREEZES + MOVES);
        assertThat(counts).doesNotContainValue(0L);
    }
}
