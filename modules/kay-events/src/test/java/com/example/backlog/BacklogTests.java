package com.example.backlog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.backlog.Meter.Careful;
import com.example.backlog.Meter.Event;
import com.example.backlog.Meter.First;
import com.example.backlog.Meter.Forgetful;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

import io.kay.ActorSystem;
import io.kay.InboxFullException;
import io.kay.KeyAddress;
import io.kay.events.KayListener;
import io.kay.events.autoconfigure.KayBacklogAutoConfiguration;
import io.kay.events.autoconfigure.KayEventsAutoConfiguration;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.events.lane.Lanes;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.runtime.SetupException;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** Events that wait: their limit, upgrades, and their erasure. */
@ExtendWith(OutputCaptureExtension.class)
class BacklogTests {

    /** Enough for a head, pages and a tail. */
    private static final int EVENTS = 3500;
    private static final String MARKER = "a-marked-note";

    static class Billing {

        final Queue<Event> taken = new ConcurrentLinkedQueue<>();
        volatile Consumer<Event> action = _ -> {
            throw new IllegalStateException("Down");
        };

        @KayListener("billing")
        void on(Event event) {
            action.accept(event);
            taken.add(event);
        }

        void mend() {
            action = _ -> {
            };
        }
    }

    @TempDir private Path directory;

    private final Billing billing = new Billing();

    private ApplicationContextRunner without(Class<?> version) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayEventsAutoConfiguration.class,
                        KayListenerAutoConfiguration.class, KayBacklogAutoConfiguration.class))
                .withBean(ActorSystemBuilderCustomizer.class, () -> builder -> builder.actorType(version))
                .withPropertyValues("kay.packages=com.example.none", "kay.commits.enabled=true", "kay.workers=2",
                        "kay.ask.timeout=60s", "kay.snapshot.keep=1", "kay.snapshot.directory=" + directory);
    }

    private ApplicationContextRunner with(Class<?> version) {
        return without(version).withBean(Billing.class, () -> billing);
    }

    private static int tick(ApplicationContext context, String meter, int times) {
        return context.getBean(ActorSystem.class).ask(new First.Open(meter), new First.Tick(times, MARKER)).join();
    }

    private static Backlog backlog(ApplicationContext context) {
        return context.getBean(Lanes.class).backlogs().getFirst();
    }

    private static void retry(ApplicationContext context) {
        backlog(context).failures()
                .forEach(failure -> context.getBean(Lanes.class).repair("billing", failure.id(), Repair.RETRY));
    }

    private void leaveABacklog() {
        with(First.class).run(context -> {
            tick(context, "a", EVENTS);
            await().until(() -> backlog(context).waiting() == EVENTS);
        });
    }

    private static Throwable dryRun(ApplicationContextRunner runner) {
        Throwable[] end = new Throwable[1];
        runner.withPropertyValues("kay.snapshot.dry-run=true")
                .run(context -> end[0] = NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()));
        return end[0];
    }

    @Test
    @Slow
    void aboveTheLimitOnlyWhatPublishesIsRefusedUnlessTheListenerNeedsIt(CapturedOutput log) {
        with(First.class).withPropertyValues("kay.events.limit=10").run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            KeyAddress<First> meter = new KeyAddress<>(First.class, "a");
            tick(context, "a", 11);

            Throwable refused =
                    await().until(() -> catchThrowable(() -> tick(context, "a", 1)), thrown -> thrown != null);
            assertThat(NestedExceptionUtils.getMostSpecificCause(refused)).isInstanceOf(InboxFullException.class)
                    .hasMessageContainingAll("Tick was not done", "\"billing\"", "kay.events.limit");
            assertThat(context.getBean(Lanes.class).whyRefusing(backlog(context))).isPresent();
            int count = tick(context, "a", 0);
            system.send(meter, new First.Tick(1, "")); // it is acknowledged, so it is handled, and blocks its class
            assertThat(system.ask(meter, new First.Read()).join()).isEqualTo(count + 1);
            assertThatThrownBy(() -> system.send(meter, new First.Tick(1, ""))).isInstanceOf(InboxFullException.class);

            billing.action = event -> {
                if (event.number() == 1) {
                    CompletableFuture.runAsync(() -> tick(context, "a", 1)).join();
                }
            };
            retry(context);
            await().until(() -> billing.taken.size() == count + 2);
            await().until(() -> log.getAll().contains("takes events again")); // although nobody has called
            system.send(meter, new First.Tick(1, ""));
        });
    }

    @Test
    @Slow
    void eventsThatAreSetAsideCanBeSkippedAndBeyondTheLimitOnlyTheirInstanceIsRefused() {
        billing.action = event -> {
            if (event.number() == 2) {
                throw new IllegalStateException("Bad");
            }
        };
        with(First.class).withPropertyValues("kay.events.limit=100").run(context -> {
            tick(context, "bad", 3);
            IntStream.range(0, 20).forEach(other -> tick(context, "good" + other, 1));
            await().until(() -> billing.taken.size() == 21);

            await().until(() -> catchThrowable(() -> tick(context, "bad", 10)) != null);
            await().ignoreExceptions().until(() -> tick(context, "another", 1) == 1);

            assertThat(context.getBean(Lanes.class)
                    .repair("billing", backlog(context).failures().getFirst().id(), Repair.SKIP)).isTrue();
            await().until(() -> backlog(context).waiting() == 0);
            assertThat(billing.taken.stream().map(Event::number).filter(number -> number > 1))
                    .containsExactlyElementsOf(IntStream.rangeClosed(3, tick(context, "bad", 0)).boxed().toList());
        });
    }

    @Test
    @Slow
    void waitingEventsFollowFormerly() {
        leaveABacklog();
        assertThat(dryRun(with(Careful.class)).getClass().getSimpleName()).isEqualTo("DryRunException");
        billing.mend();

        with(Careful.class).run(context -> {
            retry(context);
            await().until(() -> billing.taken.size() == EVENTS);
        });

        assertThat(billing.taken).containsExactlyElementsOf(
                IntStream.rangeClosed(1, EVENTS)
                        .mapToObj(number -> new Careful.Counted(number, MARKER, "kWh"))
                        .toList());
    }

    @Test
    void aDryRunRefusesEventsWhoseClassIsGoneAndAStartKeepsThem() {
        leaveABacklog();

        assertThat(dryRun(with(Forgetful.class))).isInstanceOf(SetupException.class)
                .hasMessageContainingAll(EVENTS + " of " + First.Ticked.class.getName(), "@Formerly");

        billing.mend();
        with(Forgetful.class).run(context -> {
            retry(context);
            await().until(() -> backlog(context).failures()
                    .stream()
                    .anyMatch(failure -> failure.reason().contains("has no class")));
            // No lane counts the events that are on their way to a side lane.
            await().untilAsserted(() -> assertThat(backlog(context).waiting()).isEqualTo(EVENTS));
        });
        assertThat(billing.taken).isEmpty();
    }

    @Test
    void aDryRunRefusesEventsWhoseListenerIsGone() {
        leaveABacklog();

        assertThat(dryRun(without(First.class))).isInstanceOf(SetupException.class)
                .hasMessageContaining("billing=" + EVENTS);
    }

    @Test
    @Slow
    void aDeliveredEventLeavesTheFiles() throws IOException {
        leaveABacklog();
        assertThat(filesWithMarker()).isNotEmpty();
        billing.mend();

        with(First.class).run(context -> {
            retry(context);
            await().until(() -> backlog(context).waiting() == 0);
            for (int snapshot = 0; snapshot < 2; snapshot++) {
                context.getBean(ActorSystem.class).snapshot().join();
            }
        });

        assertThat(billing.taken).hasSize(EVENTS);
        assertThat(filesWithMarker()).isEmpty();
    }

    private List<Path> filesWithMarker() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).filter(BacklogTests::hasMarker).toList();
        }
    }

    private static boolean hasMarker(Path file) {
        try {
            return Files.readString(file, ISO_8859_1).contains(MARKER);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
