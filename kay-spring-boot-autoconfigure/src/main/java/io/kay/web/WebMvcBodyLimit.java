package io.kay.web;

import java.io.IOException;
import java.lang.reflect.Type;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.util.unit.DataSize;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

import io.kay.api.Internal;

/**
 * Refuses request bodies that would exhaust the heap, in MVC: as an advice for controllers and actuator, and as an
 * interceptor for functional endpoints. It leaves bodies alone that the application streams. WebFlux has its own limit.
 */
@ControllerAdvice
@Internal
public final class WebMvcBodyLimit extends RequestBodyAdviceAdapter implements HandlerInterceptor {

    private final BodyLimit limit;

    /**
     * Creates a limit.
     *
     * @param maxSize the largest body; null for 1/32 of the heap if it contains messages or addresses, else 1/4
     */
    public WebMvcBodyLimit(@Nullable DataSize maxSize) {
        this.limit = new BodyLimit(maxSize);
    }

    @Override
    public boolean supports(MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public HttpInputMessage beforeBodyRead(HttpInputMessage request, MethodParameter parameter, Type type,
            Class<? extends HttpMessageConverter<?>> converter) throws IOException {
        return limit.apply(request, type);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        FilteredBodyReader.install(request, handler, limit::apply);
        return true;
    }
}
