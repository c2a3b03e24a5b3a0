package com.example.tasks;

import static com.example.tasks.Apps.heard;
import static com.example.tasks.Apps.pay;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

import io.kay.ActorSystem;
import io.kay.RefusedException;
import io.kay.events.KayTask;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.task.OpenTask;
import io.kay.events.task.WaitingRoom;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Tasks on real threads and a directory. A copy of the directory is what a crash at that moment would leave. */
class TaskRestartTests {

    @TempDir Path directory;
    private final Provider provider = new Provider();
    private ClassLoader loader = getClass().getClassLoader();

    private ApplicationContextRunner app(String state, String... properties) {
        return Apps.on(directory.resolve(state), "com.example.tasks", loader)
                .withBean(Provider.class, () -> provider)
                .withPropertyValues("backoff=1ms")
                .withPropertyValues(properties);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }

    private void copy(String from, String to) {
        CrashImage.copy(directory.resolve(from), directory.resolve(to));
    }

    private static Backlog backlog(ApplicationContext context) {
        return Apps.operated(context, Kind.TASK).backlogs().getFirst();
    }

    private static long count(ApplicationContext context, Class<?> type) {
        return Query.from(context.getBean(ActorSystem.class).actors(type)).count().join();
    }

    private static String[] invoices(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
    }

    /** Each call of a task with two attempts ends its process, three times at most. Returns what the order has heard. */
    private List<String> killEachCall() {
        List<String> heard = new ArrayList<>();
        for (int start = 0; start < 3; start++) {
            String state = "state" + start;
            String crashed = "state" + (start + 1);
            provider.reaction = task -> {
                copy(state, crashed);
                return new Order.Charged(task.invoice());
            };
            boolean first = start == 0;
            app(state, "attempts=2").run(context -> {
                if (first) {
                    pay(context, "a");
                }
                eventually(() -> assertThat(heard(context)).isNotEmpty());
                heard.addAll(heard(context));
            });
        }
        return heard;
    }

    private void plant(Change... changes) {
        loader = new FaultyClasses("io.kay.events.task.", List.of(changes));
    }

    @Test
    void aTaskThatKillsItsProcessChargesOnceAndComesToAnEnd() {
        assertThat(killEachCall()).containsExactly("charged a", "charged a",
                "failed a after 2: A stop, a crash or a move has interrupted the attempt");
        assertThat(provider.calls).hasSize(2);
        assertThat(provider.charges).hasSize(1);
    }

    @Test
    @Slow
    void aPlantedNewIdForEachAttemptChargesTwice() {
        plant(new Change("TaskMethod#readAndCall", "id", "Faults#newId"));
        killEachCall();
        assertThat(provider.charges).hasSize(2);
    }

    @Test
    @Slow
    void aPlantedCountAfterTheCallExceedsTheAttempts() {
        plant(new Change("OpenTask#attempt", "attempts", "Faults#uncounted"),
                new Change("OpenTask#ended", "calls", "Faults#countedAfterTheCall"));
        killEachCall();
        assertThat(provider.calls).hasSize(3);
    }

    @Test
    @Slow
    void waitingTasksShareThreadsUseNoAttemptAndDoNotHoldUpAStop() {
        CountDownLatch closing = new CountDownLatch(1);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        provider.reaction = task -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            closing.await();
            running.decrementAndGet();
            return new Order.Charged(task.invoice());
        };
        String[] settings = {"attempts=1", "concurrency=40"};
        app("state", settings).run(context -> {
            pay(context, invoices(2500));
            eventually(() -> assertThat(running).hasValue(40));
            eventually(() -> assertThat(backlog(context).waiting()).isEqualTo(2500));
            eventually(() -> assertThat(count(context, WaitingRoom.class)).isEqualTo(3));
            copy("state", "crashed");
            // A listener to the close would come too late, as kay's own waits for these calls.
            EventsRuntime runtime = context.getBean(EventsRuntime.class);
            Thread.startVirtualThread(() -> {
                eventually(() -> assertThat(runtime.isRunning()).isFalse());
                closing.countDown();
            });
        });
        assertThat(provider.calls).hasSize(40);

        app("state", settings).run(context -> {
            eventually(() -> assertThat(count(context, OpenTask.class) + count(context, WaitingRoom.class)).isZero());
            assertThat(heard(context)).hasSize(2500).doesNotHaveDuplicates().allMatch(one -> one.startsWith("charged"));
        });
        assertThat(provider.calls).hasSize(2500);

        app("crashed", settings).run(context -> {
            eventually(() -> assertThat(heard(context)).hasSize(2500));
            assertThat(heard(context)).doesNotHaveDuplicates().filteredOn(one -> one.startsWith("failed")).hasSize(40);
        });
        assertThat(most).hasValue(40);
        assertThat(provider.charges).hasSize(2500);
    }

    @Test
    @Slow
    void anAttemptThatOutlastsItsTimeoutIsInterruptedAndItsLateResultIgnored() {
        CompletableFuture<Void> second = new CompletableFuture<>();
        CompletableFuture<Void> interrupted = new CompletableFuture<>();
        provider.reaction = task -> {
            if (provider.calls.size() > 1) {
                second.complete(null);
                return new Order.Charged(task.invoice());
            }
            second.join(); // which no interrupt ends
            if (Thread.interrupted()) {
                interrupted.complete(null);
            }
            return new Order.Declined(task.invoice());
        };
        app("state", "timeout=1s", "attempts=100").run(context -> {
            pay(context, "a");
            eventually(() -> assertThat(heard(context)).isNotEmpty());
        });
        assertThat(interrupted).isDone();
        app("state").run(context -> assertThat(heard(context)).containsExactly("charged a"));
    }

    @Test
    void skippedTasksLeaveTheirRoomAndFreeTheirPermits() {
        provider.reaction = task -> {
            if (!task.invoice().equals("later")) {
                new CountDownLatch(1).await();
            }
            return new Order.Charged(task.invoice());
        };
        app("state", "concurrency=1").run(context -> {
            pay(context, invoices(100));
            eventually(() -> assertThat(provider.calls).hasSize(1));
            eventually(() -> assertThat(backlog(context).waiting()).isEqualTo(100));
            assertThat(Apps.operated(context, Kind.TASK).repair("charge", "", Repair.SKIP_ALL)).isTrue();
            pay(context, "later");
            eventually(() -> assertThat(heard(context)).hasSize(101).contains("charged later"));
            assertThat(heard(context)).filteredOn(one -> one.contains("after 0: An operator")).hasSize(99);
        });
    }

    static class Gate {
        final CountDownLatch open = new CountDownLatch(1);
        final AtomicInteger calls = new AtomicInteger();

        @KayTask(name = "charge", attempts = 1, concurrency = 200)
        void charge(Order.Charge task) throws InterruptedException {
            calls.incrementAndGet();
            open.await();
        }
    }

    @Test
    @Slow
    void aHundredThousandWaitingTasksNeedAHundredThreads() {
        Apps.on(directory, "com.example.tasks").withBean(Gate.class).run(context -> {
            Gate gate = context.getBean(Gate.class);
            for (int i = 0; i < 100; i++) {
                pay(context, invoices(1000));
            }
            eventually(() -> assertThat(backlog(context).waiting()).isEqualTo(100_000));
            eventually(() -> assertThat(count(context, WaitingRoom.class)).isBetween(100L, 110L));
            assertThat(gate.calls).hasValue(200);
            gate.open.countDown();
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(5))
                    .until(() -> count(context, OpenTask.class) == 0);
            assertThat(gate.calls).hasValue(100_000);
            assertThat(heard(context)).isEmpty();
        });
    }

    static class Renamed {
        @KayTask(name = "renamed")
        void charge(Order.Charge task) {}
    }

    @Test
    @Slow
    void aTaskWithoutItsMethodWaitsAndUsesNoAttempt() {
        provider.reaction = _ -> {
            throw new IOException("Down");
        };
        app("state", "attempts=2", "backoff=1h", "max-backoff=1h").run(context -> {
            pay(context, "a");
            eventually(() -> assertThat(backlog(context).failing()).isOne());
        });
        String id = provider.charges.keySet().iterator().next().toString();
        app("state", "kay.snapshot.dry-run=true")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("DryRunException"));
        ApplicationContextRunner renamed =
                Apps.on(directory.resolve("state"), "com.example.tasks").withBean(Renamed.class);
        renamed.withPropertyValues("kay.snapshot.dry-run=true")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("does not have: {charge=1}"));
        renamed.run(context -> {
            Apps.operated(context, Kind.TASK).repair("charge", id, Repair.RETRY);
            eventually(() -> assertThat(backlog(context).failures()).singleElement().satisfies(failure -> {
                assertThat(failure.stuck()).isTrue();
                assertThat(failure.attempts()).isOne();
                assertThat(failure.reason()).contains("no @KayTask");
            }));
        });
        provider.reaction = task -> new Order.Charged(task.invoice());
        app("state", "attempts=2").run(context -> {
            Apps.operated(context, Kind.TASK).repair("charge", id, Repair.RETRY);
            eventually(() -> assertThat(heard(context)).isEqualTo(List.of("charged a")));
        });
    }

    @Test
    @Slow
    void aStopLetsATaskAskKayAndDoesNotCountAnAttemptThatItCutsShort() {
        for (int stops = 1; stops <= 3; stops++) {
            int calls = stops;
            provider.reaction = _ -> new CompletableFuture<Order.Result>().get();
            app("state", "attempts=2", "kay.shutdown.drain-timeout=2s").run(context -> {
                if (calls == 1) {
                    pay(context, "a");
                }
                eventually(() -> assertThat(provider.calls).hasSize(calls));
            });
        }
        CompletableFuture<ApplicationContext> started = new CompletableFuture<>();
        provider.reaction = task -> {
            EventsRuntime runtime = started.get().getBean(EventsRuntime.class);
            await().pollDelay(Duration.ofMillis(500)).until(() -> !runtime.isRunning());
            return new Order.Charged(task.invoice() + heard(started.get()));
        };
        app("state", "attempts=1").run(context -> {
            started.complete(context);
            eventually(() -> assertThat(provider.calls).hasSize(4));
        });
        app("state").run(context -> eventually(() -> assertThat(heard(context)).containsExactly("charged a[]")));
    }

    @Test
    void noJobBeginsBeforeTheApplicationHasStartedAndARefusalIsNotRepeated() {
        provider.reaction = _ -> {
            throw new CompletionException(new RefusedException("No such card"));
        };
        List<Boolean> running = new ArrayList<>();
        app("state")
                .withInitializer(context -> context.getBeanFactory().registerSingleton("client", new SmartLifecycle() {
                    @Override
                    public void start() {
                        running.add(context.getBean(EventsRuntime.class).isRunning());
                        pay(context, "a");
                    }

                    @Override
                    public void stop() {}

                    @Override
                    public boolean isRunning() {
                        return false;
                    }
                }))
                .run(context -> eventually(
                        () -> assertThat(heard(context)).singleElement().asString().startsWith("failed a after 1")));
        assertThat(running).containsExactly(false);
    }
}
