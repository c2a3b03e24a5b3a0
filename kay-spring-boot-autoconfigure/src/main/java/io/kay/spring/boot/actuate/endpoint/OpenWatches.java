package io.kay.spring.boot.actuate.endpoint;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.inspect.InstanceWatch;
import io.kay.inspect.WatchedMessage;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Events;

/** The watches of this machine that streams read, here or elsewhere. One whose reader has vanished ends. Any thread. */
final class OpenWatches {

    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final int LEASE_SECONDS = 30;
    private static final int BATCH_BYTES = 256 << 10;
    /** So that a busy instance costs a few polls a second. */
    private static final int GATHER_MILLIS = 50;

    /** Each poll sets {@code polled}, and the lease clears it; volatile, and it guards no other data. */
    private record Open(String type, InstanceWatch watch, Semaphore signals, AtomicBoolean polled) {}

    private final Map<UUID, Open> open = new ConcurrentHashMap<>();

    Packet<Events> begin(KayEndpoint domain, DataRequest.Watch request, boolean show) {
        InstanceOperations instances = domain.instanceOperations();
        Semaphore signals = new Semaphore(0);
        InstanceWatch watch = instances.waiting()
                .await(instances.inspector()
                        .watch(instances.id(request.type(), request.id()), LONGEST, Long.MAX_VALUE, signals::release));
        open.put(request.watch(), new Open(request.type(), watch, signals, new AtomicBoolean(true)));
        renew(request.watch());
        try {
            return new Packet<>(new Events(false),
                    Json.event("instance", domain.instance(request.type(), request.id(), show)));
        } catch (RuntimeException e) {
            end(request.watch());
            throw e;
        }
    }

    private void renew(UUID name) {
        Open known = open.get(name);
        if (known != null && known.polled.getAndSet(false)) {
            CompletableFuture.delayedExecutor(LEASE_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> renew(name));
        } else {
            end(name);
        }
    }

    Packet<Events> poll(UUID name, StateSanitizer sanitizer, boolean show) {
        Open known = open.get(name);
        if (known == null) {
            return stopped();
        }
        known.polled.set(true);
        awaitSignal(known.signals);
        var end = known.watch.end(); // first, so that no message comes after it
        ByteArrayOutputStream events = new ByteArrayOutputStream();
        for (WatchedMessage next = known.watch.next(); next != null; next = known.watch.next()) {
            events.writeBytes(Json.event("message", sanitizer.describe(known.type, next, show)));
            if (events.size() >= BATCH_BYTES) {
                known.signals.release();
                return new Packet<>(new Events(false), events.toByteArray());
            }
        }
        if (end != null) {
            events.writeBytes(Json.event("end", Map.of("end", end.name())));
            end(name);
        }
        return new Packet<>(new Events(end != null), events.toByteArray());
    }

    /** For a watch whose domain has moved or stopped. */
    static Packet<Events> stopped() {
        return new Packet<>(new Events(true), Json.event("end", Map.of("end", "STOPPED")));
    }

    private static void awaitSignal(Semaphore signals) {
        try {
            if (signals.tryAcquire(1, TimeUnit.SECONDS)) {
                Thread.sleep(GATHER_MILLIS);
                signals.drainPermits();
            }
        } catch (InterruptedException _) {
            throw Waiting.interrupted();
        }
    }

    void end(UUID name) {
        Open known = open.remove(name);
        if (known != null) {
            known.watch.close();
        }
    }
}
