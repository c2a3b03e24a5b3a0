package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.failure.FailurePolicy;
import io.kay.link.DomainIdentity;

/** A domain with one till, and a second domain from which it can be called. */
final class Tills implements AutoCloseable {

    /** In each key, field and message. */
    static final String MARKER = "m4rker";
    static final String NAME = MARKER + "\nfirst";
    static final String OTHER = MARKER + "\nsecond";
    static final Till.Pay PAY = new Till.Pay(MARKER);

    final Engine home;
    final Engine far;
    final Wire wire;
    final Id<Till> till;
    final KeyAddress<Till> key = new KeyAddress<>(Till.class, NAME);

    Tills(PanicScope scope) {
        home = builder(scope).domain(new DomainIdentity(1, 1, 1, Map.of())).start();
        far = builder(scope).domain(new DomainIdentity(2, 1, 2, Map.of())).start();
        wire = new Wire(home, far);
        share(List.of(List.of(1)));
        till = get(home.findOrSpawn(new Till.Open(NAME)));
    }

    static ActorSystemBuilder builder(PanicScope scope) {
        return new ActorSystemBuilder().actorType(Till.class)
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Till.Cashier.class)
                .workers(2)
                .partitions(1)
                .inboxLimit(1 << 16)
                .inboxWait(Duration.ZERO)
                .askTimeout(Duration.ofMinutes(1))
                .panicScope(scope);
    }

    void share(List<List<Integer>> domains) {
        home.endpoint().shareKeys(domains);
        far.endpoint().shareKeys(domains);
    }

    static <T> T get(CompletableFuture<T> result) {
        assertThat(result).succeedsWithin(Duration.ofSeconds(20));
        return result.join();
    }

    static Throwable failure(CompletableFuture<?> result) {
        Throwable thrown = catchThrowable(() -> result.get(20, TimeUnit.SECONDS));
        assertThat(thrown).isInstanceOf(ExecutionException.class);
        return thrown.getCause();
    }

    static long payments(ActorSystem system) {
        return get(system.collect(system.here(Till.class), new Till.Payments(), Collectors.summingLong(n -> n)));
    }

    /** Makes calls that queue up behind a handler of the till. Then that returns or throws. */
    <T> T behindHandler(boolean throwing, Supplier<T> calls) {
        home.send(till, new Till.Stall(throwing));
        await().pollInterval(Duration.ofMillis(1)).until(Till.GO::hasQueuedThreads);
        try {
            T result = calls.get();
            wire.awaitCarried();
            return result;
        } finally {
            Till.GO.release();
        }
    }

    /** Has the till panic, and returns once the calls behind it have failed. */
    void panic() {
        failure(behindHandler(true, () -> home.ask(till, new Till.Payments())));
    }

    @Override
    public void close() {
        home.close();
        far.close();
        wire.close();
    }
}
