package io.kay.spring.boot.metrics;

import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.kay.api.Internal;
import io.kay.spring.boot.browser.BrowserGateway;
import io.kay.spring.boot.browser.BrowserSessions.BrowserTraffic;

/** Meters of the pages of browsers that take part in an actor system: sums over all pages, also over those that are gone. */
@Internal
public final class KayBrowserMetrics implements MeterBinder {

    private final BrowserGateway gateway;

    /**
     * Creates the meters of a gateway.
     *
     * @param gateway has the pages
     */
    public KayBrowserMetrics(BrowserGateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("kay.browser.connections", gateway, all -> all.list().size())
                .description("Connected pages")
                .register(registry);
        Gauge.builder("kay.browser.queued.bytes", gateway, BrowserGateway::queuedBytes)
                .description("Size of what waits for all pages")
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
        directed("kay.browser.messages", "Messages, questions and answers", BaseUnits.MESSAGES,
                BrowserTraffic::messagesSent, BrowserTraffic::messagesReceived, registry);
        directed("kay.browser.bytes", "Size of the messages", BaseUnits.BYTES, BrowserTraffic::bytesSent,
                BrowserTraffic::bytesReceived, registry);
        counter("kay.browser.replaced", "Waiting @Latest messages that newer ones replaced; many mean slow pages",
                BrowserTraffic::replaced).register(registry);
        counter("kay.browser.panics", "Actors in pages that failed, as the pages say", BrowserTraffic::panics)
                .register(registry);
        gateway.traffic()
                .refused()
                .keySet()
                .forEach(reason -> counter("kay.browser.refused", "Messages of pages that were refused",
                        traffic -> traffic.refused().getOrDefault(reason, 0L)).tag("reason", reason)
                        .register(registry));
        gateway.closed()
                .keySet()
                .forEach(reason -> FunctionCounter
                        .builder("kay.browser.closed", gateway, all -> all.closed().getOrDefault(reason, 0L))
                        .description("Connections that have ended")
                        .tag("reason", reason)
                        .register(registry));
    }

    private void directed(String name, String description, String unit, ToLongFunction<BrowserTraffic> sent,
            ToLongFunction<BrowserTraffic> received, MeterRegistry registry) {
        counter(name, description, sent).baseUnit(unit).tag("direction", "out").register(registry);
        counter(name, description, received).baseUnit(unit).tag("direction", "in").register(registry);
    }

    private FunctionCounter.Builder<BrowserGateway> counter(String name, String description,
            ToLongFunction<BrowserTraffic> value) {
        ToDoubleFunction<BrowserGateway> counted = all -> value.applyAsLong(all.traffic());
        return FunctionCounter.builder(name, gateway, counted).description(description);
    }
}
