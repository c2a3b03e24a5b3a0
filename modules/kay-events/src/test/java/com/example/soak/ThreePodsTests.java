package com.example.soak;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import com.example.soak.SoakApplication.Feed;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Effort;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/**
 * Three pods with PostgreSQL, a Kafka broker and kay's default timeouts. Each fault hits a pod that is held at one of the
 * {@link Step}s, taken in turn, and that has just charged an order. Their numbers are {@code -Dsoak.kills},
 * {@code -Dsoak.freezes} and {@code -Dsoak.moves}.
 */
@Slow
@DisabledOnOs(OS.WINDOWS) // it cannot freeze a process
@Timeout(2 * 3600)
@ExtendWith(OneAtATime.class)
@Promise(page = "docs/releases.md#roll-out", value = "A rolling update loses nothing")
@Promise(page = "docs/tasks.md", value = "Events, tasks and schedules take effect once across a takeover")
class ThreePodsTests {

    private static final int KILLS = Integer.getInteger("soak.kills", Effort.count(1, 1));
    private static final int FREEZES = Integer.getInteger("soak.freezes", Effort.count(1, 1));
    private static final int MOVES = Integer.getInteger("soak.moves", Effort.count(1, 1));
    private static final int PODS = 3;
    private static final int DOMAINS = 6;
    private static final int PARTITIONS = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    private final Pods pods = new Pods(this::start);
    /** The numbers in Kafka, for each notebook. */
    private final Map<String, List<Long>> produced = new HashMap<>();
    private String profiles = "database,kafka,schedule";
    private String cron = "* * * * * *";

    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private SingleConnectionDataSource database;
    @AutoClose("destroy") private EmbeddedKafkaKraftBroker broker;
    @AutoClose private KafkaProducer<String, String> producer;
    @AutoClose private Witness witness;
    private Trade trade;

    @BeforeEach
    void startServers() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        database = new SingleConnectionDataSource(postgres.getJdbcUrl(), "test", "test", true);
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        List.of("kafka", "org.apache.kafka", "state.change").forEach(name -> logging.setLogLevel(name, LogLevel.ERROR));
        broker = new EmbeddedKafkaKraftBroker(1, PARTITIONS, Feed.TOPIC);
        broker.adminTimeout((int) Pod.PATIENCE.toSeconds());
        broker.afterPropertiesSet();
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", broker.getBrokersAsString()), new StringSerializer(),
                new StringSerializer());
        witness = new Witness();
        trade = new Trade(pods, new JdbcTemplate(database), witness);
    }

    @AfterEach
    void killPods() {
        if (trade != null) {
            trade.close();
        }
        pods.close();
    }

    @Test
    void eventsTasksSchedulesTransactionsAndRecordsTakeEffectOnce() throws Exception {
        pods.add(PODS);
        trade.start();
        produce();
        settle("three pods");
        int firstEpochs = pods.epochs();

        disturb(0);
        profiles += ",audit";
        for (Pod old : pods.serving()) {
            pods.add(1);
            pods.stop(old);
        }
        Map<Integer, Long> beforeAudit = new HashMap<>();
        trade.acknowledged().keySet().forEach(account -> beforeAudit.put(account, trade.version(account)));
        settle("rolling update");
        disturb(1);

        trade.finish();
        assertEachRecordNotedOnce();
        trade.assertEachTookEffectOnce();
        assertTheNewListenerHasAllSince(beforeAudit);
        assertEachSecondRanOnce();
        int changesOfOwner = pods.epochs() - firstEpochs;
        System.out.printf("%d kills, %d freezes and %d moves; domains changed their owner %d times%n", KILLS, FREEZES,
                MOVES,
                changesOfOwner);
        assertThat(changesOfOwner).isGreaterThanOrEqualTo(KILLS + FREEZES + MOVES + DOMAINS);
        assertThat(witness.repetitions(Step.CHARGED)).isGreaterThanOrEqualTo(KILLS + FREEZES + MOVES);

        assertIdlePodsWriteNothing();
    }

    /** Every other fault, so that half of them come before the update. */
    private void disturb(int first) throws IOException {
        Step[] steps = Step.values();
        for (int i = first; i < Math.max(KILLS, Math.max(FREEZES, MOVES)); i += 2) {
            Step step = steps[i % steps.length];
            if (i < KILLS) {
                kill(step);
            }
            if (i < FREEZES) {
                freeze(step);
            }
            if (i < MOVES) {
                move(step);
            }
        }
    }

    private record Victim(Pod pod, Witness.Call call, Witness.Call charge) {}

    private Victim hold(Step step) {
        Witness.Call call = witness.hold(step, _ -> true);
        Pod pod = pods.serving().stream().filter(any -> any.name().equals(call.process())).findFirst().orElseThrow();
        return new Victim(pod, call, witness.hold(Step.CHARGED, pod.name()::equals));
    }

    private void kill(Step step) throws IOException {
        Victim victim = hold(step);
        pods.kill(victim.pod());
        witness.release();
        pods.add(1);
        awaitRepetitions(victim);
        settle("kill at " + step);
    }

    /** The others must get past all that the pod has begun and locked. Only then does it wake and go on with it. */
    private void freeze(Step step) throws IOException {
        Victim victim = hold(step);
        pods.freeze(victim.pod());
        witness.release();
        awaitRepetitions(victim);
        settle("freeze at " + step);
        pods.thaw(victim.pod());
        settle("thaw");
    }

    /** The former owner goes on with its calls once the domains have left it. */
    private void move(Step step) {
        Victim victim = hold(step);
        pods.moveDomainsOf(victim.pod());
        witness.release();
        awaitRepetition(victim.charge());
        settle("move at " + step);
    }

    private void awaitRepetitions(Victim victim) {
        awaitRepetition(victim.charge());
        if (victim.call().step().comesAgain()) {
            awaitRepetition(victim.call());
        }
    }

    private void awaitRepetition(Witness.Call call) {
        EVENTUALLY.alias("the repetition of " + call).until(() -> witness.cameAgain(call));
    }

    private Pod start(String name) throws IOException {
        List<String> settings = new ArrayList<>(Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS));
        settings.addAll(List.of("--soak.witness=" + witness.url(), "--soak.cron=" + cron,
                "--spring.kafka.bootstrap-servers=" + broker.getBrokersAsString(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.kafka.consumer.properties.session.timeout.ms=10000",
                "--spring.kafka.consumer.heartbeat-interval=1s"));
        return SoakApplication.start(folder, name, profiles, settings);
    }

    /** Waits until the serving pods, and no others, run all domains, and until each kind of work goes on. */
    private void settle(String event) {
        pods.awaitDomains(DOMAINS);
        trade.awaitProgress();
        produced.keySet().forEach(trade::awaitNote);
        System.out.printf("%tT %s%n", LocalTime.now(), event);
    }

    private void produce() {
        for (int i = 0; i < PARTITIONS; i++) {
            int partition = i;
            String notebook = "kafka-" + partition;
            List<Long> numbers = new CopyOnWriteArrayList<>();
            produced.put(notebook, numbers);
            trade.repeat(Duration.ofMillis(200), number -> {
                pods.yieldToStart();
                producer.send(new ProducerRecord<>(Feed.TOPIC, partition, notebook, Long.toString(number)));
                numbers.add(number);
            });
        }
    }

    private void assertEachRecordNotedOnce() {
        producer.flush();
        produced.forEach((notebook, numbers) -> {
            EVENTUALLY.alias("the last record of " + notebook)
                    .until(() -> trade.notes(notebook).contains(numbers.getLast()));
            assertThat(trade.notes(notebook)).as("Notes of %s", notebook).isEqualTo(numbers);
        });
        System.out.printf("%d records of Kafka%n", produced.values().stream().mapToInt(List::size).sum());
    }

    /** Old pods publish nothing for it, so it may lack versions from during the update. */
    private void assertTheNewListenerHasAllSince(Map<Integer, Long> versions) {
        versions.forEach((account, since) -> {
            List<Long> audit = trade.history("audit", account);
            assertThat(audit).as("Audit of account %d", account).isSorted().doesNotHaveDuplicates();
            assertThat(audit.stream().filter(version -> version > since)).as("Audit of account %d", account)
                    .isNotEmpty()
                    .isEqualTo(LongStream.rangeClosed(since + 1, trade.version(account)).boxed().toList());
        });
    }

    private void assertEachSecondRanOnce() {
        Instant end = Instant.now();
        EVENTUALLY.alias("a run for the present")
                .until(() -> seconds(witness.effects(Step.TICKED)).getLast().isAfter(end));
        Map<String, Set<String>> runs = witness.effects(Step.TICKED);
        TreeSet<Instant> seconds = seconds(runs);
        Trade.assertOneKeyEach("Runs", runs,
                Stream.iterate(seconds.getFirst(), due -> !due.isAfter(seconds.getLast()), due -> due.plusSeconds(1))
                        .map(Instant::toString)
                        .toList());
        System.out.printf("%d seconds; %d runs were repeated with their id%n", runs.size(),
                witness.repetitions(Step.TICKED));
    }

    private static TreeSet<Instant> seconds(Map<String, Set<String>> runs) {
        return runs.keySet().stream().map(Instant::parse).collect(Collectors.toCollection(TreeSet::new));
    }

    /** In a version whose schedule is rarely due. The position of the WAL cannot tell, as heartbeats move it. */
    private void assertIdlePodsWriteNothing() throws IOException {
        pods.serving().forEach(pods::kill);
        cron = "0 0 0 29 2 *";
        pods.add(2);
        pods.awaitDomains(DOMAINS);
        JdbcTemplate jdbc = new JdbcTemplate(database);
        Idle.awaitNoWrites(
                () -> List.of(pods.serving().stream().map(pod -> pod.get(Api.Usage.class, "usage").commits()).toList(),
                        pods.get(Long.class, "waiting"), jdbc.queryForList("""
                                select relname, n_tup_ins + n_tup_upd + n_tup_del from pg_stat_user_tables
                                where relname <> 'kay_machine' order by relname""")));
        assertEachRecordNotedOnce();
        trade.assertEachTookEffectOnce();
    }
}
