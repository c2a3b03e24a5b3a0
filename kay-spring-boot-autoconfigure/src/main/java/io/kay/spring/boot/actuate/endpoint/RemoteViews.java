package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.cluster.transport.Network;
import io.kay.link.DomainCallException;
import io.kay.link.DomainCalls;

/** Passes views of domains between machines as JSON, after their values are sanitized. Needs Jackson 3. Any thread. */
final class RemoteViews {

    static final String VIEWS = "the endpoint kay, views/1";
    static final String CHANGES = "the endpoint kay, changes/1";

    private static final int THREADS = 16;
    private static final int WAITING = 256;

    private final Function<ViewRequest, OperationResponseBody> server;
    private final DomainCalls links;
    /** For machines whose links know no calls; null among pods, which have only links. */
    private final @Nullable RemoteCalls calls;

    /** The fields of a view. */
    static final class View extends LinkedHashMap<String, Object> implements OperationResponseBody {

        private static final long serialVersionUID = 1;
    }

    /** A view, or why there is none. */
    record Response(@Nullable View view, @Nullable ProblemDescriptor problem) {}

    /** Begins to answer. The threads end when idle, so there is nothing to close. */
    RemoteViews(String self, @Nullable Network network, DomainCalls links,
            Function<ViewRequest, OperationResponseBody> server) {
        this.links = links;
        this.server = server;
        ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING), Thread.ofPlatform().daemon().name("kay-endpoint-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        calls = network == null ? null : new RemoteCalls(self, network, threads, this::serve);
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
    Supplier<OperationResponseBody> ask(String machine, ViewRequest request, Duration timeout) {
        byte[] json = Json.of(request);
        CompletableFuture<byte[]> call = links.call(request.domain(), VIEWS, json, timeout)
                .exceptionallyCompose(failure -> calls != null && failure instanceof DomainCallException known
                        && known.reason() == DomainCallException.Reason.UNSUPPORTED ? calls.call(machine, json, timeout)
                                : CompletableFuture.failedFuture(failure));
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
                case DomainCallException failed ->
                    KayEndpointException.unavailable(String.valueOf(failed.getMessage()));
                case null, default -> e;
            };
        }
    }
}
