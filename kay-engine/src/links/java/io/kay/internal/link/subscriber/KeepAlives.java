package io.kay.internal.link.subscriber;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * Keeps the instances whose answers this process watches from expiring. The asks of a watcher cannot do that: its
 * period may be longer than the idle time, and without demand it asks nothing. No handler runs. Any thread.
 */
final class KeepAlives {

    /** The request is the id of an instance, and the response is empty. */
    private static final String SERVICE = "kay.keep-alive.1";

    /** So many signs come in one idle time, so one may be lost. */
    private static final int SIGNS = 3;

    private final Asks asks;
    private final Partitions partitions;
    private final DomainCalls calls;
    private final Timers timers;
    private final Callbacks callbacks;
    private final Registry registry;

    /** By id or key. The lock of this object guards it, and the fields of its values. */
    private final Map<Object, Kept> kept = new HashMap<>();

    private static final class Kept {
        int watchers;
        @Nullable Future<?> nextSign;
    }

    KeepAlives(Ingress ingress, Asks asks, Partitions partitions, DomainCalls calls, Timers timers,
            Callbacks callbacks) {
        this.asks = asks;
        this.partitions = partitions;
        this.calls = calls;
        this.timers = timers;
        this.callbacks = callbacks;
        this.registry = ingress.routing().registry();
        calls.serve(SERVICE, request -> {
            renewHere(ByteBuffer.wrap(request).getLong());
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /** Keeps the instance with an id or a key until the result is run, once. */
    Runnable keep(Object to) {
        RegisteredType<?> type = registry
                .typeAnywhere(to instanceof KeyAddress<?> key ? registry.recipient(key).to() : ((Id<?>) to).bits());
        Duration idle = type == null ? null : type.idleTime().orElse(null);
        if (idle == null) {
            return () -> {};
        }
        join(to, idle.dividedBy(SIGNS));
        return () -> leave(to);
    }

    private synchronized void join(Object to, Duration pause) {
        Kept instance = kept.computeIfAbsent(to, _ -> new Kept());
        if (instance.watchers++ == 0) {
            plan(to, instance, pause);
        }
    }

    private synchronized void leave(Object to) {
        Kept instance = kept.get(to);
        if (instance != null && --instance.watchers == 0) {
            kept.remove(to);
            if (instance.nextSign != null) {
                instance.nextSign.cancel(false);
            }
        }
    }

    private synchronized void plan(Object to, Kept instance, Duration pause) {
        if (instance.watchers > 0) {
            instance.nextSign = timers.cancellable(pause, () -> {
                plan(to, instance, pause);
                callbacks.run(() -> sign(to));
            });
        }
    }

    /** A sign that fails is not repeated, as the next one follows. */
    private void sign(Object to) {
        if (to instanceof KeyAddress<?> key) {
            var _ = UserCode.attempt(() -> {
                var _ = asks.find(registry.recipient(key)).thenAccept(found -> found.ifPresent(this::renew));
            });
        } else {
            renew((Id<?>) to);
        }
    }

    private void renew(Id<?> id) {
        int domain = Id.domain(id.bits());
        if (domain == registry.domain()) {
            renewHere(id.bits());
        } else {
            byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(id.bits()).array();
            var _ = calls.callBriefly(domain, SERVICE, request, RemoteFeed.TIMEOUT);
        }
    }

    private void renewHere(long instance) {
        Partition partition = partitions.of(instance);
        if (partition != null) {
            partition.mailbox().execute(() -> partition.turn().emissions().watched(instance), _ -> {});
        }
    }
}
