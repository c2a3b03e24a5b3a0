package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.testcontainers.DockerClientFactory;

/** An operator runs commands beside the shop, which is a single process: any ordinary start would take its state. */
@Tag("slow")
@Timeout(1800)
class CommandTests {

    /** A second member of the group would get one of them. */
    private static final int PARTITIONS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private ShopProcess shop;
    @AutoClose private ShopProcess job;
    @AutoClose private Admin admin;
    @AutoClose private KafkaProducer<String, String> producer;
    @AutoClose("destroy") private EmbeddedKafkaKraftBroker broker;
    private JdbcTemplate sql;
    private long rounds;

    @Test
    void neitherACommandNorASlipTouchesTheClaimOrTheOffsets() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        startServers();
        shop = withListener("shop");
        job = withListener("job");
        shop.start(settings("shop"));
        deposit();
        List<Object> owners = owners();

        assertThat(job.run(settings("job", "--kay.tables.schema=report"))).isZero();
        assertThat(job.log()).contains("The tables were written").doesNotContain("Error starting", "Exception");
        assertThat(sql.queryForObject("select balance from report.wallet", Long.class)).isEqualTo(PARTITIONS);
        assertUndisturbed(owners);

        job.start(settings("job", "--kay.read-only=true"));
        EVENTUALLY.until(() -> job.status("/actuator/health/liveness") == 200);
        assertUndisturbed(owners);
        assertThat(job.status("/actuator/kay/types/Wallet/keys/ann")).isEqualTo(200);
        assertThat(job.status("/actuator/health/readiness")).isEqualTo(503);
        assertThat(job.status("/wallets/ann")).isEqualTo(503);
        job.stop();
        assertThat(job.log()).doesNotContain("groupId=shop");

        for (String slip : List.of("--kay.read-only", "--kay.read-onyl=true", "--kay.tables.schema report",
                "--kay.table.schema=report", "--kay.tables.url=" + database.url())) {
            assertThat(job.run(settings("job", slip.split(" ")))).as(slip).isOne();
            assertThat(job.log()).contains("The argument " + slip.split("[ =]")[0], "Nothing was started or changed");
            assertUndisturbed(owners);
        }
    }

    private void startServers() throws Exception {
        database.start();
        sql = new JdbcTemplate(new DriverManagerDataSource(database.url(), "test", "test"));
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        List.of("kafka", "org.apache.kafka", "state.change").forEach(name -> logging.setLogLevel(name, LogLevel.ERROR));
        broker = new EmbeddedKafkaKraftBroker(1, PARTITIONS, "deposits");
        broker.brokerProperties(Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1"));
        broker.setAdminTimeout(120);
        broker.afterPropertiesSet();
        Map<String, Object> address = Map.of("bootstrap.servers", broker.getBrokersAsString());
        admin = Admin.create(address);
        producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer());
    }

    private ShopProcess withListener(String name) {
        ShopProcess process = new ShopProcess(folder.resolve(name));
        process.replace(Path.of("src/test/kafka/Deposits.java"));
        return process;
    }

    private String[] settings(String name, String... command) {
        return Stream.concat(Stream.of("--spring.profiles.active=pods", "--kay.cluster.enabled=false",
                "--spring.datasource.url=" + database.url(), "--spring.datasource.username=test",
                "--spring.datasource.password=test", "--kay.store.cache=" + folder.resolve(name + "-cache"),
                "--shop.broker=" + broker.getBrokersAsString()), Stream.of(command)).toArray(String[]::new);
    }

    private void assertUndisturbed(List<Object> owners) throws Exception {
        assertThat(offsets()).containsExactly(rounds, rounds);
        deposit();
        assertThat(owners()).isEqualTo(owners);
    }

    /** Sends a cent to each partition. The shop must have booked all that the group has committed. */
    private void deposit() throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>("deposits", partition, "ann", "1")).get();
        }
        rounds++;
        EVENTUALLY.until(() -> offsets().equals(List.of(rounds, rounds)));
        assertThat(shop.get("/wallets/ann").asLong()).isEqualTo(PARTITIONS * rounds);
    }

    private List<Long> offsets() throws Exception {
        var committed = admin.listConsumerGroupOffsets("shop").partitionsToOffsetAndMetadata().get();
        return committed.values().stream().map(partition -> partition.offset()).toList();
    }

    /** Returns the claim of the state, and the members of the consumer group with their partitions. */
    private List<Object> owners() throws Exception {
        return List.of(sql.queryForMap("select domain, epoch, owner from kay_domain"),
                List.copyOf(admin.describeConsumerGroups(List.of("shop")).all().get().get("shop").members()));
    }
}
