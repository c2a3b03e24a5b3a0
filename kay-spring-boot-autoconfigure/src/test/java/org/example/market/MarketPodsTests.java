package org.example.market;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;

/** Transactions on three real pods with PostgreSQL. Clients repeat each request until it has an outcome, and keep their own books. */
@Slow
@DisabledOnOs(OS.WINDOWS) // it cannot freeze a process
@Timeout(2 * 3600)
@ExtendWith(OneAtATime.class)
class MarketPodsTests {

    private static final int KILLS = Integer.getInteger("soak.kills", 2);
    private static final int FREEZES = Integer.getInteger("soak.freezes", 1);
    private static final int DOMAINS = 6;
    /** Transfers stay within their group. The accounts of one more group buy. */
    private static final int GROUPS = 3;
    private static final int GROUP = 4;
    private static final int ITEMS = 8;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(this::start);
    @AutoClose("shutdownNow") private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> clients = new ArrayList<>();
    private final Map<String, AtomicLong> counts = new ConcurrentSkipListMap<>();
    private final AtomicLongArray received = new AtomicLongArray((GROUPS + 1) * GROUP);
    private final AtomicLongArray sold = new AtomicLongArray(ITEMS);
    private final Map<Market.Member.Profile, Boolean> signUps = new ConcurrentHashMap<>();
    private volatile boolean second;
    private volatile boolean finishing;

    private Pod start(String name) throws IOException {
        List<String> arguments = new ArrayList<>(Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS));
        arguments.addAll(
                List.of("--kay.cluster.detection=5s", "--kay.cluster.patience=1s", "--market.second=" + second));
        return new Pod(folder, name, Market.class, arguments);
    }

    @Test
    void theBooksHoldThroughKillsFreezesAndARollingUpdate() throws Exception {
        open();
        for (int i = 0; i < Math.max(KILLS, FREEZES); i++) {
            if (i < KILLS) {
                pods.kill(pods.serving().getFirst());
                settle("kill");
                addPod();
            }
            if (i < FREEZES) {
                Pod frozen = pods.serving().getFirst();
                pods.freeze(frozen);
                settle("freeze");
                pods.thaw(frozen);
                settle("thaw");
            }
        }
        second = true;
        for (Pod old : pods.serving()) {
            addPod();
            pods.stop(old);
            settle("update");
        }
        finishing = true;
        awaitClients("their end", () -> clients.stream().allMatch(client -> client.state() == Future.State.SUCCESS));
        audit();
    }

    private void open() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        pods.add(3);
        pods.awaitDomains(DOMAINS);
        IntStream.range(0, received.length()).forEach(number -> call(Long.class, "open", number));
        addClients(6, "transfers", this::transfer);
        addClients(2, "sums", this::readSum);
        addClients(2, "orders", this::buy);
        addClients(2, "sign-ups", this::signUp);
        settle("three pods");
    }

    private void addPod() throws IOException {
        pods.add(1);
        settle("new pod");
    }

    private AtomicLong count(String what) {
        return counts.computeIfAbsent(what, _ -> new AtomicLong());
    }

    private void addClients(int number, String what, Consumer<Random> visit) {
        for (int i = 0; i < number; i++) {
            clients.add(threads.submit(() -> {
                while (!finishing) {
                    visit.accept(ThreadLocalRandom.current());
                    count(what).incrementAndGet();
                    Thread.sleep(10);
                }
                return true;
            }));
        }
    }

    private <T> T call(Class<T> answer, Object... words) {
        String path = Stream.of(words).map(Object::toString).collect(Collectors.joining("/"));
        AtomicInteger tries = new AtomicInteger();
        return EVENTUALLY.alias(path).until(() -> {
            count("repeated").addAndGet(tries.incrementAndGet() == 2 ? 1 : 0);
            return pods.call(answer, path, Duration.ofSeconds(6));
        }, _ -> true);
    }

    private void transfer(Random random) {
        int from = random.nextInt(GROUPS * GROUP);
        int to = from - from % GROUP + (from + random.nextInt(1, GROUP)) % GROUP;
        long cents = random.nextLong(Market.FIRST_BALANCE / 2);
        if (call(Boolean.class, "transfer", UUID.randomUUID(), from, to, cents)) {
            received.addAndGet(from, -cents);
            received.addAndGet(to, cents);
        } else {
            count("refused transfers").incrementAndGet();
        }
    }

    private void readSum(Random random) {
        assertThat(LongStream.of(call(long[].class, "balances", random.nextInt(GROUPS) * GROUP, GROUP)).sum())
                .isEqualTo(GROUP * Market.FIRST_BALANCE);
    }

    private void buy(Random random) {
        int buyer = GROUPS * GROUP + random.nextInt(GROUP);
        int[] items = random.ints(3, 0, ITEMS).toArray();
        boolean bought = call(Boolean.class, "buy", UUID.randomUUID(), buyer, items[0], items[1], items[2]);
        assertThat(bought).isEqualTo(IntStream.of(items).allMatch(item -> item > 0));
        for (int item : bought ? items : new int[0]) {
            sold.incrementAndGet(item);
            received.addAndGet(buyer, -item);
        }
    }

    private void signUp(Random random) {
        int near = signUps.size();
        var wanted = new Market.Member.Profile(UUID.randomUUID().toString(),
                (random.nextBoolean() ? "m" : "M") + (near + random.nextInt(3)), "n" + (near + random.nextInt(3)));
        signUps.put(wanted, call(Boolean.class, "join", wanted.login(), wanted.mail(), wanted.nick()));
    }

    private void awaitClients(String what, BooleanSupplier condition) {
        EVENTUALLY.alias(what).until(() -> {
            clients.stream().filter(client -> client.state() == Future.State.FAILED).findAny().ifPresent(client -> {
                throw new AssertionError("A client has failed", client.exceptionNow());
            });
            return condition.getAsBoolean();
        });
    }

    private void settle(String event) {
        pods.awaitDomains(DOMAINS);
        Map<String, Long> before = Stream.of("transfers", "sums", "orders", "sign-ups")
                .collect(Collectors.toMap(what -> what, what -> count(what).get()));
        before.forEach(
                (what, number) -> awaitClients(what + " after " + event, () -> count(what).get() >= number + 10));
        System.out.printf("%tT %s %s%n", LocalTime.now(), event, counts);
    }

    private void audit() {
        assertThat(call(long[].class, "balances", 0, received.length()))
                .containsExactly(IntStream.range(0, received.length())
                        .mapToLong(number -> Market.FIRST_BALANCE + received.get(number))
                        .toArray());
        IntStream.range(0, ITEMS).forEach(item -> assertThat(call(Long.class, "sold", item)).isEqualTo(sold.get(item)));

        List<Market.Member.Profile> members = List.of(call(Market.Member.Profile[].class, "members"));
        List<String> values = members.stream()
                .flatMap(member -> Stream.of(member.mail().toLowerCase(Locale.ROOT), member.nick()))
                .toList();
        assertThat(members).containsExactlyInAnyOrderElementsOf(signUps.keySet().stream().filter(signUps::get).toList())
                .hasSizeLessThan(signUps.size());
        assertThat(values).doesNotHaveDuplicates().hasSize(call(Long.class, "claims").intValue());
        assertThat(signUps.keySet()).as("nobody is refused for a free value")
                .allMatch(wanted -> values.contains(wanted.mail().toLowerCase(Locale.ROOT))
                        || values.contains(wanted.nick()));

        EVENTUALLY.alias("no lock is left")
                .until(() -> pods.serving().stream().allMatch(pod -> pod.get(Long.class, "locked") == 0));
        assertThat(count("repeated")).hasPositiveValue();
    }
}
