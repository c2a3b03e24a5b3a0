package io.kay.spring.boot.actuate.endpoint;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.reactive.handler.AbstractHandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.upload.Importer;

/** Serves {@link KayDataRoutes} on WebFlux. A virtual thread reads as much as the server demands. */
@Internal
public final class WebFluxDataMapping extends AbstractHandlerMapping {

    /** A server demands some dozens of buffers ahead, whatever their size. */
    private static final int BUFFER_BYTES = 32 << 10;
    /** The most buffers of an upload that wait in memory. */
    private static final int UPLOAD_BUFFERS = 16;
    /** Netty would wait for ever for a silent client, whose import keeps others out. Tomcat waits as long as this. */
    private static final Duration UPLOAD_PAUSE = Duration.ofSeconds(60);
    private static final Scheduler THREADS = Schedulers.fromExecutor(Thread::startVirtualThread, true);
    private static final boolean SECURED = ClassUtils.isPresent(
            "org.springframework.security.core.context.ReactiveSecurityContextHolder",
            WebFluxDataMapping.class.getClassLoader());

    private final DataMapping mapping;

    /**
     * Creates the mapping.
     *
     * @param routes answers
     * @param importers what takes files; empty without kay-import
     * @param path that of the endpoint, null if it has none
     * @param cors that of all endpoints, null if they have none
     */
    public WebFluxDataMapping(KayDataRoutes routes, List<Importer> importers, @Nullable String path,
            @Nullable CorsConfiguration cors) {
        mapping = new DataMapping(routes, importers, path);
        setOrder(DataMapping.ORDER);
        if (cors != null) {
            setCorsConfigurationSource(_ -> cors);
        }
    }

    @Override
    protected Mono<WebHandler> getHandlerInternal(ServerWebExchange exchange) {
        ServerHttpRequest request = exchange.getRequest();
        DataMapping.Handler handler = mapping.handler(request.getMethod().name(),
                request.getPath().pathWithinApplication(), request.getHeaders()::getFirst);
        return handler == null ? Mono.empty() : Mono.just(same -> serve(handler, same));
    }

    private Mono<Void> serve(DataMapping.Handler handler, ServerWebExchange exchange) {
        ServerRequestObservationContext.findCurrent(exchange.getAttributes())
                .ifPresent(context -> context.setPathPattern(mapping.pattern().getPatternString()));
        Parameters parameters = new Parameters(exchange.getRequest().getQueryParams());
        Upload.Source body = () -> DataBufferUtils
                .subscriberInputStream(exchange.getRequest().getBody().timeout(UPLOAD_PAUSE), UPLOAD_BUFFERS);
        return (SECURED ? SpringSecurity.user() : Mono.just(SecurityContext.NONE))
                .flatMap(
                        user -> Mono
                                .using(() -> handler.answer(parameters, user, body), answer -> write(answer, exchange),
                                        answer -> answer.body().close())
                                .subscribeOn(THREADS));
    }

    private static Mono<Void> write(StreamedAnswer answer, ServerWebExchange exchange) {
        ServerHttpResponse response = exchange.getResponse();
        response.setRawStatusCode(answer.status());
        answer.headers().forEach(response.getHeaders()::set);
        if (exchange.getRequest().getMethod().equals(HttpMethod.HEAD)) {
            return response.setComplete();
        }
        Flux<ByteBuffer> buffers =
                Flux.generate(() -> ByteBuffer.allocate(0), (rest, sink) -> emit(answer.body(), rest, sink));
        return response.writeAndFlushWith(buffers.filter(ByteBuffer::hasRemaining)
                .subscribeOn(THREADS)
                .map(bytes -> Mono.just(response.bufferFactory().wrap(bytes))));
    }

    /** Returns what is left of the present part. */
    private static ByteBuffer emit(StreamedAnswer.Body body, ByteBuffer rest, SynchronousSink<ByteBuffer> sink) {
        ByteBuffer part = rest;
        if (!rest.hasRemaining()) {
            byte[] next = body.next();
            if (next == null) {
                sink.complete();
                return rest;
            }
            part = ByteBuffer.wrap(next);
        }
        int length = Math.min(part.remaining(), BUFFER_BYTES);
        sink.next(part.slice(part.position(), length));
        return part.position(part.position() + length);
    }

    /** Apart, as the library is optional. */
    private static final class SpringSecurity {

        private SpringSecurity() {}

        static Mono<SecurityContext> user() {
            return ReactiveSecurityContextHolder.getContext()
                    .flatMap(context -> Mono.justOrEmpty(context.getAuthentication()))
                    .<SecurityContext>map(user -> new DataMapping.User(user,
                            role -> user.isAuthenticated() && AuthorityUtils.authorityListToSet(user.getAuthorities())
                                    .contains(role.startsWith("ROLE_") ? role : "ROLE_" + role)))
                    .defaultIfEmpty(SecurityContext.NONE);
        }
    }
}
