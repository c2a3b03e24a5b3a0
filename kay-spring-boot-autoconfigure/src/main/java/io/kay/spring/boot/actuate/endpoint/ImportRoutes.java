package io.kay.spring.boot.actuate.endpoint;

import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

import io.kay.KayException;
import io.kay.spring.boot.actuate.upload.Importer;
import io.kay.spring.boot.actuate.upload.Importer.Ending;

/**
 * The routes of imports, or those of corrections: who may post a file, and how much. Any thread.
 *
 * <p>{@code GET kay/imports}: Lists the births that can be imported, with their columns.
 *
 * <p>{@code POST kay/types/{type}/import}: Imports the body, if {@code management.endpoint.kay.import.enabled} is set.
 * The options are those of {@code Import}, as in {@code separator=semicolon&rename=Cost=price}.
 *
 * <p>{@code GET kay/corrections}: Lists the handlers that an operator may call, with their parameters.
 *
 * <p>{@code GET kay/corrections/past}: Lists the latest 100 runs of corrections.
 *
 * <p>{@code POST kay/types/{type}/correct}: Calls a handler on an instance, on the matches, or on those in the body.
 * Each {@code value=cents=500} fills a parameter. It calls nobody if there are more recipients than {@code atMost},
 * or others than in the dry run that gave {@code seen}. A search needs {@code seen}.
 */
final class ImportRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(ImportRoutes.class);

    /** A browser sends none of these to another origin without asking it first, and no server parses them. */
    private static final List<String> MEDIA_TYPES = List.of("text/csv", "text/tab-separated-values",
            "application/jsonl", "application/x-ndjson", "application/json", "application/octet-stream");
    private static final int MAX_USER_LENGTH = 200;

    private final KayDataRoutes routes;
    private final @Nullable Importer importer;
    private final Importer.Kind kind;
    private final Semaphore running;

    /** Without kay-import there is no importer. */
    ImportRoutes(KayDataRoutes routes, Importer.Kind kind, List<Importer> importers) {
        this.kind = kind;
        this.routes = routes;
        this.importer = importers.stream().filter(one -> one.kind() == kind).findFirst().orElse(null);
        this.running = new Semaphore(importer == null ? 0 : importer.settings().concurrency());
    }

    /** Null if the request is for somebody else. */
    DataMapping.@Nullable Handler handler(String method, List<String> path,
            Function<String, @Nullable String> headers) {
        if (method.equals("GET") && path.equals(List.of(kind.noun + "s"))) {
            return refusing((parameters, user, _) -> {
                Importer allowed = allowed(user);
                KnownParameters.require(parameters.all().keySet(), List.of("seconds"));
                return StreamedAnswer.json(Map.of("maxBytes", allowed.settings().maxBytes(),
                        kind == Importer.Kind.IMPORT ? "births" : "handlers", allowed.offers()));
            });
        }
        if (method.equals("GET") && kind == Importer.Kind.CORRECTION && path.equals(List.of("corrections", "past"))) {
            return refusing((parameters, user, _) -> past(parameters, user));
        }
        if (method.equals("POST") && path.size() == 3 && path.getFirst().equals("types")
                && path.getLast().equals(kind.verb)) {
            return refusing((parameters, user, body) -> post(path.get(1), parameters, user, body, headers));
        }
        return null;
    }

    /** The list can be read when corrections are off again, and by users who may not make any. */
    private StreamedAnswer past(Parameters parameters, SecurityContext user) {
        KnownParameters.require(parameters.all().keySet(), List.of("seconds"));
        try {
            return StreamedAnswer.json(Map.of("runs", importer == null ? List.of() : importer.past(routes.mask(user))));
        } catch (CompletionException | KayException e) {
            throw KayEndpointException.unavailable("The past corrections cannot be read now; try again. "
                    + NestedExceptionUtils.getMostSpecificCause(e).getMessage());
        }
    }

    private static DataMapping.Handler refusing(DataMapping.Handler handler) {
        return (parameters, user, body) -> {
            try {
                return handler.answer(parameters, user, body);
            } catch (KayEndpointException e) {
                return StreamedAnswer.json(ProblemDescriptor.of(e));
            } catch (IllegalArgumentException e) {
                return StreamedAnswer.json(ProblemDescriptor.of(e));
            }
        };
    }

    private Importer allowed(SecurityContext user) {
        String enable = kind.properties + ".enabled=true";
        String unrestrict = "management.endpoint.kay.access=unrestricted";
        String needed = routes.isWritable() ? enable : enable + " and " + unrestrict;
        if (importer == null) {
            throw KayEndpointException
                    .notFound(
                            "This application cannot " + kind.verb + "; add the dependency io.kay:kay-import, and set "
                                    + needed);
        } else if (!importer.settings().enabled()) {
            throw KayEndpointException
                    .forbidden(StringUtils.capitalize(kind.noun) + " over HTTP is off; set " + needed);
        } else if (!routes.isWritable()) {
            throw KayEndpointException.forbidden("The endpoint is read-only; to " + kind.verb + ", set " + unrestrict);
        }
        routes.requireRoles(user, kind);
        return importer;
    }

    private StreamedAnswer post(String type, Parameters parameters, SecurityContext user, Upload.Source body,
            Function<String, @Nullable String> headers) {
        requireOwnOrigin(headers);
        Importer allowed = allowed(user);
        routes.requireType(type);
        String mediaType = String.valueOf(headers.apply("Content-Type")).replaceFirst(";.*", "");
        if (!MEDIA_TYPES.contains(mediaType.strip().toLowerCase(Locale.ROOT))) {
            return answer(
                    refusal(HttpStatus.UNSUPPORTED_MEDIA_TYPE, "Send the file itself as the body, not a form, with"
                            + " one of these as Content-Type: " + String.join(", ", MEDIA_TYPES)));
        }
        KnownParameters.require(parameters.all().keySet(), allowed.parameters());
        Importer.Job job = allowed.prepare(routes.uploadRequest(type, parameters, user));
        Importer.Settings settings = allowed.settings();
        Upload file =
                new Upload(body, Long.parseLong(Objects.requireNonNullElse(headers.apply("Content-Length"), "-1")),
                        settings.maxBytes());
        String name = (job.isDryRun() ? "The dry run of " : "The " + kind.noun + " of ") + job.subject() + " by "
                + nameOf(user);
        if (file.announced() > settings.maxBytes()) {
            return answer(logged(name, tooLarge(settings)));
        }
        if (!running.tryAcquire()) {
            return answer(logged(name,
                    refusal(HttpStatus.SERVICE_UNAVAILABLE, "This machine runs as many " + kind.noun + "s as "
                            + kind.properties + ".concurrency allows, which is " + settings.concurrency()
                            + "; try again when one has ended")));
        }
        RunningImport started = RunningImport.start(job.isDryRun(), progress -> {
            try {
                LOG.info("{} begins", name);
                return logged(name, run(job, file, settings, progress));
            } finally {
                running.release();
            }
        });
        return String.valueOf(headers.apply("Accept")).contains("text/event-stream") ? started.events()
                : started.whole();
    }

    /** Not even an origin that CORS allows may post a file. Over plain HTTP, a browser only says its Origin. */
    private void requireOwnOrigin(Function<String, @Nullable String> headers) {
        String site = headers.apply("Sec-Fetch-Site");
        String origin = headers.apply("Origin");
        boolean own = site != null ? site.equals("same-origin")
                : origin == null || Stream.of("Host", "X-Forwarded-Host")
                        .map(headers)
                        .anyMatch(origin.replaceFirst("^https?://", "")::equalsIgnoreCase);
        if (!own) {
            throw KayEndpointException
                    .forbidden("A page of another origin may not " + kind.verb + ". Use the inspector; behind a"
                            + " proxy, open it by HTTPS or pass on the header Host");
        }
    }

    private Ending run(Importer.Job job, Upload file, Importer.Settings settings, Consumer<Object> progress) {
        Ending ending;
        try (file) {
            ending = job.run(file, file.announced(), progress);
        } catch (CancellationException _) {
            ending = refusal(HttpStatus.SERVICE_UNAVAILABLE, "Its client has left");
        } catch (IOException | RuntimeException e) {
            LOG.error("The {} of {} has failed", kind.noun, job.subject(), e);
            ending = refusal(HttpStatus.INTERNAL_SERVER_ERROR, kind.failure);
        }
        return switch (file.fault()) {
            case null -> ending;
            case TOO_LARGE -> tooLarge(settings);
            case BROKEN -> refusal(HttpStatus.BAD_REQUEST,
                    "The upload has broken off, so nothing is " + kind.verb + "ed; send the file again");
        };
    }

    private Ending tooLarge(Importer.Settings settings) {
        return refusal(HttpStatus.CONTENT_TOO_LARGE, "The file has more than " + settings.maxBytes()
                + " bytes, so nothing is " + kind.verb + "ed; split it, or raise " + settings.sizeProperty());
    }

    private static Ending refusal(HttpStatus status, String detail) {
        return new Ending(status.value(), detail, detail, null);
    }

    private static Ending logged(String name, Ending ending) {
        LOG.info("{} has ended with status {}. {}", name, ending.status(), ending.logged());
        return ending;
    }

    /** A name must not forge a line of the log. */
    private static String nameOf(SecurityContext user) {
        Principal principal = user.getPrincipal();
        if (principal == null) {
            return "an anonymous user";
        }
        String name = String.valueOf(principal.getName());
        return "user '" + name.substring(0, Math.min(name.length(), MAX_USER_LENGTH))
                .replaceAll("[\\p{C}\\p{Zl}\\p{Zp}']", "?") + "'";
    }

    /** The result, or else a problem. */
    static Object body(Ending ending) {
        Object result = ending.result();
        return result != null ? result
                : new ProblemDescriptor(ending.status(), HttpStatus.valueOf(ending.status()).getReasonPhrase(),
                        ending.detail());
    }

    static StreamedAnswer answer(Ending ending) {
        StreamedAnswer answer = StreamedAnswer.whole(ending.status(), "application/json", Json.of(body(ending)));
        // To use the connection again, a server would have to read the rest of the file.
        return ending.status() == HttpStatus.CONTENT_TOO_LARGE.value() ? answer.with("Connection", "close") : answer;
    }
}
