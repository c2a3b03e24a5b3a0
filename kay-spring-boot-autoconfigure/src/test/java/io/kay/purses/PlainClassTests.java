package io.kay.purses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.LimitExceededException;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.jars.Jar;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** What Spring adds to plain classes. */
@Promise(page = "docs/plain-classes.md", value = "A plain class needs no property but kay.storage")
class PlainClassTests {

    @ActorType
    static class Purse {

        record Touch() implements Question<Purse, Void> {}

        @Key private String owner;
        private long cents;

        public long add(@Positive long amount) { cents += amount; return Math.toIntExact(cents); }

        @Receive
        void touch(Touch touch) { cents++; }
    }

    @SpringBootConfiguration
    @ImportAutoConfiguration(KayAutoConfiguration.class)
    static class Application {

        @Autowired Actors<Purse> purses;

        @Bean
        static LocalValidatorFactoryBean validator() { return new LocalValidatorFactoryBean(); }
    }

    @TempDir private Path data;

    private ConfigurableApplicationContext start(String... arguments) {
        return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
                .properties("kay.packages=" + getClass().getPackageName(), "kay.ask.timeout=1m",
                        "kay.storage=file:" + data, "kay.snapshot.on-shutdown=false")
                .run(arguments);
    }

    private static Actors<Purse> purses(ConfigurableApplicationContext context) {
        return context.getBean(Application.class).purses;
    }

    @Test
    void aValidatorWithoutAProviderGivesWayToTheDefaultOne() {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.packages=" + getClass().getPackageName(), "kay.ask.timeout=1m")
                .withBean(OptionalValidatorFactoryBean.class, () -> {
                    OptionalValidatorFactoryBean validator = new OptionalValidatorFactoryBean();
                    validator.setValidationProviderResolver(List::of);
                    return validator;
                })
                .run(context -> assertThatThrownBy(
                        () -> context.getBean(ActorSystem.class).actors(Purse.class).of("ann").add(-1))
                        .hasMessageContaining("add.amount"));
    }

    @Test
    void theStorageBringsCommitsAndUndo() {
        try (var context = start()) {
            Purse ann = purses(context).of("ann");
            ann.add(5);
            assertThatThrownBy(() -> ann.add(Integer.MAX_VALUE)).isInstanceOf(HandlerFailedException.class);
        }
        try (var context = start("--kay.failures.policy=panic")) {
            assertThat(purses(context).of("ann").add(1)).isEqualTo(6);
            assertThat(context.getEnvironment().getProperty("kay.failures.policy")).isEqualTo("panic");
        }
    }

    @Test
    void anUnknownStorageIsRefusedWithoutItsPassword() {
        assertThatThrownBy(() -> start("--kay.storage=data")).hasMessageContainingAll("kay.storage (", "is \"data\"",
                "file:data");
        assertThatThrownBy(() -> start("--kay.storage=jdbc:postgresql://db?password=secret"))
                .hasMessageContaining("spring.datasource.url")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theSwitchSetsAsideOnlyStateThatDoesNotFit() throws IOException {
        String discard = "--kay.snapshot.discard-on-mismatch=true";
        try (Engine other =
                new ActorSystemBuilder().actorType(Jar.class).snapshots(SnapshotSettings.in(data)).start()) {
            other.actors(Jar.class).create();
        }
        Path notes = Files.writeString(data.resolve("notes.txt"), "mine");
        assertThatThrownBy(this::start).hasStackTraceContaining("Jar");
        for (int starts = 1; starts <= 2; starts++) {
            try (var context = start(discard)) {
                assertThat(purses(context).of("ann").add(1)).isEqualTo(starts);
            }
        }
        assertThat(notes).hasContent("mine");
        assertThat(data.resolve("discarded")).isDirectoryRecursivelyContaining("glob:**manifest");
    }

    @Test
    void aReferenceSendsNothingThatIsInvalidOrWouldBlockAnEventLoop() {
        try (var context = start()) {
            Purse ann = purses(context).of("ann");
            assertThatThrownBy(() -> ann.add(-1)).isInstanceOf(LimitExceededException.class)
                    .hasMessageContaining("add.amount");
            assertThatThrownBy(() -> purses(context).send("ann", purse -> purse.add(0)))
                    .isInstanceOf(LimitExceededException.class);
            assertThatThrownBy(() -> Mono.fromCallable(() -> ann.add(1)).subscribeOn(Schedulers.parallel()).block())
                    .hasMessageContaining("use ask or run");
            assertThat(ann.add(5)).isEqualTo(5);
        }
    }

    @Test
    void aQuestionWithoutAnAnswerCompletesEmpty() {
        try (var context = start()) {
            Actors<Purse> purses = purses(context);
            ReactiveActorSystem reactive = new ReactiveActorSystem(context.getBean(ActorSystem.class));
            List<String> owners = List.of("a", "b", "c", "d", "e");
            owners.forEach(owner -> purses.of(owner).add(1));
            assertThat(reactive.ask(purses.key("a"), new Purse.Touch()).blockOptional()).isEmpty();
            assertThat(reactive.askEach(purses.all(), new Purse.Touch())
                    .limitRate(1)
                    .collectList()
                    .block(Duration.ofMinutes(1))).isEmpty();
            assertThat(owners.stream().map(owner -> purses.of(owner).add(1))).containsExactly(4L, 3L, 3L, 3L, 3L);
        }
    }

    @Test
    void theClassWorksWithoutKay() {
        Purse mocked = mock(Purse.class);
        when(mocked.add(1)).thenReturn(7L);
        assertThat(new Purse().add(mocked.add(1))).isEqualTo(7);
    }
}
