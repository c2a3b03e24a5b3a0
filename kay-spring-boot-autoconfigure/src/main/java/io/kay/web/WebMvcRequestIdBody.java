package io.kay.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.util.unit.DataSize;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import tools.jackson.databind.json.JsonMapper;

import io.kay.api.Internal;

/**
 * Gives a message in a request body the {@code Idempotency-Key} as its request id, in MVC: as an advice for
 * controllers, and as an interceptor for functional endpoints.
 */
@ControllerAdvice
@Internal
public final class WebMvcRequestIdBody extends RequestBodyAdviceAdapter implements HandlerInterceptor {

    private final RequestIdJson json;
    private final BodyLimit limit;

    /**
     * Creates an advice.
     *
     * @param mapper supplies the mapper that reads bodies, on first use
     * @param maxSize as for {@link WebMvcBodyLimit}, which may come after this advice
     */
    public WebMvcRequestIdBody(Supplier<JsonMapper> mapper, @Nullable DataSize maxSize) {
        this.json = new RequestIdJson(mapper);
        this.limit = new BodyLimit(maxSize);
    }

    @Override
    public boolean supports(MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public HttpInputMessage beforeBodyRead(HttpInputMessage request, MethodParameter parameter, Type type,
            Class<? extends HttpMessageConverter<?>> converter) throws IOException {
        return complete(request, GenericTypeResolver.resolveType(type, parameter.getContainingClass()));
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        FilteredBodyReader.install(request, handler, this::complete);
        return true;
    }

    private HttpInputMessage complete(HttpInputMessage request, Type type) throws IOException {
        HttpHeaders headers = request.getHeaders();
        if (!(type instanceof Class<?> message) || !RequestIdJson.appliesTo(message, headers.getContentType())) {
            return request;
        }
        byte[] body = limit.apply(request, type).getBody().readAllBytes();
        return new Completed(headers, new ByteArrayInputStream(json.complete(message, headers, body)));
    }

    private record Completed(HttpHeaders getHeaders, InputStream getBody) implements HttpInputMessage {}
}
