package io.kay.web;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

import io.kay.api.Internal;

/** Resolves parameters that are annotated {@link IdempotencyKey}, in MVC. */
@Internal
public final class WebMvcIdempotencyKeyResolver implements HandlerMethodArgumentResolver {

    /** Creates a resolver. */
    public WebMvcIdempotencyKeyResolver() {}

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(IdempotencyKey.class);
    }

    @Override
    public @Nullable Object resolveArgument(MethodParameter parameter, @Nullable ModelAndViewContainer model,
            NativeWebRequest request, @Nullable WebDataBinderFactory binders) {
        String[] headers = request.getHeaderValues(IdempotencyHeader.NAME);
        return IdempotencyHeader.argument(headers == null ? List.of() : List.of(headers), parameter);
    }
}
