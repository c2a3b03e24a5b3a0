package io.kay.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What waits for a task that never runs is ended by the timeout of all tests. */
class SharedThreadsTest {

    private final String name = "pool-" + UUID.randomUUID();
    private final SharedThreads threads = new SharedThreads();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void close() {
        released.complete(true);
        threads.close();
        await().until(() -> own().isEmpty());
    }

    private void start(int parallelism) {
        threads.start(name, Thread::new, parallelism);
    }

    private List<Thread> own() {
        return Thread.getAllStackTraces().keySet().stream().filter(one -> one.getName().startsWith(name)).toList();
    }

    /** Returns the thread that has run it. */
    private Thread runTask() {
        CompletableFuture<Thread> ran = new CompletableFuture<>();
        threads.task(() -> ran.complete(Thread.currentThread())).submit();
        return ran.join();
    }

    private SharedThreads.Task block() {
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        SharedThreads.Task task = threads.task(() -> {
            entered.complete(true);
            released.join();
        });
        task.submit();
        entered.join();
        return task;
    }

    @Test
    void tasksWaitForTheStartAndRunOnceForAllSubmissionsBefore() {
        AtomicInteger runs = new AtomicInteger();
        SharedThreads.Task task = threads.task(runs::incrementAndGet);
        task.submit();
        task.submit();
        assertThat(runs).hasValue(0);

        start(1);

        var _ = runTask();
        assertThat(task.awaitRest(Long.MAX_VALUE)).isTrue();
        assertThat(runs).hasValue(1);
    }

    @Test
    void noSubmissionIsLostAndNoTaskRunsTwiceAtOnce() {
        start(3);
        AtomicInteger overlaps = new AtomicInteger();
        Semaphore idleRuns = new Semaphore(0);
        SharedThreads.IdleTask idle = threads.idleTask(idleRuns::release);
        List<CompletableFuture<Void>> callers =
                IntStream.range(0, 4).mapToObj(caller -> CompletableFuture.runAsync(() -> {
                    AtomicInteger asked = new AtomicInteger();
                    AtomicInteger seen = new AtomicInteger();
                    AtomicBoolean running = new AtomicBoolean();
                    Semaphore ran = new Semaphore(0);
                    SharedThreads.Task task = threads.task(() -> {
                        overlaps.addAndGet(running.getAndSet(true) ? 1 : 0);
                        seen.set(asked.get());
                        ran.release();
                        running.set(false);
                    });
                    for (int i = 0; i < 3_000; i++) {
                        for (int burst = 0; burst <= i % 3; burst++) {
                            asked.incrementAndGet();
                            task.submit();
                        }
                        while (seen.get() < asked.get()) {
                            ran.acquireUninterruptibly();
                        }
                        if (caller == 0 && i % 10 == 0) {
                            idle.submitIn(i);
                            idleRuns.acquireUninterruptibly();
                        }
                    }
                }, Thread.ofPlatform()::start)).toList();

        callers.forEach(CompletableFuture::join);

        assertThat(overlaps).hasValue(0);
    }

    @Test
    void tasksThatBlockOrComputeHoldUpNoOther() {
        start(1);
        CountDownLatch computing = new CountDownLatch(1);
        threads.task(() -> {
            computing.countDown();
            while (!released.isDone()) {
                Thread.onSpinWait();
            }
        }).submit();
        List<SharedThreads.Task> blocked = List.of(block(), block(), block());
        CompletableFuture<Boolean> idle = new CompletableFuture<>();

        var _ = runTask();
        threads.idleTask(() -> idle.complete(true)).submitIn(Duration.ofMillis(5).toNanos());

        assertThat(idle.join()).isTrue();
        assertThat(computing.getCount()).isZero();
        assertThat(blocked).noneMatch(task -> task.awaitRest(0));
    }

    @Test
    void theIdleTaskRunsAlthoughOthersNeverEnd() {
        start(1);
        AtomicReference<SharedThreads.Task> endless = new AtomicReference<>();
        endless.set(threads.task(() -> {
            if (!released.isDone()) {
                endless.get().submit();
            }
        }));
        endless.get().submit();

        threads.idleTask(() -> released.complete(true)).submit();

        assertThat(released.join()).isTrue();
    }

    @Test
    void anEarlierTimeOfTheIdleTaskReplacesALaterOneButNotTheReverse() {
        start(1);
        Semaphore runs = new Semaphore(0);
        SharedThreads.IdleTask idle = threads.idleTask(runs::release);

        idle.submitIn(Duration.ofDays(1).toNanos());
        var _ = runTask();
        assertThat(runs.availablePermits()).isZero();
        idle.submitIn(Duration.ofMillis(5).toNanos());
        idle.submitIn(Duration.ofDays(1).toNanos());

        await().until(runs::tryAcquire);
    }

    @Test
    void withoutTasksAllThreadsSleepWithoutAnAlarm() {
        start(2);
        var _ = block();
        var _ = runTask();

        await().untilAsserted(() -> assertThat(own()).hasSizeGreaterThan(2)
                .allMatch(thread -> thread.getState() == Thread.State.WAITING));
    }

    @Test
    void neitherAFailureNorAnInterruptReachesTheNextTask() {
        List<Boolean> interrupted = new CopyOnWriteArrayList<>();
        SharedThreads.Task failing = threads.task(() -> {
            Thread.currentThread().interrupt();
            throw new OutOfMemoryError("planted");
        });
        failing.submit();
        for (int i = 0; i < 20; i++) {
            threads.task(() -> {
                interrupted.add(Thread.currentThread().isInterrupted());
                failing.submit();
            }).submit();
        }

        start(1);

        await().until(() -> interrupted.size() == 20);
        assertThat(interrupted).containsOnly(false);
    }

    @Test
    void anInterruptEndsTheWaitOfItsTaskOnly() throws InterruptedException {
        start(1);
        CountDownLatch entered = new CountDownLatch(2);
        List<Integer> interrupted = new CopyOnWriteArrayList<>();
        List<SharedThreads.Task> tasks = new ArrayList<>();
        for (int number : List.of(0, 1)) {
            tasks.add(threads.task(() -> {
                entered.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException _) {
                    interrupted.add(number);
                }
            }));
        }
        tasks.forEach(SharedThreads.Task::submit);
        entered.await();

        for (SharedThreads.Task task : tasks.reversed()) {
            assertThat(task.awaitRest(0)).isFalse();
            task.interrupt();
            assertThat(task.awaitRest(Long.MAX_VALUE)).isTrue();
        }

        assertThat(interrupted).containsExactly(1, 0);
    }

    @Test
    void aFactoryThatFailsOnceIsAskedAgain() {
        List<Thread> made = new CopyOnWriteArrayList<>();
        AtomicInteger calls = new AtomicInteger();
        threads.start(name, work -> {
            if (calls.incrementAndGet() == 2) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            made.add(new Thread(work));
            return made.getLast();
        }, 1);
        var _ = block();

        assertThat(runTask()).isIn(made).isNotSameAs(made.getFirst());
    }

    @Test
    void aFactoryWithoutAThreadFailsTheStart() {
        assertThatThrownBy(() -> threads.start(name, _ -> null, 1)).hasMessageContaining("threads(...) returned null");
    }

    @Test
    void threadsThatDoNotRunTheirWorkAreFoundDead() {
        threads.start(name, _ -> new Thread(() -> {}), 1);

        await().until(threads::areDead);
    }

    @Test
    void aTaskAfterTheCloseStillRuns() {
        start(2);
        threads.close();
        await().until(() -> own().isEmpty());

        assertThat(runTask().getName()).startsWith(name);
    }
}
