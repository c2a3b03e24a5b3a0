package org.example.lending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;

/** Eight callers compete for the three loans of one member after the other, while pods are killed. */
@Slow
@Timeout(1800)
@ExtendWith(OneAtATime.class)
class LibraryPodsTests {

    private static final int DOMAINS = 6;
    private static final int CALLERS = 8;

    private record Request(int member, int id) {}

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(
            name -> new Pod(folder, name, Library.class, Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS)));
    @AutoClose("shutdownNow") private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<Request, String> answers = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile boolean resting;

    @Test
    void noMemberGetsAFourthLoanAndEachRequestTakesEffectOnce() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        for (int kills = 0; kills < Integer.getInteger("soak.kills", 3); kills++) {
            pods.add(3 - pods.serving().size());
            pods.awaitDomains(DOMAINS);
            killUnderLoad();
        }

        System.out.printf("%s requests took %s attempts%n", requests, attempts);
        assertThat(attempts).as("the kills have met requests").hasValueGreaterThan(requests.get());
        answers.forEach((request, first) -> assertThat(lend(request)).as("%s", request).isEqualTo(first));
        answers.keySet().stream().collect(Collectors.groupingBy(Request::member)).forEach((member, hers) -> {
            List<String> granted = hers.stream().map(answers::get).filter(it -> !it.equals(Library.REFUSED)).toList();
            assertThat(pods.get(String[].class, "loans/" + member)).hasSize(Math.min(3, hers.size()))
                    .containsExactlyInAnyOrderElementsOf(granted);
        });
    }

    private void killUnderLoad() {
        resting = false;
        List<CompletableFuture<Void>> callers =
                Stream.generate(() -> CompletableFuture.runAsync(this::borrow, threads)).limit(CALLERS).toList();
        awaitAnswers();
        pods.kill(pods.serving().getFirst());
        awaitAnswers();
        resting = true;
        callers.forEach(CompletableFuture::join);
    }

    private void awaitAnswers() {
        int before = answers.size();
        Pod.EVENTUALLY.until(() -> answers.size() > before + 6 * CALLERS);
    }

    private void borrow() {
        while (!resting) {
            int id = requests.getAndIncrement();
            Request request = new Request(id / CALLERS, id);
            answers.put(request, lend(request));
        }
    }

    private String lend(Request request) {
        return Pod.EVENTUALLY.alias(request.toString()).until(() -> {
            attempts.incrementAndGet();
            return pods.call(String.class, "lend/" + request.member + "/" + request.id, Duration.ofSeconds(6));
        }, _ -> true);
    }
}
