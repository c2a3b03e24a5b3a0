package com.example.wholeapp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.KayListener;
import io.kay.events.Publishes;
import io.kay.events.TransactionalSender;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** The contexts of {@code @SpringBootTest} run beside the developer's application, on the same PostgreSQL. */
@Slow
@Promise(page = "docs/testing.md", value = "Tests of users leave their data alone")
class TestStateTests {

    private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final String CONFIGURATION = "spring.config.additional-location";

    @TempDir static Path chosen;
    @TempDir Path folder;

    private final JdbcTemplate jdbc =
            new JdbcTemplate(new DriverManagerDataSource(DATABASE.getJdbcUrl(), "test", "test"));

    public record Open(@Key String name) implements KeyedSpawning<Counter> {}

    public record Add() implements Message<Counter> {}

    public record Counted(int count) {}

    @ActorType
    @Publishes(Counted.class)
    public abstract static class Counter implements Actor<Counter> {

        @Key
        abstract String name();

        abstract int count();

        abstract void count(int value);

        @Spawn
        void open(Open open) {}

        @Receive
        void add(Add add, World world) {
            count(count() + 1);
            world.publish(new Counted(count()));
        }
    }

    public static class Listener {

        private final List<Integer> heard = new CopyOnWriteArrayList<>();

        Listener(TransactionalSender madeAtTheStart) {}

        @KayListener("counts")
        @Transactional
        public void hear(Counted counted) {
            heard.add(counted.count());
        }

        public List<Integer> heard() {
            return heard;
        }
    }

    @EnableAutoConfiguration(
            excludeName = "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
    @Import(Listener.class)
    static class Application {}

    @SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
    static class First {}

    @SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
    static class LikeFirst {}

    @TestPropertySource(properties = "other=context")
    static class Second extends First {}

    @TestPropertySource(properties = "kay.test.own-state=false")
    static class Developer extends First {}

    /** Spring does not try a context again that has failed, so no other test may share this one. */
    @TestPropertySource(properties = "other=refused")
    static class Refusing extends Developer {}

    static class Choosing extends First {

        @DynamicPropertySource
        static void choose(DynamicPropertyRegistry properties) {
            properties.add("kay.snapshot.directory", chosen::toString);
        }
    }

    @AutoConfigurationPackage
    static class OnlyActors {}

    @KayTest(properties = "kay.test.commits=true")
    @ContextConfiguration(classes = OnlyActors.class)
    static class Slice {}

    @BeforeAll
    static void start() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
        DATABASE.start();
    }

    @AfterAll
    static void stop() {
        DATABASE.stop();
    }

    @AfterEach
    void reset() {
        List.of(First.class, Second.class, Developer.class, Choosing.class, Slice.class).forEach(TestStateTests::close);
        System.clearProperty(CONFIGURATION);
        jdbc.execute("drop schema public cascade; create schema public");
    }

    private void configure(String settings) throws IOException {
        System.setProperty(CONFIGURATION, "file:" + Files.writeString(folder.resolve("application.properties"), """
                spring.datasource.url=%s
                spring.datasource.username=test
                spring.datasource.password=test
                spring.data.jpa.repositories.enabled=false
                kay.commits.enabled=true
                kay.failures.policy=undo
                kay.snapshot.directory=%s
                kay.cluster.enabled=false
                kay.cluster.port=%d
                """.formatted(DATABASE.getJdbcUrl(), folder.resolve("data"), FreePorts.two())
                + settings.replace(' ', '\n')));
    }

    private static TestContext of(Class<?> test) {
        return new TestContextManager(test).getTestContext();
    }

    private static void close(Class<?> test) {
        of(test).markApplicationContextDirty(null);
    }

    /** The message and its event pass both tables that kay keeps in the application's own schema. */
    private static void addAndHear(ApplicationContext context, Integer... counts) {
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(_ -> context.getBean(TransactionalSender.class).send(new Open("a"), new Add()));
        await().untilAsserted(() -> assertThat(context.getBean(Listener.class).heard()).containsExactly(counts));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.store.type=directory", "kay.store.type=jdbc",
            "kay.store.type=jdbc kay.cluster.enabled=true kay.cluster.domains=1"})
    void eachContextBeginsEmptyDisturbsNobodyAndLeavesNothing(String settings) throws IOException {
        configure(settings);
        addAndHear(of(Developer.class).getApplicationContext(), 1);

        addAndHear(of(First.class).getApplicationContext(), 1);
        addAndHear(of(Second.class).getApplicationContext(), 1);
        addAndHear(of(LikeFirst.class).getApplicationContext(), 1, 2);
        Path own =
                Path.of(of(First.class).getApplicationContext().getEnvironment().getProperty("kay.snapshot.directory"));
        close(First.class);
        close(Second.class);

        addAndHear(of(Developer.class).getApplicationContext(), 1, 2);
        assertThat(own.getParent()).doesNotExist();
        assertThat(jdbc.queryForList("select nspname from pg_namespace where nspname like 'kay%'")).isEmpty();
        assertThat(jdbc.queryForList("select distinct system_name from kay_position", String.class))
                .containsExactly("kay");
    }

    @Test
    void aFolderThatTheTestChoosesIsUsedAndKept() throws IOException {
        configure("");

        addAndHear(of(Choosing.class).getApplicationContext(), 1);
        close(Choosing.class);

        assertThat(chosen).isNotEmptyDirectory();
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void aStateThatASliceHasSavedOpensInASliceAFolderAndASchema() throws IOException {
        Path file = folder.resolve("saved.zip");
        for (String settings : List.of("", "kay.test.saved-state=" + file)) {
            configure(settings);
            ActorTestKit kay = of(Slice.class).getApplicationContext().getBean(ActorTestKit.class);
            kay.send(new Open("a"), new Add());
            kay.saveState(file);
            close(Slice.class);
        }

        for (String store : List.of("directory", "jdbc")) {
            configure("kay.store.type=" + store + " kay.test.saved-state=" + file);
            addAndHear(of(First.class).getApplicationContext(), 3);
            close(First.class);
        }
        assertThatThrownBy(of(Refusing.class)::getApplicationContext).rootCause()
                .hasMessageContaining("kay.test.saved-state needs the empty folder or schema");
    }
}
