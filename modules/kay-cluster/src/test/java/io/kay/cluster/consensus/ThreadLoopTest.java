package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

class ThreadLoopTest {

    @Test
    void closingWaitsForTheRunningTask() {
        Thread closer = Thread.currentThread();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        AtomicBoolean closed = new AtomicBoolean();
        CompletableFuture<Boolean> closedDuringTask = new CompletableFuture<>();
        ThreadLoop loop = new ThreadLoop("raft");
        loop.schedule(() -> {
            begun.complete(true);
            while (!closed.get() && closer.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }
            closedDuringTask.complete(closed.get());
        }, 0);
        begun.join();

        loop.close();
        closed.set(true);

        assertThat(closedDuringTask.join()).isFalse();
    }
}
