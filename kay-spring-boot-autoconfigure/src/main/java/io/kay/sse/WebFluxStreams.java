package io.kay.sse;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.ResolvableType;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ReactiveHttpOutputMessage;
import org.springframework.http.codec.HttpMessageWriter;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.http.codec.ServerSentEventHttpMessageWriter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.api.Internal;

/** Stands before WebFlux's writer of server-sent events, for controllers and functional endpoints. */
@Internal
public final class WebFluxStreams implements HttpMessageWriter<Object> {

    private final SingletonSupplier<List<HttpMessageWriter<?>>> writers;
    private final ObjectProvider<EventStreams> streams;

    /**
     * Creates the writer.
     *
     * @param codecs has Spring's writers by the first request
     * @param streams gives the heartbeat and the stop
     */
    public WebFluxStreams(ServerCodecConfigurer codecs, ObjectProvider<EventStreams> streams) {
        this.writers = SingletonSupplier.of(codecs::getWriters);
        this.streams = streams;
    }

    /**
     * A {@code WebFilter} that turns away a client whose instance has died.
     *
     * @param exchange any request
     * @param chain serves all other clients
     * @return completes with the response
     */
    public static Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        if (!Events.END.equals(exchange.getRequest().getHeaders().getFirst(Events.LAST_ID))) {
            return chain.filter(exchange);
        }
        exchange.getResponse().setStatusCode(HttpStatus.NO_CONTENT);
        exchange.getResponse().getHeaders().setCacheControl(CacheControl.noStore());
        return exchange.getResponse().setComplete();
    }

    @Override
    public List<MediaType> getWritableMediaTypes() {
        return List.of(MediaType.TEXT_EVENT_STREAM);
    }

    /** It comes before the writer of JSON, so it must not offer itself where the client accepts anything. */
    @Override
    public boolean canWrite(ResolvableType element, @Nullable MediaType type) {
        return (ServerSentEvent.class.isAssignableFrom(element.toClass()) || MediaType.TEXT_EVENT_STREAM.includes(type))
                && next(element, type).filter(ServerSentEventHttpMessageWriter.class::isInstance).isPresent();
    }

    /** The writer that Spring would choose. For bytes, it is not that of events. */
    @SuppressWarnings("unchecked")
    private Optional<HttpMessageWriter<Object>> next(ResolvableType element, @Nullable MediaType type) {
        return writers.obtain()
                .stream()
                .filter(writer -> !(writer instanceof WebFluxStreams) && writer.canWrite(element, type))
                .findFirst()
                .map(writer -> (HttpMessageWriter<Object>) writer);
    }

    @Override
    public Mono<Void> write(Publisher<?> input, ResolvableType element, @Nullable MediaType type,
            ReactiveHttpOutputMessage message, Map<String, Object> hints) {
        return next(element, type).orElseThrow().write(body(input, message), element, type, message, hints);
    }

    @Override
    public Mono<Void> write(Publisher<?> input, ResolvableType actual, ResolvableType element,
            @Nullable MediaType type, ServerHttpRequest request, ServerHttpResponse response,
            Map<String, Object> hints) {
        return next(element, type).orElseThrow()
                .write(body(input, response), actual, element, type, request, response, hints);
    }

    private Publisher<?> body(Publisher<?> input, ReactiveHttpOutputMessage message) {
        if (!message.getHeaders().containsHeader(Events.BUFFERING)) {
            message.getHeaders().set(Events.BUFFERING, "no");
        }
        EventStreams bean = streams.getIfUnique();
        return bean == null ? input : bean.body(Flux.from(input));
    }
}
