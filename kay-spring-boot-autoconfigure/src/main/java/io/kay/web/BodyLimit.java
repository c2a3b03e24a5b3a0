package io.kay.web;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.InputStreamResource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.util.unit.DataSize;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Spawning;

/** How many bytes of a request body may be read into the heap. Any thread. */
final class BodyLimit {

    /** As objects, a JSON array of short texts takes 13 times its bytes. */
    private static final int HEAP_PER_BYTE_FOR_ACTORS = 32;
    /** Other bodies are the application's concern, unless even one long text of that size would fill the heap. */
    private static final int HEAP_PER_OTHER_BYTE = 4;
    private static final List<Class<?>> FOR_ACTORS =
            List.of(Message.class, Spawning.class, KeyedSpawning.class, Id.class, KeyAddress.class);

    private final long forActors;
    private final long forOthers;
    private final Map<Type, Long> byType = new ConcurrentHashMap<>();

    /** The configured limit for all bodies; without one, shares of the heap. */
    BodyLimit(@Nullable DataSize configured) {
        long heap = Runtime.getRuntime().maxMemory();
        forActors = configured == null ? heap / HEAP_PER_BYTE_FOR_ACTORS : configured.toBytes();
        forOthers = configured == null ? heap / HEAP_PER_OTHER_BYTE : configured.toBytes();
    }

    /**
     * A body that throws {@link BodyTooLargeException} when it is read beyond the limit for a type.
     *
     * @throws BodyTooLargeException if the request announces more
     */
    HttpInputMessage apply(HttpInputMessage request, Type type) throws IOException {
        if (type.equals(InputStreamResource.class)) { // the application streams it
            return request;
        }
        long limit = byType.computeIfAbsent(type,
                _ -> isForActors(ResolvableType.forType(type), new HashSet<>()) ? forActors : forOthers);
        if (request.getHeaders().getContentLength() > limit) {
            throw new BodyTooLargeException(limit);
        }
        return new Limited(request.getHeaders(), request.getBody(), limit);
    }

    /** Whether values of a type are messages or addresses, or contain some. */
    private static boolean isForActors(ResolvableType type, Set<Type> seen) {
        if (!seen.add(type.getType())) {
            return false;
        }
        if (type.isArray()) {
            return isForActors(type.getComponentType(), seen);
        }
        Class<?> raw = type.toClass();
        return FOR_ACTORS.stream().anyMatch(ours -> ours.isAssignableFrom(raw))
                || Arrays.stream(type.getGenerics()).anyMatch(argument -> isForActors(argument, seen))
                || (!raw.getName().startsWith("java.") && Arrays.stream(raw.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .anyMatch(field -> isForActors(ResolvableType.forField(field), seen)));
    }

    private static final class Limited extends InputStream implements HttpInputMessage {

        private final HttpHeaders headers;
        private final InputStream body;
        private final long limit;
        private long count;

        Limited(HttpHeaders headers, InputStream body, long limit) {
            this.headers = headers;
            this.body = body;
            this.limit = limit;
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public InputStream getBody() {
            return this;
        }

        @Override
        public int read() throws IOException {
            int next = body.read();
            count(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int bytes = body.read(target, offset, length);
            count(Math.max(bytes, 0));
            return bytes;
        }

        private void count(int bytes) {
            count += bytes;
            if (count > limit) {
                throw new BodyTooLargeException(limit);
            }
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }
}
