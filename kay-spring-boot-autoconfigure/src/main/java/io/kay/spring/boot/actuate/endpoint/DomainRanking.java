package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SanitizableData;

import io.kay.Id;
import io.kay.inspect.PartitionView;
import io.kay.inspect.RowReader;
import io.kay.inspect.TypeView;
import io.kay.internal.row.StateField;
import io.kay.internal.sample.Ranking;
import io.kay.spring.boot.health.ShownTypes;

/** Ranks the instances of one domain for one request. No masked key, and no size of a masked field, leaves it. */
final class DomainRanking {

    static final int MAX_LIMIT = 100;
    /** A partition whose handler hangs must not hide what the others know. */
    private static final Duration PARTITION_TIMEOUT = Duration.ofSeconds(2);

    enum By {

        HOT("calls/s"), BACKLOGGED("messages"), LARGE("bytes");

        private final String unit;

        By(String unit) {
            this.unit = unit;
        }

        String unit() {
            return unit;
        }

        String path() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * It travels as JSON.
     *
     * @param type null for all
     */
    record Request(By by, @Nullable String type, int limit, long timeoutMillis, boolean shared) {}

    /**
     * The answer of one domain.
     *
     * @param seconds over which calls were counted
     */
    record Part(double seconds, List<Row> instances, List<Total> types) {}

    /**
     * One instance.
     *
     * @param share of its type's total in all domains that have answered
     * @param status null if it is running, or if its partition did not answer
     */
    record Row(String type, String id, @Nullable Object key, double value, double error, double share,
            @Nullable Double oldestMillis, @Nullable String field, Ranking.@Nullable Status status) {

        Row shareOf(double total) {
            return new Row(type, id, key, value, error, total == 0 ? 0 : value / total, oldestMillis, field, status);
        }
    }

    /**
     * All instances of a type together.
     *
     * @param masked the fields whose bytes are left out
     */
    record Total(String type, double total, long notCounted, List<String> masked) {

        static Total none(String type) {
            return new Total(type, 0, 0, List.of());
        }

        Total plus(Total other) {
            return new Total(type, total + other.total, notCounted + other.notCounted,
                    Stream.concat(masked.stream(), other.masked.stream()).distinct().toList());
        }
    }

    private record Candidate(TypeView type, Ranking.Entry entry) {}

    private final InstanceOperations instances;
    private final Request request;
    private final boolean show;
    private final List<TypeView> types;
    private final long deadline;
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Total> totals = new ArrayList<>();
    private final Map<String, Boolean> maskedKeys = new HashMap<>();
    private double seconds;

    DomainRanking(KayEndpoint domain, Request request, boolean show) {
        this.instances = domain.instanceOperations();
        this.request = request;
        this.show = show;
        this.types = request.type() == null ? ShownTypes.listed(instances.inspector().types())
                : List.of(domain.requireType(request.type()));
        this.deadline = System.nanoTime() + Duration.ofMillis(request.timeoutMillis()).toNanos();
    }

    Part take() {
        switch (request.by()) {
            case HOT -> types.forEach(this::addHot);
            case BACKLOGGED -> addBacklogged();
            case LARGE -> types.forEach(this::addLarge);
        }
        List<Candidate> top = candidates.stream()
                .sorted(Comparator.comparing(Candidate::entry, Ranking.HIGHEST_FIRST))
                .limit(request.limit())
                .toList();
        var labels = top.stream().map(one -> reader(one.type()).label(one.entry().id())).toList();
        long until = partitionDeadline();
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < top.size(); i++) {
            rows.add(row(top.get(i), await(labels.get(i), until).orElse(new Ranking.Label(null, null))));
        }
        return new Part(seconds, rows, totals);
    }

    private void addHot(TypeView type) {
        Ranking.Calls calls = reader(type).hottest(request.limit());
        seconds = calls.covered().toNanos() / 1e9;
        add(type, calls.ranking(), List.of());
    }

    /** Asks all partitions at once, but wakes none that has nothing to do. */
    private void addBacklogged() {
        record Look(PartitionView partition, CompletableFuture<Ranking> backlog) {}

        List<List<Look>> looks = types.stream()
                .map(type -> type.partitions()
                        .stream()
                        .filter(partition -> partition.scheduled() || partition.counters().inboxMessages() > 0)
                        .map(busy -> new Look(busy, reader(type).backlog(busy.number(), request.limit())))
                        .toList())
                .toList();
        long until = partitionDeadline();
        for (int i = 0; i < types.size(); i++) {
            List<Ranking> parts = looks.get(i).stream().map(look -> await(look.backlog(), until).orElseGet(() -> {
                long waiting = look.partition().counters().inboxMessages();
                return new Ranking(waiting, waiting, List.of());
            })).toList();
            add(types.get(i), Ranking.merge(parts, request.limit()), List.of());
        }
    }

    /** One type after the other, as a system allows only a few scans at a time. */
    private void addLarge(TypeView type) {
        RowReader reader = reader(type);
        List<StateField> growing = reader.growing();
        Set<String> masked = growing.isEmpty() ? Set.of() : new FieldMasks(instances, type.name(), show).all();
        List<StateField> measured = growing.stream().filter(field -> !masked.contains(field.name())).toList();
        long count = type.counters().instances();
        Duration left = Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
        Ranking ranking = measured.isEmpty() || count == 0 ? new Ranking(count * type.rowBytes(), 0, List.of())
                : instances.waiting().await(reader.largest(measured, request.limit()), left);
        add(type, ranking, growing.stream().map(StateField::name).filter(masked::contains).toList());
    }

    private void add(TypeView type, Ranking ranking, List<String> masked) {
        ranking.top().forEach(entry -> candidates.add(new Candidate(type, entry)));
        totals.add(new Total(type.name(), inUnit(ranking.total()), ranking.notCounted(), masked));
    }

    /** One call in the first millisecond is not a thousand a second. */
    private double inUnit(long count) {
        return count / Math.max(1, seconds);
    }

    private Row row(Candidate candidate, Ranking.Label label) {
        Ranking.Entry entry = candidate.entry();
        return new Row(candidate.type().name(), new Id<>(entry.id()).toString(),
                label.key() == null ? null : key(candidate.type(), label.key()), inUnit(entry.value()),
                inUnit(entry.error()), 0, request.by() == By.BACKLOGGED ? entry.waitedNanos() / 1e6 : null,
                entry.field(), label.status());
    }

    /** A key is masked with its field, or with any part of that. */
    private @Nullable Object key(TypeView type, String key) {
        boolean masked = maskedKeys.computeIfAbsent(type.name(), _ -> isKeyMasked(type));
        StateSanitizer sanitizer = instances.sanitizer().whole(); // a key has at most 4 KiB
        return masked || sanitizer.changes(type.name() + "." + type.key(), key) ? SanitizableData.SANITIZED_VALUE
                : sanitizer.sanitize(type.name() + ".key", key, show);
    }

    /** Also if the instances by which masks are found cannot be read in time. */
    private boolean isKeyMasked(TypeView type) {
        InstanceOperations briefly = new InstanceOperations(instances.system(), instances.inspector(), instances.keys(),
                instances.sanitizer(), new Waiting(PARTITION_TIMEOUT));
        try {
            return new FieldMasks(briefly, type.name(), show).all()
                    .stream()
                    .anyMatch(field -> field.equals(type.key()) || field.startsWith(type.key() + "."));
        } catch (KayEndpointException _) {
            return true;
        }
    }

    private RowReader reader(TypeView type) {
        return new RowReader(instances.inspector(), type.name());
    }

    private long partitionDeadline() {
        long now = System.nanoTime();
        return now + Math.min(PARTITION_TIMEOUT.toNanos(), deadline - now);
    }

    /** Empty if the partition has not answered in time. */
    private <T> Optional<T> await(CompletableFuture<T> look, long until) {
        try {
            return Optional.of(
                    instances.waiting().await(look, Duration.ofNanos(Math.max(1, until - System.nanoTime()))));
        } catch (KayEndpointException e) {
            if (look.state() == Future.State.FAILED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
