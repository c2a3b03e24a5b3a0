package io.kay.spring.boot.actuate.endpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.kay.Id;
import io.kay.inspect.RowReader;

/**
 * Looks for a key in all domains at once. A lookup by message would wait in the inbox of another domain, just when a
 * panic or a backlog makes somebody look.
 *
 * <pre>
 * request   | name of the type | a line break | key as text |
 * response  | bits of the id, or of none: long |
 * </pre>
 */
final class KeySearch {

    static final String NAME = "the endpoint kay, keys/1";

    private KeySearch() {}

    static byte[] serve(InstanceOperations domain, byte[] request) {
        String[] parts = new String(request, StandardCharsets.UTF_8).split("\n", 2);
        RowReader reader = new RowReader(domain.inspector(), parts[0]);
        Id<?> id = domain.waiting().await(reader.withKey(domain.key(parts[0], parts[1]))).orElse(Id.none());
        return ByteBuffer.allocate(Long.BYTES).putLong(id.bits()).array();
    }

    static Id<?> find(InstanceOperations own, ClusterOperations cluster, String type, String key) {
        var _ = own.key(type, key); // a bad request, and no failure of each domain
        byte[] request = (type + "\n" + key).getBytes(StandardCharsets.UTF_8);
        CompletableFuture<Id<?>> found = new CompletableFuture<>();
        CompletableFuture<?>[] asked = cluster.domains()
                .stream()
                .map(domain -> cluster.views().call(domain.number(), NAME, request, own.waiting().timeout()))
                .map(call -> call.thenApply(bytes -> new Id<>(ByteBuffer.wrap(bytes).getLong()))
                        .thenApply(id -> !id.isNone() && found.complete(id)))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.anyOf(found, CompletableFuture.allOf(asked)).join();
        } catch (CompletionException _) {
            return own.idWithKey(type, key); // it needs only the domains that may have the key
        }
        if (!found.isDone()) {
            throw InstanceOperations.unknownKey();
        }
        return found.join();
    }
}
