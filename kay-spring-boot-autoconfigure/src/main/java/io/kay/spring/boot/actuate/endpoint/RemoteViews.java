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

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

import io.kay.cluster.transport.Network;

/** Passes views of domains between machines as JSON, after their values are sanitized. Needs Jackson 3. Any thread. */
final class RemoteViews {

    private static final int THREADS = 16;
    private static final int WAITING = 256;

    private final JsonMapper mapper = JsonMapper.builder()
            .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS) // a decimal keeps its digits
            .build();
    private final Function<ViewRequest, OperationResponseBody> server;
    private final RemoteCalls calls;

    /** The fields of a view. */
    static final class View extends LinkedHashMap<String, Object> implements OperationResponseBody {

        private static final long serialVersionUID = 1;
    }

    /** A view, or why there is none. */
    record Response(@Nullable View view, @Nullable ProblemDescriptor problem) {}

    /** Begins to answer. The threads end when idle, so there is nothing to close. */
    RemoteViews(String self, Network network, Function<ViewRequest, OperationResponseBody> server) {
        this.server = server;
        ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING), Thread.ofPlatform().daemon().name("kay-endpoint-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        calls = new RemoteCalls(self, network, threads, this::serve);
    }

    private byte[] serve(byte[] request) {
        OperationResponseBody body = server.apply(mapper.readValue(request, ViewRequest.class));
        return mapper.writeValueAsBytes(Map.of(body instanceof ProblemDescriptor ? "problem" : "view", body));
    }

    /**
     * Sends a request at once.
     *
     * @return waits for a {@link View} or a {@link ProblemDescriptor}. A future would parse it on the network's thread
     */
    Supplier<OperationResponseBody> ask(String machine, ViewRequest request, Duration timeout) {
        CompletableFuture<byte[]> call = calls.call(machine, mapper.writeValueAsBytes(request), timeout);
        return () -> {
            try {
                Response response = mapper.readValue(call.join(), Response.class);
                return response.view() != null ? response.view() : Objects.requireNonNull(response.problem());
            } catch (CompletionException e) {
                if (e.getCause() instanceof KayEndpointException unanswered) {
                    return ProblemDescriptor.of(unanswered);
                }
                throw e;
            }
        };
    }
}
