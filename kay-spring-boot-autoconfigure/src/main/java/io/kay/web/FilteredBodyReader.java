package io.kay.web;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.GenericHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.SmartHttpMessageConverter;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;

/** Reads a body with the first converter that can, after a filter. Functional endpoints have no advice for bodies. */
record FilteredBodyReader(Filter filter, List<HttpMessageConverter<?>> converters)
        implements SmartHttpMessageConverter<Object> {

    /** Limits or changes a body that is to be read as a type. */
    interface Filter {

        HttpInputMessage apply(HttpInputMessage request, Type type) throws IOException;
    }

    /** Filters the body of a request, if its handler is a functional endpoint. */
    static void install(HttpServletRequest request, Object handler, Filter filter) {
        if (handler instanceof HandlerFunction
                && request.getAttribute(RouterFunctions.REQUEST_ATTRIBUTE) instanceof ServerRequest routed) {
            List<HttpMessageConverter<?>> converters = new ArrayList<>(routed.messageConverters());
            converters.addFirst(new FilteredBodyReader(filter, routed.messageConverters()));
            request.setAttribute(RouterFunctions.REQUEST_ATTRIBUTE,
                    ServerRequest.create(routed.servletRequest(), converters, routed.apiVersionStrategy()));
        }
    }

    @Override
    public boolean canRead(ResolvableType type, @Nullable MediaType mediaType) {
        return reader(type, mediaType).isPresent();
    }

    private Optional<HttpMessageConverter<?>> reader(ResolvableType type, @Nullable MediaType mediaType) {
        return converters.stream().filter(converter -> switch (converter) {
            case GenericHttpMessageConverter<?> generic -> generic.canRead(type.getType(), type.toClass(), mediaType);
            case SmartHttpMessageConverter<?> smart -> smart.canRead(type, mediaType);
            default -> converter.canRead(type.toClass(), mediaType);
        }).findFirst();
    }

    @Override
    @SuppressWarnings("unchecked") // the converter has said that it reads the class
    public Object read(ResolvableType type, HttpInputMessage request, @Nullable Map<String, Object> hints)
            throws IOException {
        MediaType mediaType =
                Objects.requireNonNullElse(request.getHeaders().getContentType(), MediaType.APPLICATION_OCTET_STREAM);
        HttpInputMessage body = filter.apply(request, type.getType());
        return switch (reader(type, mediaType).orElseThrow()) {
            case GenericHttpMessageConverter<?> generic -> generic.read(type.getType(), type.toClass(), body);
            case SmartHttpMessageConverter<?> smart -> smart.read(type, body, hints);
            case HttpMessageConverter<?> plain -> ((HttpMessageConverter<Object>) plain).read(type.toClass(), body);
        };
    }

    @Override
    public List<MediaType> getSupportedMediaTypes() {
        return List.of();
    }

    @Override
    public boolean canWrite(ResolvableType type, Class<?> valueClass, @Nullable MediaType mediaType) {
        return false;
    }

    /** Spring for GraphQL writes with the converter that reads, and does not ask whether it can. */
    @Override
    @SuppressWarnings("unchecked") // the converter reads that type
    public void write(Object value, ResolvableType type, @Nullable MediaType mediaType, HttpOutputMessage response,
            @Nullable Map<String, Object> hints) throws IOException {
        ((HttpMessageConverter<Object>) reader(type, mediaType).orElseThrow()).write(value, mediaType, response);
    }
}
