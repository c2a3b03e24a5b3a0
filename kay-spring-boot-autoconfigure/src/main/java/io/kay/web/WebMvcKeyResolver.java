package io.kay.web;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.method.annotation.AbstractNamedValueMethodArgumentResolver;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.HandlerMapping;

import io.kay.ActorSystem;
import io.kay.InvalidIdException;
import io.kay.api.Internal;

/** Resolves parameters that are annotated {@link ByKey}, in MVC. The thread of the request waits for the instance. */
@Internal
public final class WebMvcKeyResolver extends AbstractNamedValueMethodArgumentResolver {

    private final KeyLookup lookup;

    /**
     * Creates a resolver.
     *
     * @param system supplies the system when the first instance is looked for
     * @param keys reads the keys
     * @param timeout how long to look
     */
    public WebMvcKeyResolver(Supplier<? extends ActorSystem> system, KeyAddressConverter keys, Duration timeout) {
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
    protected @Nullable Object resolveName(String name, MethodParameter parameter, NativeWebRequest request)
            throws Exception {
        String text = text(name, request);
        try {
            return text == null ? null : lookup.find(parameter, text).get();
        } catch (InvalidIdException e) {
            throw new MethodArgumentTypeMismatchException(text, parameter.getParameterType(), name, parameter, e);
        }
    }

    @Override
    protected void handleMissingValue(String name, MethodParameter parameter, NativeWebRequest request) {
        throw KeyLookup.missing(name, variables(request));
    }

    private static @Nullable String text(String name, NativeWebRequest request) {
        return variables(request) instanceof Map<?, ?> path && path.get(name) instanceof String text ? text
                : request.getParameter(name);
    }

    /** The variables of the path, by name. */
    private static @Nullable Object variables(NativeWebRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE, RequestAttributes.SCOPE_REQUEST);
    }
}
