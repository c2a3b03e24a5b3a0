package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;

/** Passes views of domains between machines as JSON, after their values are sanitized. Needs Jackson 3. Any thread. */
final class RemoteViews {

    static final String VIEWS = "the endpoint kay, views/1";
    static final String CHANGES = "the endpoint kay, changes/1";

    private final Function<ViewRequest, OperationResponseBody> server;
    private final DomainCalls links;

    /** The fields of a view. */
    static final class View extends LinkedHashMap<String, Object> implements OperationResponseBody {

        private static final long serialVersionUID = 1;
    }

    /** A view, or why there is none. */
    record Response(@Nullable View view, @Nullable ProblemDescriptor problem) {}

    RemoteViews(DomainCalls links, Function<ViewRequest, OperationResponseBody> server) {
        this.links = links;
        this.server = server;
    }

    byte[] serve(byte[] request) {
        return write(server.apply(Json.MAPPER.readValue(request, ViewRequest.class)));
    }

    static byte[] change(byte[] request, Function<ChangeRequest, OperationResponseBody> changer) {
        return write(changer.apply(Json.MAPPER.readValue(request, ChangeRequest.class)));
    }

    private static byte[] write(OperationResponseBody body) {
        return Json.of(Map.of(body instanceof ProblemDescriptor ? "problem" : "view", body));
    }

    /**
     * Sends a request at once.
     *
     * @return waits for a {@link View} or a {@link ProblemDescriptor}. A future would parse it on the network's thread
     */
    Supplier<OperationResponseBody> ask(ViewRequest request, Duration timeout) {
        CompletableFuture<byte[]> call = links.call(request.domain(), VIEWS, Json.of(request), timeout);
        return () -> read(call);
    }

    /** Waits for a {@link View} or a {@link ProblemDescriptor}. */
    static OperationResponseBody read(CompletableFuture<byte[]> call) {
        try {
            Response response = Json.MAPPER.readValue(await(call), Response.class);
            return response.view() != null ? response.view() : Objects.requireNonNull(response.problem());
        } catch (KayEndpointException unanswered) {
            return ProblemDescriptor.of(unanswered);
        }
    }

    /** Waits for the response to a call, or throws a {@link KayEndpointException}. */
    static byte[] await(CompletableFuture<byte[]> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case KayEndpointException known -> known;
                case DomainCallException failed when failed.reason() == DomainCallException.Reason.UNSUPPORTED ->
                    KayEndpointException
                            .unavailable(failed.getMessage() + ". Each must expose the endpoint kay over HTTP");
                case DomainCallException failed ->
                    KayEndpointException.unavailable(String.valueOf(failed.getMessage()));
                case null, default -> e;
            };
        }
    }
}
