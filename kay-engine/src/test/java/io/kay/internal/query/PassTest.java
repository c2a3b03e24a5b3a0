package io.kay.internal.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.query.pass.QueryHost;
import io.kay.query.Query;
import io.kay.query.QuerySource;

class PassTest {

    @Test
    void theThreadThatWaitsForAScanFinishesIt() throws InterruptedException {
        try (Engine system = new ActorSystemBuilder().actorType(Article.class).workers(1).start()) {
            Actors<Article> articles = system.actors(Article.class);
            QueryHost host = ((TypeQueries) ((QuerySource.Provider) articles).querySource()).host();
            Semaphore held = new Semaphore(0);
            Semaphore released = new Semaphore(0);
            host.partitions.all().getFirst().mailbox().execute(() -> {
                held.release();
                released.acquireUninterruptibly();
            }, _ -> held.release());
            held.acquire();
            CompletableFuture<Thread> finisher = Query.from(articles).count().thenApply(_ -> Thread.currentThread());

            Thread joiner = Thread.ofPlatform().start(finisher::join);
            try {
                await().atMost(Duration.ofSeconds(20)).until(() -> waitsForAFuture(joiner));
            } finally {
                released.release();
            }
            joiner.join();

            assertThat(finisher).isCompletedWithValue(joiner);
        }
    }

    private static boolean waitsForAFuture(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getEnclosingClass() == CompletableFuture.class;
    }
}
