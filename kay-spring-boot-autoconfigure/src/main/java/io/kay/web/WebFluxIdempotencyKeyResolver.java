package io.kay.web;

import java.util.List;

import org.springframework.core.MethodParameter;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.result.method.HandlerMethodArgumentResolver;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

import io.kay.api.Internal;

/** Resolves parameters that are annotated {@link IdempotencyKey}, in WebFlux. */
@Internal
public final class WebFluxIdempotencyKeyResolver implements HandlerMethodArgumentResolver {

    /** Creates a resolver. */
    public WebFluxIdempotencyKeyResolver() {}

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(IdempotencyKey.class);
    }

    @Override
    public Mono<Object> resolveArgument(MethodParameter parameter, BindingContext context, ServerWebExchange exchange) {
        List<String> headers = exchange.getRequest().getHeaders().getOrEmpty(IdempotencyHeader.NAME);
        return Mono.defer(() -> Mono.justOrEmpty(IdempotencyHeader.argument(headers, parameter)));
    }
}
