package io.kay.spring.boot.actuate.endpoint;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.RequestPath;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.servlet.handler.AbstractHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.upload.Importer;

/** Serves {@link KayDataRoutes} on Spring MVC. The request's thread writes, so a slow client holds back the reading. */
@Internal
public final class WebMvcDataMapping extends AbstractHandlerMapping {

    private final DataMapping mapping;

    /**
     * Creates the mapping.
     *
     * @param routes answers
     * @param importers what takes files; empty without kay-import
     * @param path that of the endpoint, null if it has none
     * @param cors that of all endpoints, null if they have none
     */
    public WebMvcDataMapping(KayDataRoutes routes, List<Importer> importers, @Nullable String path,
            @Nullable CorsConfiguration cors) {
        mapping = new DataMapping(routes, importers, path);
        setOrder(DataMapping.ORDER);
        if (cors != null) {
            setCorsConfigurationSource(_ -> cors);
        }
    }

    @Override
    protected @Nullable HttpRequestHandler getHandlerInternal(HttpServletRequest request) {
        RequestPath path = ServletRequestPathUtils.hasParsedRequestPath(request)
                ? ServletRequestPathUtils.getParsedRequestPath(request)
                : ServletRequestPathUtils.parse(request);
        DataMapping.Handler handler =
                mapping.handler(request.getMethod(), path.pathWithinApplication(), request::getHeader);
        return handler == null ? null : (same, response) -> serve(handler, same, response);
    }

    private void serve(DataMapping.Handler handler, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ServerHttpObservationFilter.findObservationContext(request)
                .ifPresent(context -> context.setPathPattern(mapping.pattern().getPatternString()));
        ShallowEtagHeaderFilter.disableContentCaching(request);
        Map<String, List<String>> parameters = new HashMap<>();
        if (!isPostedForm(request)) {
            request.getParameterMap().forEach((name, values) -> parameters.put(name, Arrays.asList(values)));
        }
        StreamedAnswer answer = handler.answer(new Parameters(parameters),
                new DataMapping.User(request.getUserPrincipal(), request::isUserInRole), request::getInputStream);
        try (StreamedAnswer.Body body = answer.body()) {
            response.setStatus(answer.status());
            answer.headers().forEach(response::setHeader);
            if (!request.getMethod().equals("HEAD")) {
                write(body, response.getOutputStream());
            }
        }
    }

    /** No route takes one. Asked for the parameters, the server would read the whole body into memory. */
    private static boolean isPostedForm(HttpServletRequest request) {
        return request.getMethod().equals("POST") && String.valueOf(request.getContentType())
                .matches("(?i)\\s*(application/x-www-form-urlencoded|multipart/).*");
    }

    private void write(StreamedAnswer.Body body, OutputStream out) {
        try {
            for (byte[] part = body.next(); part != null; part = body.next()) {
                out.write(part);
                out.flush();
            }
        } catch (IOException e) {
            logger.debug("The client has gone", e);
        }
    }
}
