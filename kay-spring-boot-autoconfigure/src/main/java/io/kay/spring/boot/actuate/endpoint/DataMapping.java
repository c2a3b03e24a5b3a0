package io.kay.spring.boot.actuate.endpoint;

import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.http.server.PathContainer;
import org.springframework.util.StringUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

import io.kay.spring.boot.actuate.upload.Importer;

/**
 * Decides for both web frameworks which requests {@link KayDataRoutes} and {@link ImportRoutes} answer, before the
 * endpoint's operations.
 */
final class DataMapping {

    /** Actuator's mapping has -100. */
    static final int ORDER = -101;

    /** Answers one request, and may block. */
    interface Handler {

        StreamedAnswer answer(Parameters parameters, SecurityContext user, Upload.Source body);
    }

    /** The user as actuator's operations see them. */
    record User(@Nullable Principal getPrincipal, Predicate<String> roles) implements SecurityContext {

        @Override
        public boolean isUserInRole(String role) {
            return roles.test(role);
        }
    }

    private final KayDataRoutes routes;
    private final List<ImportRoutes> uploads;
    private final @Nullable PathPattern below;

    /** Without a path, the endpoint is not exposed. */
    DataMapping(KayDataRoutes routes, List<Importer> importers, @Nullable String path) {
        this.routes = routes;
        this.uploads =
                Stream.of(Importer.Kind.values()).map(kind -> new ImportRoutes(routes, kind, importers)).toList();
        this.below = path == null ? null
                : PathPatternParser.defaultInstance.parse(("/" + path + "/{*path}").replaceAll("/+", "/"));
    }

    PathPattern pattern() {
        return Objects.requireNonNull(below);
    }

    /** Null if the request is for somebody else. */
    @Nullable
    Handler handler(String method, PathContainer path, Function<String, @Nullable String> headers) {
        PathPattern.PathMatchInfo match = below == null ? null : below.matchAndExtract(path);
        if (match == null) {
            return null;
        }
        List<String> segments =
                List.of(StringUtils.tokenizeToStringArray(match.getUriVariables().get("path"), "/", false, true));
        for (ImportRoutes upload : uploads) {
            Handler handler = upload.handler(method, segments, headers);
            if (handler != null) {
                return handler;
            }
        }
        if (method.equals("POST") && isForged(headers)) {
            return (_, _, _) -> StreamedAnswer.json(ProblemDescriptor.of(KayEndpointException
                    .forbidden("A page of another origin may only POST application/json, as CORS allows it")));
        }
        DataTarget target = DataTarget.parse(segments);
        return target == null || !(method.equals("GET") || method.equals("HEAD")) ? null
                : (parameters, user, _) -> routes.answer(target, parameters, user);
    }

    /** A browser sends such a request with the user's credentials, and without asking the server first. */
    private static boolean isForged(Function<String, @Nullable String> headers) {
        String site = headers.apply("Sec-Fetch-Site");
        return ("cross-site".equals(site) || "same-site".equals(site))
                && !String.valueOf(headers.apply("Content-Type")).matches("(?i)application/[^;]*json\\s*(;.*)?");
    }
}
