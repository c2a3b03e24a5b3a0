package io.kay.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.commit.Commits;

class LifeCycleTest {

    private final LifeCycle lifeCycle = new LifeCycle("city", new Commits());

    @Test
    void memoryIsReleasedOnlyWhenNobodyWritesToIt() throws InterruptedException {
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch written = new CountDownLatch(1);
        CompletableFuture<Boolean> writer = CompletableFuture.supplyAsync(() -> lifeCycle.whileRunning(() -> {
            writing.countDown();
            try {
                return written.await(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                throw new IllegalArgumentException(e);
            }
        }), task -> new Thread(task).start());
        assertThat(writing.await(1, TimeUnit.MINUTES)).isTrue();
        lifeCycle.end();

        assertThat(lifeCycle.awaitMakers(0)).isFalse();
        written.countDown();
        assertThat(lifeCycle.awaitMakers(TimeUnit.MINUTES.toNanos(1))).isTrue();
        assertThat(writer.join()).isTrue();
    }

    @Test
    void nobodyWritesAfterTheEnd() {
        lifeCycle.end();

        assertThatThrownBy(() -> lifeCycle.whileRunning(() -> {
            throw new AssertionError("too late");
        })).isInstanceOf(ActorSystemStoppedException.class);
        assertThat(lifeCycle.awaitMakers(0)).isTrue();
    }
}
