package io.kay.web;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.result.method.annotation.AbstractNamedValueArgumentResolver;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebInputException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.kay.ActorSystem;
import io.kay.InvalidIdException;
import io.kay.api.Internal;

/** Resolves parameters that are annotated {@link ByKey}, in WebFlux. No thread waits for the instance. */
@Internal
public final class WebFluxKeyResolver extends AbstractNamedValueArgumentResolver {

    private final KeyLookup lookup;

    /**
     * Creates a resolver.
     *
     * @param system supplies the system when the first instance is looked for
     * @param keys reads the keys
     * @param timeout how long to look
     */
    public WebFluxKeyResolver(Supplier<? extends ActorSystem> system, KeyAddressConverter keys, Duration timeout) {
        super(null, ReactiveAdapterRegistry.getSharedInstance());
        this.lookup = new KeyLookup(system, keys, timeout);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(ByKey.class);
    }

    @Override
    protected NamedValueInfo createNamedValueInfo(MethodParameter parameter) {
        ByKey annotation = parameter.getParameterAnnotation(ByKey.class);
        return new NamedValueInfo(annotation == null ? "" : annotation.value(), true, ValueConstants.DEFAULT_NONE);
    }

    @Override
    protected Mono<Object> resolveName(String name, MethodParameter parameter, ServerWebExchange exchange) {
        String text = text(name, exchange);
        return text == null ? Mono.empty()
                : Mono.<Object>fromFuture(() -> lookup.find(parameter, text))
                        .onErrorMap(InvalidIdException.class,
                                refusal -> new ServerWebInputException("Type mismatch.", parameter, refusal))
                        .publishOn(Schedulers.parallel()); // the controller's method must not hold up a worker
    }

    @Override
    protected void handleMissingValue(String name, MethodParameter parameter, ServerWebExchange exchange) {
        throw KeyLookup.missing(name, variables(exchange));
    }

    private static @Nullable String text(String name, ServerWebExchange exchange) {
        return variables(exchange) instanceof Map<?, ?> path && path.get(name) instanceof String text ? text
                : exchange.getRequest().getQueryParams().getFirst(name);
    }

    /** The variables of the path, by name. */
    private static @Nullable Object variables(ServerWebExchange exchange) {
        return exchange.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE);
    }
}
