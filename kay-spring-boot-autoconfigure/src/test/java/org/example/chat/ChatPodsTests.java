package org.example.chat;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.example.chat.Chat.Line;
import org.example.chat.Chat.Received;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Effort;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;

/** Clients on three pods follow rooms and resume, while pods are killed and replaced. */
@Slow
@Timeout(1800)
@ExtendWith(OneAtATime.class)
class ChatPodsTests {

    private static final int KILLS = Integer.getInteger("soak.kills", Effort.count(2, 2));
    private static final int PODS = 3;
    private static final int DOMAINS = 3;
    private static final int ROOMS = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    /** Between two requests of one thread, which leaves the processors to the pods that start. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(
            name -> new Pod(folder, name, Chat.class, Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS)));
    @AutoClose("shutdownNow") private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Client> clients = IntStream.range(0, ROOMS * PODS).mapToObj(Client::new).toList();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> ends = new ConcurrentHashMap<>();
    private final AtomicInteger texts = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile boolean resting;

    /** Keeps all that it gets, and resumes after the last line, as an {@code EventSource} does. */
    private final class Client {

        private final int number;
        private final int room;
        private final List<Line> lines = new CopyOnWriteArrayList<>();
        /** Each subscription has a name of its own, so a former one is told from the present one. */
        private volatile String user = "";
        private int subscriptions;
        private @Nullable Pod pod;
        private int seen;
        private int before;

        Client(int number) {
            this.number = number;
            this.room = number / PODS;
        }

        void poll() {
            List<Pod> serving = pods.serving();
            if (pod == null || !serving.contains(pod)) {
                pod = serving.get((number + subscriptions) % serving.size());
                user = number + "-" + subscriptions++;
                before = lines.size();
                seen = lines.isEmpty() ? 0 : lines.getLast().number();
            }
            Received received = pod.call(Received.class,
                    "listen/" + room + "/" + user + "/" + seen + "/" + (lines.size() - before), TIMEOUT);
            lines.addAll(received.lines());
            if (received.end() != null) {
                ends.merge(received.end().split(":", 2)[0], 1, Integer::sum);
                pod = null;
            }
        }
    }

    @Test
    void clientsThatResumeSeeEachCommittedLineOnceAndNobodyStaysPresent() throws IOException, SQLException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        pods.add(PODS);
        pods.awaitDomains(DOMAINS);
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        IntStream.range(0, ROOMS)
                .forEach(room -> writers.add(CompletableFuture.runAsync(() -> write(room), threads)));
        clients.forEach(client -> threads.execute(() -> {
            while (!threads.isShutdown()) {
                attempt(client::poll);
            }
        }));
        awaitLines("three pods");

        for (int kills = 1; kills < KILLS; kills++) {
            killWithOpenCommits(pods.serving().getFirst());
            pods.add(1);
            awaitLines("a kill");
        }
        for (Pod old : pods.serving()) {
            pods.add(1);
            pods.stop(old);
        }
        awaitLines("a rolling update");
        // No pod replaces this one, so most rooms stay where they are, and must notice that its clients are gone.
        pods.kill(pods.serving().getFirst());
        awaitLines("the last kill");
        resting = true;
        writers.forEach(CompletableFuture::join);

        List<String> stored = new ArrayList<>();
        IntStream.range(0, ROOMS).forEach(room -> check(room).forEach(line -> stored.add(line.text())));
        System.out.printf("%d lines, %s refused calls; subscriptions ended by %s%n", stored.size(), refused, ends);
        assertThat(stored).containsAll(acknowledged).doesNotContain(Chat.UNDONE);
        assertThat(refused).hasPositiveValue();
        assertThat(ends).containsKey("INTERRUPTED").doesNotContainKeys("completed", "UNREADABLE", "TOO_SLOW");
    }

    /** While the table of commits is locked, handlers emit lines that the kill then undoes. */
    private void killWithOpenCommits(Pod victim) throws SQLException {
        try (Connection database = postgres.createConnection(""); Statement sql = database.createStatement()) {
            database.setAutoCommit(false);
            sql.execute("lock table kay_log in exclusive mode");
            for (int room = 0; room < ROOMS; room++) {
                String path = "say/" + room + "/" + texts.incrementAndGet();
                assertThatThrownBy(() -> victim.call(Boolean.class, path, PAUSE)).isInstanceOf(Pod.Unanswered.class);
            }
            pods.kill(victim);
            sql.execute("""
                    select pg_terminate_backend(pid) from pg_stat_activity
                    where pg_backend_pid() = any(pg_blocking_pids(pid))""");
        }
    }

    private List<Line> check(int room) {
        List<Line> lines = List.of(pods.get(Line[].class, "lines/" + room));
        List<Client> own = clients.stream().filter(client -> client.room == room).toList();
        for (Client client : own) {
            EVENTUALLY.alias("the last line of client " + client.number)
                    .until(() -> client.lines.getLast().number() >= lines.size());
            assertThat(List.copyOf(client.lines).subList(0, Math.min(lines.size(), client.lines.size())))
                    .as("the lines of client %d", client.number)
                    .isEqualTo(lines);
        }
        EVENTUALLY.untilAsserted(() -> assertThat(pods.get(String[].class, "present/" + room))
                .as("present in room %d", room)
                .containsExactlyInAnyOrderElementsOf(own.stream().map(client -> client.user).toList()));
        return lines;
    }

    private void awaitLines(String event) {
        pods.awaitDomains(DOMAINS);
        List<Integer> before = clients.stream().map(client -> client.lines.size()).toList();
        EVENTUALLY.alias("lines after " + event)
                .until(() -> clients.stream().allMatch(client -> client.lines.size() > before.get(client.number) + 3));
        System.out.printf("%tT %s%n", LocalTime.now(), event);
    }

    /** A third of the calls are refused, and every other call is a transaction of two rooms. */
    private void write(int room) {
        for (int call = 0; !resting; call++) {
            String text = call % 3 == 0 ? Chat.UNDONE : Integer.toString(texts.incrementAndGet());
            String path = call % 2 == 0 ? "say/" + room : "say-in-both/" + room + "/" + (room + 1) % ROOMS;
            attempt(() -> {
                if (pods.call(Boolean.class, path + "/" + text, TIMEOUT)) {
                    acknowledged.add(text);
                } else {
                    refused.incrementAndGet();
                }
            });
        }
    }

    private static void attempt(Runnable request) {
        try {
            request.run();
        } catch (Pod.Unanswered _) {
            // Its pod has been killed, or a domain moves. The next request follows.
        }
        LockSupport.parkNanos(PAUSE.toNanos());
    }
}
