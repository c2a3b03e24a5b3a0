package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.engine.Engine;
import io.kay.spring.boot.actuate.endpoint.DomainRanking.By;
import io.kay.spring.boot.actuate.endpoint.DomainRanking.Part;
import io.kay.spring.boot.actuate.endpoint.DomainRanking.Request;
import io.kay.spring.boot.actuate.endpoint.DomainRanking.Row;
import io.kay.spring.boot.actuate.endpoint.DomainRanking.Total;
import io.kay.spring.boot.actuate.endpoint.DomainsDescriptor.Unanswered;

/** Lists the hot, backlogged or large instances of all domains as one answer. Needs Jackson 3. Any thread. */
final class Rankings {

    static final String NAME = "the endpoint kay, rankings/1";

    private static final int DEFAULT_LIMIT = 10;
    /** Each domain sends its highest, and an instance lives in one domain, so their highest are those of all. */
    private static final Comparator<Row> HIGHEST_FIRST = Comparator.comparingDouble(Row::value)
            .thenComparingDouble(row -> row.oldestMillis() == null ? 0 : row.oldestMillis())
            .reversed();

    /**
     * The answer.
     *
     * @param seconds for calls, the shortest time over which a domain has counted
     */
    record Descriptor(String unit, @Nullable Double seconds, List<Row> instances, List<Total> types,
            List<Unanswered> unanswered) {}

    record Call(Request request, Viewer viewer) {}

    /** The part of a domain, or why there is none. */
    record Outcome(@Nullable Part part, @Nullable ProblemDescriptor problem) {}

    private final KayEndpoint own;
    private final Predicate<Viewer> sees;
    private final SharedSweeps<Part> parts = new SharedSweeps<>(System::nanoTime, _ -> 0, _ -> 0);

    Rankings(KayEndpoint own, Predicate<Viewer> sees) {
        this.own = own;
        this.sees = sees;
    }

    /** The target of a path such as {@code hot} or {@code types/Car/hot}; null for any other. */
    static @Nullable DataTarget parse(@Nullable Integer domain, List<String> path) {
        boolean ofType = path.size() == 3 && path.getFirst().equals("types");
        return (ofType || path.size() == 1) && Stream.of(By.values()).anyMatch(by -> by.path().equals(path.getLast()))
                ? new DataTarget(domain, ofType ? path.get(1) : "", DataTarget.Route.RANKING, path.getLast())
                : null;
    }

    Descriptor answer(List<DomainClient> domains, DataTarget target, Parameters parameters) {
        int seconds = parameters.number("seconds", 1, 60, 0);
        Request request = new Request(By.valueOf(String.valueOf(target.name()).toUpperCase(Locale.ROOT)),
                target.type().isEmpty() ? null : target.type(),
                parameters.number("limit", 1, DomainRanking.MAX_LIMIT, DEFAULT_LIMIT),
                seconds == 0 ? own.timeout().toMillis() : 1000L * seconds, parameters.flag("shared", true));
        Map<DomainClient, Supplier<Part>> asked = new LinkedHashMap<>();
        domains.forEach(domain -> asked.put(domain, ask(domain, request)));
        List<Part> answered = new ArrayList<>();
        List<Unanswered> unanswered = new ArrayList<>();
        asked.forEach((domain, part) -> {
            try {
                answered.add(part.get());
            } catch (KayEndpointException e) {
                if (unanswered.size() + 1 == domains.size()) {
                    throw e;
                }
                unanswered.add(new Unanswered(domain.domain(), String.valueOf(domain.machine()),
                        String.valueOf(e.getMessage())));
            }
        });
        return merge(request, answered, unanswered);
    }

    private static Descriptor merge(Request request, List<Part> parts, List<Unanswered> unanswered) {
        Map<String, Total> totals = new TreeMap<>();
        parts.forEach(part -> part.types().forEach(total -> totals.merge(total.type(), total, Total::plus)));
        List<Row> rows = parts.stream()
                .flatMap(part -> part.instances().stream())
                .sorted(HIGHEST_FIRST)
                .limit(request.limit())
                .map(row -> row.shareOf(totals.getOrDefault(row.type(), Total.none(row.type())).total()))
                .toList();
        Double seconds = request.by() == By.HOT ? parts.stream().mapToDouble(Part::seconds).min().orElse(0) : null;
        return new Descriptor(request.by().unit(), seconds, rows, List.copyOf(totals.values()), unanswered);
    }

    /** Sends the request at once, if it has to travel. The result waits for the answer. */
    private Supplier<Part> ask(DomainClient domain, Request request) {
        if (!own.isClustered()) {
            return () -> part(own, request, domain.viewer());
        }
        CompletableFuture<byte[]> call = own.requireCluster()
                .views()
                .call(domain.domain(), NAME, Json.of(new Call(request, domain.viewer())),
                        Duration.ofMillis(request.timeoutMillis()).plus(DomainViews.BRIEFLY));
        return () -> {
            Outcome outcome = Json.MAPPER.readValue(RemoteViews.await(call), Outcome.class);
            if (outcome.part() == null) {
                throw Objects.requireNonNull(outcome.problem()).toException();
            }
            return outcome.part();
        };
    }

    /** For a call over the links. */
    byte[] serve(Engine system, byte[] bytes) {
        Call call = Json.MAPPER.readValue(bytes, Call.class);
        try {
            return Json.of(new Outcome(part(own.of(system), call.request(), call.viewer()), null));
        } catch (KayEndpointException e) {
            return Json.of(new Outcome(null, ProblemDescriptor.of(e)));
        }
    }

    private Part part(KayEndpoint domain, Request request, Viewer viewer) {
        boolean show = sees.test(viewer);
        return parts.get(List.of(domain.instanceOperations().inspector(), request, show), request.shared(),
                _ -> new DomainRanking(domain, request, show).take());
    }
}
