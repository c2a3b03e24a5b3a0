package com.example.intake;

import static com.example.intake.Ledgers.awaitNumbers;
import static com.example.intake.Ledgers.read;
import static com.example.intake.Ledgers.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import com.example.intake.Ledger.Add;
import com.example.intake.Ledger.Note;
import com.example.intake.Ledger.Open;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.serializer.DelegatingByTypeSerializer;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.backoff.FixedBackOff;

import io.kay.ActorSystem;
import io.kay.Message;
import io.kay.engine.Engine;
import io.kay.events.KafkaFeed;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The feed with a real broker. Each test has a topic and a group of its own. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
@Promise(page = "docs/into-kay.md", value = "Records from Kafka take effect once")
class KafkaFeedTests {

    private static final AtomicInteger TOPICS = new AtomicInteger();

    private static EmbeddedKafkaBroker broker;
    private static Admin admin;
    private static KafkaProducer<String, byte[]> producer;

    @TempDir Path directory;

    private final String topic = "entries" + TOPICS.incrementAndGet();
    private final AtomicInteger batches = new AtomicInteger();
    private volatile Runnable beforeBatch = () -> {};
    private volatile Function<Integer, Message<Ledger>> mapping = Add::new;

    class Entries {

        private final KafkaFeed feed;

        Entries(KafkaFeed feed) {
            this.feed = feed;
        }

        @KafkaListener(topics = "${topic}", batch = "true")
        void receive(List<ConsumerRecord<String, Integer>> records) {
            beforeBatch.run();
            feed.sendOnce(records, record -> new Open(record.key()), record -> mapping.apply(record.value()));
            batches.incrementAndGet();
        }
    }

    @BeforeAll
    static void startBroker() {
        LoggingSystem logging = LoggingSystem.get(KafkaFeedTests.class.getClassLoader());
        List.of("kafka", "org.apache.kafka", "state.change").forEach(name -> logging.setLogLevel(name, LogLevel.ERROR));
        broker = new EmbeddedKafkaKraftBroker(1, 1).brokerProperties(Map.of("group.initial.rebalance.delay.ms", "0",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "transaction.state.log.replication.factor", "1", "transaction.state.log.min.isr", "1",
                "auto.create.topics.enable", "false"));
        broker.afterPropertiesSet();
        admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()));
        producer = producer(Map.of("bootstrap.servers", broker.getBrokersAsString(), "enable.idempotence", false,
                "max.in.flight.requests.per.connection", 1));
    }

    private static KafkaProducer<String, byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
    }

    @AfterAll
    static void stopBroker() {
        producer.close();
        admin.close();
        broker.destroy();
    }

    @BeforeEach
    void createTopic() throws InterruptedException, ExecutionException {
        admin.createTopics(Set.of(new NewTopic(topic, 2, (short) 1))).all().get();
        await().ignoreExceptions().until(() -> admin.describeTopics(Set.of(topic)).allTopicNames().get().size() == 1);
    }

    private ApplicationContextRunner application(String state) {
        return Ledgers.in(directory.resolve(state))
                .withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
                .withPropertyValues("topic=" + topic, "spring.kafka.bootstrap-servers=" + broker.getBrokersAsString(),
                        "spring.kafka.consumer.group-id=" + topic, "spring.kafka.consumer.auto-offset-reset=earliest",
                        "spring.kafka.consumer.fetch-max-wait=20ms", "spring.kafka.consumer.heartbeat-interval=100ms",
                        "spring.kafka.consumer.isolation-level=read_committed",
                        "spring.kafka.consumer.value-deserializer=" + ErrorHandlingDeserializer.class.getName(),
                        "spring.kafka.consumer.properties.spring.deserializer.value.delegate.class="
                                + IntegerDeserializer.class.getName())
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(Entries.class, () -> new Entries(context.getBean(KafkaFeed.class))));
    }

    /** Ledger a is in partition 0, all others in 1. */
    private ProducerRecord<String, byte[]> record(String ledger, byte[] value) {
        return new ProducerRecord<>(topic, ledger.equals("a") ? 0 : 1, ledger, value);
    }

    private static byte[] bytes(int number) {
        try (var serializer = new IntegerSerializer()) {
            return serializer.serialize("", number);
        }
    }

    private void publish(String ledger, int first, int last) {
        publish(producer, ledger, first, last);
    }

    private void publish(KafkaProducer<String, byte[]> by, String ledger, int first, int last) {
        for (int number = first; number <= last; number++) {
            var _ = by.send(record(ledger, bytes(number)));
        }
        by.flush();
    }

    private long committed() throws InterruptedException, ExecutionException {
        OffsetAndMetadata offset =
                admin.listConsumerGroupOffsets(topic)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(new TopicPartition(topic, 0));
        return offset == null ? 0 : offset.offset();
    }

    private void copy(String from, String to) throws IOException {
        FileSystemUtils.copyRecursively(directory.resolve(from), directory.resolve(to));
    }

    @Test
    void recordsWithGapsTakeEffectOnceInSmallPiecesAndKafkaRepairsARestore(CapturedOutput output) throws Exception {
        try (var transactional =
                producer(Map.of("bootstrap.servers", broker.getBrokersAsString(), "transactional.id", topic))) {
            transactional.initTransactions();
            transactional.beginTransaction();
            publish(transactional, "a", -5, -1);
            transactional.abortTransaction();
            transactional.beginTransaction();
            publish(transactional, "a", 1, 40);
            transactional.commitTransaction();
        }
        publish("b", 1, 30);
        application("state").withPropertyValues("kay.max-message-size=2KB").run(context -> {
            awaitNumbers(context, "a", upTo(40));
            awaitNumbers(context, "b", upTo(30));
            assertThatIllegalStateException()
                    .isThrownBy(() -> context.getBean(KafkaFeed.class).sendOnce(List.of(), _ -> "", _ -> new Add(0)))
                    .withMessageContaining("@KafkaListener");
        });
        copy("state", "backup");

        publish("a", 41, 60);
        publish("b", 31, 40);
        application("state").run(context -> {
            awaitNumbers(context, "a", upTo(60));
            awaitNumbers(context, "b", upTo(40));
        });
        assertThat(committed()).isGreaterThan(60);

        // No new record comes, and Kafka has deleted two that the backup lacks.
        admin.deleteRecords(Map.of(new TopicPartition(topic, 1), RecordsToDelete.beforeOffset(32))).all().get();
        application("backup").withPropertyValues("spring.kafka.consumer.auto-offset-reset=latest").run(context -> {
            awaitNumbers(context, "a", upTo(60));
            awaitNumbers(context, "b", upTo(40).stream().filter(number -> number != 31 && number != 32).toList());
        });
        assertThat(output).contains("Kafka has deleted the offsets 30 to 31");
    }

    @Test
    void aConsumerThatHasLostItsPartitionsRepeatsNothing() {
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        AtomicBoolean frozen = new AtomicBoolean();
        beforeBatch = () -> {
            if (!frozen.getAndSet(true)) {
                thaw.join();
            }
        };
        publish("a", 1, 20);
        application("state").withPropertyValues("spring.kafka.consumer.max-poll-interval=1s").run(context -> {
            await().untilTrue(frozen);
            MessageListenerContainer second = anotherContainer(context);
            try {
                awaitNumbers(context, "a", upTo(20));
                thaw.complete(null);
                await().until(() -> batches.get() > 0);
                publish("a", 21, 30);
                awaitNumbers(context, "a", upTo(30));
            } finally {
                thaw.complete(null);
                second.stop();
            }
        });
    }

    private MessageListenerContainer anotherContainer(ApplicationContext context) {
        KafkaFeed feed = context.getBean(KafkaFeed.class);
        MessageListenerContainer container =
                context.getBean(ConcurrentKafkaListenerContainerFactory.class).createContainer(topic);
        BatchMessageListener<String, Integer> listener =
                records -> feed.sendOnce(records, record -> new Open(record.key()), record -> new Add(record.value()));
        container.setupMessageListener(listener);
        feed.attach(container);
        container.start();
        return container;
    }

    @Test
    void aTopicThatIsMadeAnewIsReadFromItsBeginningAndABatchOfTheOldOneDoesNotCountForIt() {
        publish("a", 1, 10);
        application("state").run(context -> {
            awaitNumbers(context, "a", upTo(10));
            CompletableFuture<Void> recreated = new CompletableFuture<>();
            AtomicBoolean holds = new AtomicBoolean();
            beforeBatch = () -> {
                holds.set(true);
                recreated.join();
            };
            try {
                publish("a", -1, -1);
                await().untilTrue(holds);
                admin.deleteTopics(Set.of(topic)).all().get();
                createTopic();
                try (var fresh = producer(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
                    publish(fresh, "a", 11, 40);
                }
            } finally {
                recreated.complete(null);
            }
            awaitNumbers(context, "a", upTo(40));
        });
    }

    @Test
    void aBadRecordGoesToTheErrorHandlerOnceAndTheOthersTakeEffectOnce() throws Exception {
        admin.createTopics(Set.of(new NewTopic(topic + "-dlt", 1, (short) 1))).all().get();
        var producers = new DefaultKafkaProducerFactory<String, Object>(
                Map.of("bootstrap.servers", broker.getBrokersAsString()), new StringSerializer(),
                new DelegatingByTypeSerializer(
                        Map.of(byte[].class, new ByteArraySerializer(), Integer.class, new IntegerSerializer())));
        Queue<Long> setAside = new ConcurrentLinkedQueue<>();
        var recoverer = new DeadLetterPublishingRecoverer(new KafkaTemplate<>(producers), (record, _) -> {
            setAside.add(record.offset());
            return new TopicPartition(record.topic() + "-dlt", -1);
        });
        var application = application("state").withBean(DefaultErrorHandler.class,
                () -> new DefaultErrorHandler(recoverer, new FixedBackOff(0, 1)));
        mapping = number -> switch (number) {
            case null -> new Add(4); // a tombstone that the application expects
            case -1 -> throw new IllegalArgumentException("Negative");
            case -2 -> new Note(-2, null);
            default -> new Add(number);
        };
        publish("a", 1, 2);
        publish("a", -1, -1);
        publish("a", 3, 3);
        var _ = producer.send(record("a", new byte[1]));
        var _ = producer.send(record("a", null));
        publish("a", -2, -2);
        publish("b", 1, 5);
        application.run(context -> {
            awaitNumbers(context, "b", upTo(5));
            await().until(() -> committed() == 7);
        });
        application.run(context -> {
            publish("a", 5, 5);
            awaitNumbers(context, "a", upTo(5));
        });
        producers.destroy();
        assertThat(setAside).containsExactly(2L, 4L, 6L);
    }

    @Test
    void whileKayIsFullNoRecordIsSkippedNotEvenByAStop(CapturedOutput output) throws Exception {
        var application = application("state").withPropertyValues("kay.inbox.limit=64KB", "kay.failures.policy=panic",
                "kay.panic.scope=type",
                "spring.kafka.consumer.max-poll-records=5");
        mapping = number -> new Note(number, "x".repeat(20_000));
        application.run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            system.send(new Open("a"), new Ledger.Spoil());
            await().until(system::isPanicked);
            publish("a", 1, 30);
            await().until(
                    () -> output.getAll().contains("wait: java.lang.IllegalStateException: kay's inboxes are full"));
        });
        assertThat(committed()).isLessThan(10);

        application.run(context -> {
            context.getBean(ActorSystem.class).resume().join();
            await().ignoreExceptions().until(() -> read(context, "a").numbers().size() >= 30);
            awaitNumbers(context, "a", upTo(30));
        });
    }

    @Test
    void aBatchIsDurableWhenTheCallReturnsEvenIfOtherCallsDoNotWaitForTheirCommit() {
        application("state").withPropertyValues("kay.commits.sync=interval", "kay.commits.interval=1h").run(context -> {
            publish("a", 1, 1);
            await().until(() -> batches.get() == 1);
            long commits = commits(context);
            publish("a", 2, 2);
            await().until(() -> batches.get() == 2);
            assertThat(commits(context)).isGreaterThan(commits);
        });
    }

    private static long commits(ApplicationContext context) {
        return context.getBean(Engine.class).snapshots().orElseThrow().commits().orElseThrow().commits();
    }

    @ParameterizedTest
    @CsvSource({"reversed, after 3", "halves, a second time", "twice, a second time",
            "single, call it in a @KafkaListener"})
    void aListenerThatMisusesTheFeedIsStoppedBeforeItsRecordsAreSkipped(String misuse, String error,
            CapturedOutput output) throws Exception {
        publish("a", 1, 4);
        application("state").withPropertyValues("spring.kafka.listener.auto-startup=false",
                "spring.kafka.consumer.properties.default.api.timeout.ms=15000").run(context -> {
                    KafkaFeed feed = context.getBean(KafkaFeed.class);
                    BatchMessageListener<String, Integer> right =
                            records -> feed.sendOnce(records, _ -> new Open("a"), record -> new Add(record.value()));
                    MessageListenerContainer container =
                            context.getBean(ConcurrentKafkaListenerContainerFactory.class).createContainer(topic);
                    if (misuse.equals("single")) {
                        container.setupMessageListener(
                                (MessageListener<String, Integer>) record -> right.onMessage(List.of(record)));
                        context.getBeanFactory().registerSingleton("single", container);
                    } else {
                        container.setupMessageListener((BatchMessageListener<String, Integer>) records -> {
                            right.onMessage(misuse.equals("reversed") ? records.reversed() : records.subList(2, 4));
                            if (misuse.equals("halves")) {
                                right.onMessage(records.subList(0, 2));
                            } else {
                                feed.sendOnce(records.subList(2, 4), _ -> new Open("b"),
                                        record -> new Add(record.value()));
                            }
                        });
                        feed.attach(container);
                    }
                    container.start();
                    await().until(() -> !container.isRunning() && !container.isChildRunning());
                });
        assertThat(output).contains("so that its records wait in Kafka", error);
        assertThat(committed()).isZero();
    }
}
