package com.example.supervised;

import static com.example.supervised.Author.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

import com.example.tasks.Apps;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

import io.kay.ActorSystem;
import io.kay.events.KayTask;
import io.kay.events.runtime.SetupException;
import io.kay.events.supervision.Progress;
import io.kay.events.task.OpenTask;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Supervised tasks on real threads and a directory. A copy of the directory is what a crash at that moment would leave. */
@Slow
@Promise(page = "docs/tasks.md#report-parts-and-cancel",
        value = "A crash keeps the parts that a task has sent, and a cancelled task stays cancelled")
class SupervisionRestartTests {

    static class EarlierAuthor {
        @KayTask(name = "research", attempts = 1000, backoff = "50ms", multiplier = 1)
        void research(Essay.Research task) {
            throw new IllegalStateException("Not in this version");
        }
    }

    static class Stranger {
        @KayTask(name = "research")
        void research(Essay.Research task, Progress<String> progress) {}
    }

    @TempDir Path directory;
    private final Author author = new Author();

    private ApplicationContextRunner bare(String state) {
        return Apps.on(directory.resolve(state), "com.example.supervised").withPropertyValues("backoff=1ms");
    }

    private ApplicationContextRunner app(String state) {
        return bare(state).withBean(Author.class, () -> author);
    }

    private static Essay essay(ApplicationContext context) {
        return context.getBean(ActorSystem.class).actors(Essay.class).of(1);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }

    private static void awaitNoTasks(ApplicationContext context) {
        eventually(() -> assertThat(context.getBean(ActorSystem.class).actors(OpenTask.class).count()).isZero());
    }

    @Test
    void aCancelInterruptsTheRunningCallAndKeepsAWaitingOneFromBeginning() {
        CountDownLatch reported = new CountDownLatch(1);
        author.script = (topic, progress) -> {
            say(progress, topic);
            if (topic.equals("running")) {
                reported.countDown();
                new CountDownLatch(1).await();
            }
        };
        app("state").withPropertyValues("concurrency=1").run(context -> {
            Essay essay = essay(context);
            essay.write("running");
            reported.await();
            essay.write("waiting");
            assertThat(essay.stop("waiting")).isTrue();
            assertThat(essay.stop("running")).isTrue();
            essay.write("next");
            awaitNoTasks(context);

            eventually(() -> assertThat(essay.heard()).containsExactly("running", "next", "finished next"));
            assertThat(author.calls).containsExactly("running", "next");
            assertThat(author.thrown).singleElement().isInstanceOf(InterruptedException.class);
        });
    }

    @Test
    void aCrashKeepsTheSentPartsAndTheCancel() {
        CountDownLatch reported = new CountDownLatch(1);
        Semaphore copied = new Semaphore(0);
        author.script = (_, progress) -> {
            say(progress, "a");
            reported.countDown();
            copied.acquireUninterruptibly();
        };
        app("state").run(context -> {
            essay(context).write("kay");
            reported.await();
            CrashImage.copy(directory.resolve("state"), directory.resolve("halfway"));
            essay(context).stop("kay");
            CrashImage.copy(directory.resolve("state"), directory.resolve("cancelled"));
            copied.release();
        });
        author.script = (_, progress) -> say(progress, "b");

        app("halfway").run(
                context -> eventually(
                        () -> assertThat(essay(context).heard()).containsExactly("a", "b", "finished kay")));
        app("cancelled").run(context -> {
            awaitNoTasks(context);
            assertThat(essay(context).heard()).containsExactly("a");
        });
    }

    @Test
    void anOrdinaryTaskOfAnEarlierVersionGoesOnWithoutItsParts() {
        bare("state").withBean(EarlierAuthor.class).run(context -> essay(context).writeUnsupervised("kay"));
        author.script = (_, progress) -> say(progress, "a");

        app("state").withPropertyValues("attempts=1000")
                .run(context -> eventually(() -> assertThat(essay(context).heard()).containsExactly("finished kay")));
    }

    @Test
    void aSupervisorCancelsOnlyWhatItHasStarted() {
        bare("state").withBean(EarlierAuthor.class).run(context -> {
            essay(context).writeUnsupervised("published");
            essay(context).write("started");
            assertThat(essay(context).open()).containsExactly("started");
            assertThat(essay(context).stop("published")).isFalse();
            assertThat(essay(context).stop("started")).isTrue();
        });

        app("state").withPropertyValues("attempts=1000")
                .run(context -> eventually(
                        () -> assertThat(essay(context).heard()).containsExactly("finished published")));
    }

    @Test
    void aProgressForAnotherTypeRefusesTheStart() {
        bare("state").withBean(Stranger.class)
                .run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                        .isInstanceOf(SetupException.class)
                        .hasMessageContaining("cannot take the parts that Stranger.research reports"));
    }
}
