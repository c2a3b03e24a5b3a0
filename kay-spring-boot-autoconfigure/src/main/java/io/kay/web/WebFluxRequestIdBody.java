package io.kay.web;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ReactiveHttpInputMessage;
import org.springframework.http.codec.AbstractJacksonDecoder;
import org.springframework.http.codec.DecoderHttpMessageReader;
import org.springframework.http.codec.HttpMessageReader;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.server.UnsupportedMediaTypeStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

import io.kay.api.Internal;

/**
 * Gives a message in a request body the {@code Idempotency-Key} as its request id, in WebFlux. It stands before the
 * reader of JSON, and passes the body on to that.
 */
@Internal
public final class WebFluxRequestIdBody implements HttpMessageReader<Object> {

    /** That of Spring's decoders, for a reader that does not tell its own. */
    private static final int DEFAULT_LIMIT = 256 * 1024;

    private final RequestIdJson json;
    private final Supplier<List<HttpMessageReader<?>>> readers;

    /**
     * Creates a reader.
     *
     * @param mapper supplies the mapper that reads bodies, on first use
     * @param readers supplies all readers of the server, on first use
     */
    public WebFluxRequestIdBody(Supplier<JsonMapper> mapper, Supplier<List<HttpMessageReader<?>>> readers) {
        this.json = new RequestIdJson(mapper);
        this.readers = SingletonSupplier.of(readers);
    }

    @Override
    public List<MediaType> getReadableMediaTypes() {
        return List.of();
    }

    @Override
    public boolean canRead(ResolvableType type, @Nullable MediaType content) {
        return RequestIdJson.appliesTo(type.toClass(), content);
    }

    /** One key cannot stand for many messages: each brings its own id. */
    @Override
    public Flux<Object> read(ResolvableType type, ReactiveHttpInputMessage message, Map<String, Object> hints) {
        return next(type, message).read(type, message, hints).cast(Object.class);
    }

    @Override
    public Flux<Object> read(ResolvableType declared, ResolvableType type, ServerHttpRequest request,
            ServerHttpResponse response, Map<String, Object> hints) {
        return next(type, request).read(declared, type, request, response, hints).cast(Object.class);
    }

    @Override
    public Mono<Object> readMono(ResolvableType type, ReactiveHttpInputMessage message, Map<String, Object> hints) {
        return next(type, message).readMono(type, message, hints).cast(Object.class);
    }

    @Override
    public Mono<Object> readMono(ResolvableType declared, ResolvableType type, ServerHttpRequest request,
            ServerHttpResponse response, Map<String, Object> hints) {
        HttpMessageReader<?> next = next(type, request);
        ServerHttpRequest completed = new ServerHttpRequestDecorator(request) {

            @Override
            public Flux<DataBuffer> getBody() {
                return DataBufferUtils.join(request.getBody(), limit(next))
                        .map(body -> json.complete(type.toClass(), request.getHeaders(), consume(body)))
                        .<DataBuffer>map(DefaultDataBufferFactory.sharedInstance::wrap)
                        .flux();
            }
        };
        return next.readMono(declared, type, completed, response, hints).cast(Object.class);
    }

    private HttpMessageReader<?> next(ResolvableType type, ReactiveHttpInputMessage message) {
        MediaType content = message.getHeaders().getContentType();
        return readers.get()
                .stream()
                .filter(reader -> !(reader instanceof WebFluxRequestIdBody) && reader.canRead(type, content))
                .findFirst()
                .orElseThrow(() -> new UnsupportedMediaTypeStatusException(content, List.of(), type));
    }

    private static int limit(HttpMessageReader<?> reader) {
        return reader instanceof DecoderHttpMessageReader<?> decoding
                && decoding.getDecoder() instanceof AbstractJacksonDecoder<?> jackson ? jackson.getMaxInMemorySize()
                        : DEFAULT_LIMIT;
    }

    private static byte[] consume(DataBuffer buffer) {
        try {
            byte[] bytes = new byte[buffer.readableByteCount()];
            buffer.read(bytes);
            return bytes;
        } finally {
            DataBufferUtils.release(buffer);
        }
    }
}
