package io.kay.spring.boot.actuate.endpoint;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Events;

/** The events of a watch, fetched from the instance's domain. */
final class WatchStream implements StreamedAnswer.Body {

    private final DomainClient domain;
    private final DataRequest.Watch watch;
    private @Nullable Events last;

    WatchStream(DomainClient domain, String type, Id<?> id) {
        this.domain = domain;
        this.watch = new DataRequest.Watch(type, id.toString(), UUID.randomUUID());
    }

    @Override
    public byte @Nullable [] next() {
        if (last != null && last.ended()) {
            return null;
        }
        Packet<Events> events = last == null ? domain.ask(watch, Events.class).get() : poll();
        last = events.header();
        return events.bytes();
    }

    private Packet<Events> poll() {
        try {
            return domain.ask(new DataRequest.Poll(watch.watch()), Events.class).get();
        } catch (KayEndpointException _) {
            return OpenWatches.stopped(); // a new watch tells where the domain is, or why it is missing
        }
    }

    @Override
    public void close() {
        Thread.startVirtualThread(() -> {
            try {
                var _ = domain.ask(new DataRequest.Unwatch(watch.watch()), Events.class).get();
            } catch (KayEndpointException _) {
                // its lease ends it
            }
        });
    }
}
