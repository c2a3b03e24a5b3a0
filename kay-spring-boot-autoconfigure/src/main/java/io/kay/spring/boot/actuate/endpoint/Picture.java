package io.kay.spring.boot.actuate.endpoint;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

import io.kay.spring.boot.actuate.endpoint.DataRequest.Swept;
import io.kay.text.QueryText;

/** A column of some domains at one time. Any thread. */
final class Picture {

    private static final int CHUNK = 4096;

    /**
     * What a viewer asks for.
     *
     * @param ranged whether the bytes divide a range
     * @param from null for the lowest value; {@code to} likewise
     * @param trim whether a range that is not given leaves out outliers
     */
    record Request(String type, @Nullable String field, @Nullable String where, boolean ranged, @Nullable Double from,
            @Nullable Double to, boolean trim, boolean shared) {}

    record Header(String type, @Nullable String field, @Nullable Double from, @Nullable Double to,
            Distribution.@Nullable Figures values, int slots,
            double sweepMillis, List<Domain> domains, List<DomainsDescriptor.Unanswered> unanswered) {}

    /** The bytes of a domain begin at {@code offset}, and belong to the slots of its {@code runs}. */
    record Domain(int domain, @Nullable String machine, int offset, int slots, long instances,
            List<List<Integer>> runs) {}

    record Chunk(int offset, ByteBuffer bytes) {}

    record Event(@JsonUnwrapped Header header, List<Chunk> chunks) {}

    private final Header header;
    private final byte[] bytes;
    private final List<Swept> sweeps = new ArrayList<>();
    /** Viewers that keep up share one event. By the identity of the picture before; guarded by this. */
    private final Map<Object, byte[]> events = new HashMap<>();
    /** Stands for this picture in a later one, without keeping its bytes. */
    private final Object identity = new Object();

    /** Sweeps. A range that is not given is that of the picture before, or else takes a sweep of its own. */
    static Picture take(List<DomainClient> domains, Request request, Optional<Picture> before) {
        if (!request.ranged) {
            return new Picture(domains, request, 0, 0);
        }
        if (request.from != null && request.to != null) {
            return new Picture(domains, request, request.from, request.to);
        }
        Distribution seen = new Distribution(before.orElseGet(() -> new Picture(domains, request, 0, 0)).sweeps);
        double from = request.from != null ? request.from : seen.from(request.trim);
        double to = request.to != null ? request.to : seen.to(request.trim);
        return request.to != null ? new Picture(domains, request, Math.min(from, to), to)
                : new Picture(domains, request, from, Math.max(from, to));
    }

    /** All domains get the same instant for {@code now}. No later request has that instant, so they keep no result. */
    private static DataRequest.Column column(List<DomainClient> domains, Request request, double from, double to) {
        if (request.where == null || domains.isEmpty()) {
            return new DataRequest.Column(request.type, request.field, null, from, to, request.shared);
        }
        InstanceOperations own = domains.getFirst().local().own().instanceOperations();
        String where = QueryText.writtenOut(QueryOperations.query(own, request.type, null), request.where);
        return new DataRequest.Column(request.type, request.field, where, from, to,
                request.shared && where.equalsIgnoreCase(request.where));
    }

    /** This machine has accepted the condition, so one that refuses it runs another version. */
    private static Packet<Swept> await(Supplier<Packet<Swept>> answer, DataRequest.Column column) {
        try {
            return answer.get();
        } catch (IllegalArgumentException e) {
            throw column.where() == null ? e
                    : KayEndpointException.unavailable("Its version cannot read the condition. " + e.getMessage()
                            + ". Try again when all machines are updated");
        }
    }

    private Picture(List<DomainClient> domains, Request request, double from, double to) {
        DataRequest.Column column = column(domains, request, from, to);
        Map<DomainClient, Supplier<Packet<Swept>>> asked = new LinkedHashMap<>();
        domains.forEach(domain -> asked.put(domain, domain.ask(column, Swept.class)));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        List<Domain> answered = new ArrayList<>();
        List<DomainsDescriptor.Unanswered> unanswered = new ArrayList<>();
        asked.forEach((domain, answer) -> {
            try {
                Packet<Swept> part = await(answer, column);
                answered.add(new Domain(domain.domain(), domain.machine(), all.size(), part.bytes().length,
                        part.header().instances(), part.header().runs()));
                all.writeBytes(part.bytes());
                sweeps.add(part.header());
            } catch (KayEndpointException e) {
                if (e.reason() != KayEndpointException.Reason.UNAVAILABLE || unanswered.size() + 1 == domains.size()) {
                    throw e;
                }
                unanswered.add(new DomainsDescriptor.Unanswered(domain.domain(), String.valueOf(domain.machine()),
                        String.valueOf(e.getMessage())));
            }
        });
        bytes = all.toByteArray();
        header = new Header(request.type, request.field, request.ranged ? from : null, request.ranged ? to : null,
                request.ranged ? new Distribution(sweeps).figures() : null,
                bytes.length, sweeps.stream().mapToLong(Swept::nanos).sum() / 1e6, answered, unanswered);
    }

    /** What the workers of an average machine have spent on it. */
    long nanos() {
        long machines = header.domains.stream().map(Domain::machine).distinct().count();
        return sweeps.stream().mapToLong(Swept::nanos).sum() / Math.max(1, machines);
    }

    int size() {
        return bytes.length;
    }

    byte[] encode() {
        return new Packet<>(header, bytes).encode();
    }

    /** The server-sent event for a viewer who has another picture, or none. */
    synchronized byte[] eventAfter(@Nullable Picture before) {
        return events.computeIfAbsent(before == null ? identity : before.identity, _ -> {
            List<Chunk> chunks = new ArrayList<>();
            for (int at = 0; at < bytes.length; at += CHUNK) {
                int end = Math.min(bytes.length, at + CHUNK);
                if (before == null || before.bytes.length != bytes.length
                        || !Arrays.equals(bytes, at, end, before.bytes, at, end)) {
                    chunks.add(new Chunk(at, ByteBuffer.wrap(bytes).slice(at, end - at)));
                }
            }
            return Json.event("picture", new Event(header, chunks));
        });
    }
}
