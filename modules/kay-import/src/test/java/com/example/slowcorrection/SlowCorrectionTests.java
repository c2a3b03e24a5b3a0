package com.example.slowcorrection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.client.RestClient;

import io.kay.ActorSystem;
import io.kay.AskTimeoutException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.imports.correction.Correction;

@Slow
@Promise(page = "docs/corrections.md", value = "A correction applies once despite timeouts")
class SlowCorrectionTests {

    private static final Semaphore ENTERED = new Semaphore(0);
    private static final Semaphore RELEASED = new Semaphore(0);

    @TempDir private Path state;

    @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
    static class Application {

        @Bean
        SecurityFilterChain open(HttpSecurity http) {
            return http.csrf(csrf -> csrf.disable()).build();
        }
    }

    @ActorType
    public static class Purse {

        @Key private String owner;
        private long balance;

        @Correction
        public void adjust(@RequestId String request, long cents) {
            ENTERED.release();
            RELEASED.acquireUninterruptibly();
            balance += cents;
        }

        public void open() {}

        public long deposit(long cents) {
            balance += cents;
            return balance;
        }
    }

    @Test
    void aCallThatTimesOutIsAppliedOnceAndStaysListedAfterARestart() throws Exception {
        String counts = "outcome:CORRECTED,done:1,applied:1,repeated:0,failed:0,refused:0,unknown:0";
        try (var context = start("management.endpoint.kay.corrections.enabled=true",
                "management.endpoint.kay.access=unrestricted", "management.endpoint.kay.show-values=always")) {
            Purse ann = context.getBean(ActorSystem.class).actors(Purse.class).of("ann");
            await().ignoreException(AskTimeoutException.class).untilAsserted(ann::open);
            String correct = "types/Purse/correct?handler=adjust&name=INC-1&reason=rounded&key=ann&value=cents=7";
            send(context, HttpMethod.POST, correct + "&dryRun=true");
            assertThat(past(context)).isEqualTo("{runs:[]}");

            var result = CompletableFuture.supplyAsync(() -> send(context, HttpMethod.POST, correct));
            try {
                assertThat(ENTERED.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
                // This call began after that of the correction, so both have timed out when it has.
                assertThatThrownBy(() -> ann.deposit(0)).isInstanceOf(AskTimeoutException.class);
            } finally {
                RELEASED.release(100);
            }

            assertThat(result.join()).contains("CORRECTED", "unknown:0,applied:1,repeated:0", "problems:[]");
            await().ignoreException(AskTimeoutException.class).until(() -> ann.deposit(0) == 7);
            assertThat(past(context)).contains("name:INC-1", "reason:rounded", counts, "{name:cents,value:7}");
        }
        try (var withoutCorrections = start()) {
            assertThat(past(withoutCorrections)).contains("reason:******", counts, "{name:cents,value:******}");
        }
    }

    private ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .properties("server.address=127.0.0.1", "server.port=0", "kay.storage=file:" + state,
                        "kay.ask.timeout=1s", "management.endpoints.web.exposure.include=kay")
                .properties(properties)
                .run();
    }

    private static String past(ConfigurableApplicationContext context) {
        return await().until(() -> send(context, HttpMethod.GET, "corrections/past"), text -> text.contains("runs:"));
    }

    private static String send(ConfigurableApplicationContext context, HttpMethod method, String route) {
        String port = context.getEnvironment().getProperty("local.server.port");
        return RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory()) // the default client gives up after ten seconds
                .build()
                .method(method)
                .uri(URI.create("http://127.0.0.1:" + port + "/actuator/kay/" + route))
                .header("Content-Type", "text/csv")
                .exchange((_, response) -> response.bodyTo(String.class).replace("\"", "").strip());
    }
}
