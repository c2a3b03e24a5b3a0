package com.example.supervised;

import static com.example.supervised.Author.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import com.example.tasks.Apps;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.events.task.OpenTask;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;

/** Supervised tasks on two pods in one process, while domains move from the first to the second. */
@Slow
class SupervisionPodTests {

    private static final int ESSAYS = 16;

    private final Author first = new Author();
    private final Author second = new Author();

    private static ApplicationContextRunner pod(String name, Author author, DataSource database) {
        return Apps.withoutCommits("com.example.supervised")
                .withConfiguration(
                        AutoConfigurations.of(KayStoreAutoConfiguration.class, KayClusterAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withBean(Author.class, () -> author)
                .withPropertyValues("kay.store.type=jdbc", "kay.commits.enabled=true", "kay.cluster.enabled=true",
                        "kay.cluster.domains=2", "kay.cluster.machine=" + name, "kay.cluster.port=" + FreePorts.two(),
                        "kay.cluster.host=127.0.0.1", "kay.cluster.detection=2m", "kay.ask.timeout=2m",
                        "kay.store.jdbc.timeout=2m", "kay.store.jdbc.schema=kay", "concurrency=" + ESSAYS);
    }

    @Test
    void anAttemptThatGoesOnAtTheFormerPodIsNotHeardAndACancelReachesTheNewPod() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        CountDownLatch begun = new CountDownLatch(ESSAYS);
        Semaphore overtaken = new Semaphore(0);
        first.script = (_, progress) -> {
            say(progress, "first");
            begun.countDown();
            overtaken.acquireUninterruptibly();
            var _ = Thread.interrupted(); // as a careless client does
            say(progress, "late");
        };
        second.script = (_, progress) -> {
            say(progress, "second");
            new CountDownLatch(1).await();
        };
        try (PostgreSQLContainer server = new PostgreSQLContainer("postgres:17")) {
            server.setPortBindings(List.of("127.0.0.1::5432"));
            server.start();
            DataSource database =
                    new DriverManagerDataSource(server.getJdbcUrl(), server.getUsername(), server.getPassword());
            pod("first", first, database).run(context -> {
                ActorSystem system = context.getBean(ActorSystem.class);
                Actors<Essay> essays = system.actors(Essay.class);
                IntStream.range(0, ESSAYS).forEach(n -> essays.of(n).write("" + n));
                begun.await();
                pod("second", second, database).run(_ -> {
                    await().atMost(Duration.ofMinutes(2)).until(() -> !second.calls.isEmpty());
                    int moved = Integer.parseInt(second.calls.getFirst());
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> second.calls.stream()
                                    .allMatch(n -> essays.of(Integer.valueOf(n)).words() == 2));
                    overtaken.release(ESSAYS);
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> IntStream.range(0, ESSAYS)
                                    .allMatch(n -> essays.of(n).open().isEmpty()
                                            || essays.of(n).heard().contains("second")));
                    await().atMost(Duration.ofMinutes(1)).until(() -> !first.thrown.isEmpty());
                    second.calls.forEach(topic -> assertThat(essays.of(Integer.valueOf(topic)).stop(topic)).isTrue());
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> Query.from(system.actors(OpenTask.class)).count().join() == 0);

                    assertThat(essays.of(moved).heard()).containsExactly("first", "second");
                    assertThat(second.thrown).hasSameSizeAs(second.calls);
                    assertThat(second.calls).doesNotHaveDuplicates();
                });
            });
        }
    }
}
