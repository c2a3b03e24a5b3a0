package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.inspect.Inspector;
import io.kay.inspect.InstancePage;
import io.kay.inspect.InstanceWatch;
import io.kay.inspect.RowReader;
import io.kay.inspect.WatchedMessage;
import io.kay.internal.storage.parking.Parked;
import io.kay.web.KeyAddressConverter;

/** Reads and watches instances for {@link KayEndpoint}. */
record InstanceOperations(ActorSystem system, Inspector inspector, KeyAddressConverter keys, StateSanitizer sanitizer,
        Waiting waiting) {

    static final int DEFAULT_SECONDS = 5;
    private static final int DEFAULT_EVENTS = 100;

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    InstancesDescriptor page(String type, @Nullable String cursor, @Nullable Integer limit,
            boolean showUnsanitized) {
        InstancePage page = waiting.await(inspector.instances(type, cursor,
                NumberParameter.LIMIT.orDefault(limit, KayEndpoint.DEFAULT_LIMIT)));
        return new InstancesDescriptor(type,
                page.instances().stream().map(each -> sanitizer.describe(type, each, showUnsanitized)).toList(),
                page.next());
    }

    InstanceDescriptor one(String type, String text, boolean showUnsanitized) {
        return one(type, id(type, text), showUnsanitized);
    }

    private InstanceDescriptor one(String type, Id<?> id, boolean showUnsanitized) {
        return find(type, id, showUnsanitized).orElseThrow(KayEndpointException::dead);
    }

    private Optional<InstanceDescriptor> find(String type, Id<?> id, boolean showUnsanitized) {
        return waiting.await(inspector.instance(id))
                .map(instance -> sanitizer.describe(type, instance, showUnsanitized));
    }

    InstanceDescriptor inSlot(String type, String slot, boolean showUnsanitized) {
        if (!slot.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("slot must be the third number of an id");
        }
        return waiting.await(new RowReader(inspector, type).inSlot(Integer.parseInt(slot)))
                .map(instance -> sanitizer.describe(type, instance, showUnsanitized))
                .orElseThrow(KayEndpointException::dead);
    }

    Id<?> idWithKey(String type, String text) {
        return waiting.await(system.find(key(type, text))).orElseThrow(InstanceOperations::unknownKey);
    }

    KeyAddress<?> key(String type, String text) {
        return keys.parse(handles(type).findFirst().orElseThrow(InstanceOperations::unknownKey).type(), text);
    }

    static KayEndpointException unknownKey() {
        return KayEndpointException.notFound("No instance has this key");
    }

    InstanceDescriptor withKey(String type, String text, boolean showUnsanitized) {
        Id<?> id = idWithKey(type, text);
        return find(type, id, showUnsanitized)
                .orElseThrow(() -> KayEndpointException.notFound("The instance with this key is "
                        + id + ". It lives in domain " + Id.domain(id.bits()) + ", so ask the machine that runs that"));
    }

    WatchDescriptor watch(String type, String text, @Nullable Integer seconds, @Nullable Integer events,
            boolean showUnsanitized) {
        Duration time = Duration.ofSeconds(NumberParameter.SECONDS.orDefault(seconds, DEFAULT_SECONDS));
        int enough = NumberParameter.EVENTS.orDefault(events, DEFAULT_EVENTS);
        Id<?> id = id(type, text);
        Semaphore signals = new Semaphore(0);
        try (InstanceWatch watch = waiting.await(inspector.watch(id, time, enough, signals::release))) {
            awaitEnd(watch, signals, time);
            return describe(type, id, watch, showUnsanitized);
        }
    }

    /** A watch ends by itself when its time is over. Waits a little longer than that, to learn why it ended. */
    private static void awaitEnd(InstanceWatch watch, Semaphore signals, Duration time) {
        try {
            boolean signalled = true;
            while (watch.end() == null && signalled) {
                signalled = signals.tryAcquire(time.plus(PATIENCE).toNanos(), TimeUnit.NANOSECONDS);
                signals.drainPermits();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // answer with the messages seen so far
        }
    }

    private WatchDescriptor describe(String type, Id<?> id, InstanceWatch watch, boolean showUnsanitized) {
        watch.close();
        List<WatchDescriptor.Message> messages = new ArrayList<>();
        for (WatchedMessage next = watch.next(); next != null; next = watch.next()) {
            messages.add(sanitizer.describe(type, next, showUnsanitized));
        }
        return new WatchDescriptor(type, id.toString(), String.valueOf(watch.end()), messages);
    }

    Id<?> id(String type, String text) {
        Id<?> id = Id.parse(text);
        if (id.isNone() || id.isAll() || !belongsTo(type, id)) {
            throw KayEndpointException.dead();
        }
        return id;
    }

    private boolean belongsTo(String type, Id<?> id) {
        return handles(type).anyMatch(handle -> isOneOf(handle, id));
    }

    Stream<Actors<?>> handles(String type) {
        return handles().filter(handle -> handle.name().equals(type));
    }

    /** Those of all types, and that of parked messages, which the system does not list. */
    Stream<Actors<?>> handles() {
        return Stream.concat(system.types().stream(),
                inspector.type(Parked.NAME).stream().map(_ -> system.actors(Parked.class)));
    }

    private boolean isOneOf(Actors<?> handle, Id<?> id) {
        return Id.type(handle.all().bits()) == Id.type(id.bits()) && Id.domain(id.bits()) == system.domain();
    }

    /** The address in the parameter {@code key}, or the id in {@code id}. The instance need not exist. */
    Optional<Object> namedBy(String type, Parameters parameters) {
        String key = parameters.verbatim("key");
        String id = parameters.text("id");
        if (key != null && id != null) {
            throw new IllegalArgumentException("Both key and id are given; leave one of them out");
        }
        return Optional.ofNullable(
                key != null ? key(type, key) : id == null ? null : handles(type).findFirst().orElseThrow().parse(id));
    }
}
