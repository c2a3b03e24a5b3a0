package com.example.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.init.DataSourceInitializer;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.events.TransactionalSender;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** An application with many ways to act by itself starts twice: as usual, and then on a copy. */
@Slow
@Promise(page = "docs/tables.md", value = "A copy consumes nothing and takes no traffic")
class QuietCopyTests {

    private static final List<String> DEEDS = new CopyOnWriteArrayList<>();

    @AutoClose private static ConfigurableApplicationContext copy;

    @ActorType
    public static class Till {

        @Key private String name;
        private long cents;

        public long add(long more) {
            cents += more;
            return cents;
        }
    }

    @RestController
    record Tills(Actors<Till> tills, TransactionalSender sender, TransactionTemplate transaction) {

        @GetMapping("/call")
        long call() {
            return tills.of("a").add(1);
        }

        @GetMapping("/send")
        void send() {
            transaction.executeWithoutResult(
                    _ -> sender.send(new KeyAddress<>(Till.class, "a"), tills.message(till -> till.add(1))));
        }
    }

    @Lazy
    static class LateListener {

        @KafkaListener(id = "lazy", topics = "tills")
        void on(String record) {}
    }

    static class OwnPoller implements SmartLifecycle {

        @Override
        public void start() {
            DEEDS.add("lifecycle");
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    @EnableAutoConfiguration(
            excludeName = "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
    static class Busy {

        @Bean
        static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
            var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
            factory.setConsumerFactory(new Consumers());
            return factory;
        }

        @KafkaListener(id = "annotated", topics = "tills")
        void on(String record) {}

        @Bean(initMethod = "start")
        KafkaMessageListenerContainer<String, String> container() {
            ContainerProperties properties = new ContainerProperties("tills");
            properties.setGroupId("container");
            properties.setMessageListener((MessageListener<String, String>) _ -> {});
            return new KafkaMessageListenerContainer<>(new Consumers(), properties);
        }

        @Bean
        DataSourceInitializer migration(DataSource source) {
            DataSourceInitializer initializer = new DataSourceInitializer();
            initializer.setDataSource(source);
            initializer.setDatabasePopulator(_ -> DEEDS.add("migration"));
            return initializer;
        }

        @Bean
        ApplicationRunner runner() {
            return _ -> DEEDS.add("runner");
        }

        @Bean
        ApplicationListener<ApplicationStartedEvent> started() {
            return _ -> DEEDS.add("started");
        }

        @EventListener(ApplicationReadyEvent.class)
        void ready() {
            DEEDS.add("ready");
        }
    }

    static class Consumers extends DefaultKafkaConsumerFactory<String, String> {

        Consumers() {
            super(Map.of());
        }

        @Override
        protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
            DEEDS.add((String) settings.get("group.id"));
            MockConsumer<String, String> consumer = new MockConsumer<>("earliest") {
                @Override
                public void close() {
                    DEEDS.add("closed");
                }
            };
            consumer.schedulePollTask(() -> DEEDS.add("polled"));
            return consumer;
        }
    }

    @BeforeAll
    static void startTwice(@TempDir Path folder) {
        try (var _ = start(folder)) {
            await().until(() -> DEEDS.contains("polled"));
            assertThat(DEEDS).contains("annotated", "lazy", "container", "lifecycle", "migration", "runner", "started",
                    "ready");
        }
        DEEDS.clear();
        copy = start(folder, "--kay.read-only=true");
    }

    private static ConfigurableApplicationContext start(Path folder, String... arguments) {
        ConfigurableApplicationContext context =
                new SpringApplicationBuilder(Busy.class, Tills.class, LateListener.class, OwnPoller.class)
                        .properties("kay.storage=file:" + folder, "server.port=0", "server.address=127.0.0.1",
                                "spring.data.jpa.repositories.enabled=false")
                        .run(arguments);
        context.getBean(LateListener.class);
        return context;
    }

    @Test
    void nothingRunsAndAContainerThatIsStartedByHandNeverPolls() {
        KafkaListenerEndpointRegistry registry = copy.getBean(KafkaListenerEndpointRegistry.class);
        registry.start();
        assertThat(DEEDS).isEmpty();

        registry.getListenerContainer("annotated").start();

        await().until(() -> DEEDS.size() > 1);
        assertThat(DEEDS).containsExactly("annotated", "closed");
    }

    @ParameterizedTest
    @CsvSource({"actuator/health/liveness, 200, UP", "actuator/health/readiness, 503, OUT_OF_SERVICE",
            "call, 503, read-only copy", "send, 503, read-only copy"})
    void itIsLiveButTakesNoTraffic(String path, int status, String text) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + copy.getEnvironment().getProperty("local.server.port") + "/" + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(status);
            assertThat(response.body()).contains(text);
        }
    }
}
