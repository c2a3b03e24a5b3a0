package io.kay.spring.boot.actuate.endpoint;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SanitizableData;

import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.query.Group;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.query.QueryParts;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.query.Summary;
import io.kay.text.QueryText;

/** Finds, groups and exports for one request. A field counts as masked where its domain says so for the viewer. */
record QueryOperations(InstanceOperations instances, List<DomainClient> domains, DataTarget target,
        Parameters parameters) {

    /** Some matches, the number of all, and on request how they are found. */
    record Found(String type, long count, List<InstanceDescriptor> instances, @Nullable Explanation explanation) {}

    /** The first groups by one field, with the figures of another, and the number of all groups. */
    record Groups(String type, @Nullable String by, @Nullable String field, int total, List<Figures> groups) {}

    record Figures(@Nullable Object key, long count, @Nullable Object sum, @Nullable Object mean, @Nullable Object min,
            @Nullable Object max) {}

    private static final int MAX_OFFSET = 100_000;
    /** An export is not to break at a pause that would only delay it. */
    private static final int EXPORT_SECONDS = 60;

    static Query<?> query(InstanceOperations instances, String type, @Nullable String where) {
        Query<?> all = Query.from(instances.handles(type).findFirst().orElseThrow()).inspecting();
        return where == null ? all : QueryText.where(all, where);
    }

    /** The fields that a query reveals by its matches and their order. */
    static List<String> compared(Query<?> query) {
        return query.compared().stream().map(path -> path.stored().name()).toList();
    }

    Found find() {
        Query<?> query = rows(0).skip(parameters.number("offset", 0, MAX_OFFSET, 0))
                .limit(parameters.number("limit", 0, KayEndpoint.MAX_LIMIT, KayEndpoint.DEFAULT_LIMIT));
        Map<Integer, Set<String>> masks = requireShown(compared(query));
        boolean explains = parameters.flag("explain", false);
        QuerySource.Page matches = await(withPresences(query, masks).explainedPage(), 0);
        return new Found(target.type(), matches.read().matches(), matches.rows()
                .stream()
                .map(row -> new InstanceDescriptor(row.id().toString(),
                        new Row<>(row.id(), row.fields(), sanitize(instances.sanitizer(), row, masks)).state()))
                .toList(), explains ? matches.read() : null);
    }

    Groups groups() {
        Query<?> query = matches(0);
        String by = target.field();
        String of = parameters.text("sum");
        int limit = parameters.number("limit", 1, MAX_OFFSET, KayEndpoint.MAX_LIMIT);
        boolean largest = parameters.choice("order", "key", "count").equals("count");
        var _ = requireShown(Stream.concat(compared(query).stream(),
                Stream.of(by, of).filter(Objects::nonNull).map(name -> query.schema().single(name).stored().name()))
                .toList());
        List<Group> groups =
                await(query.groups(by == null ? List.of() : List.of(by), of == null ? List.of() : List.of(of)), 0);
        Stream<Group> ordered =
                largest ? groups.stream().sorted(Comparator.comparingLong(Group::count).reversed()) : groups.stream();
        return new Groups(target.type(), by, of, groups.size(),
                ordered.limit(limit).map(group -> describe(group, by, of)).toList());
    }

    private Figures describe(Group group, @Nullable String by, @Nullable String of) {
        Object key = by == null ? null : shown(by, group.key().getFirst());
        if (of == null) {
            return new Figures(key, group.count(), null, null, null, null);
        }
        Summary<Object, Object> values = group.summaries().getFirst();
        List<?> ends = Stream.of(values.min(), values.max()).filter(Objects::nonNull).toList();
        if (instances.sanitizer().changes(target.type() + "." + of, ends)) {
            FieldMasks.requireShown(List.of(of), Set.of(of)); // the sum of a small group would give the value away
        }
        return new Figures(key, group.count(), values.sum(), values.mean(), shown(of, values.min()),
                shown(of, values.max()));
    }

    private @Nullable Object shown(String field, @Nullable Object value) {
        return instances.sanitizer().sanitize(target.type() + "." + field, value, true);
    }

    /**
     * Reads a page whenever the client has taken the last. The head waits for the first, which may fail. Each page may
     * take {@code seconds}, by default 60. An order takes a pass over all instances for each page.
     */
    StreamedAnswer.Body export(ExportFormat format) {
        int limit = parameters.number("limit", 0, Integer.MAX_VALUE, -1);
        Query<?> query = rows(EXPORT_SECONDS).skip(parameters.number("offset", 0, Integer.MAX_VALUE, 0))
                .limit(limit < 0 ? Long.MAX_VALUE : limit);
        Map<Integer, Set<String>> masks = requireShown(compared(query));
        StateSanitizer sanitizer = instances.sanitizer().whole();
        QueryCursor<?> cursor = QueryParts.pageByPage(query);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        lines.writeBytes(format.head(query.selected()));
        return () -> {
            if (!cursor.hasNext() && lines.size() == 0) {
                return null;
            }
            for (Row<?> row : await(cursor.next(), EXPORT_SECONDS)) {
                lines.writeBytes(format.line(row.id(), row.fields(), sanitize(sanitizer, row, masks)));
            }
            byte[] page = lines.toByteArray();
            lines.reset();
            return page;
        };
    }

    private Query<?> matches(int seconds) {
        Query<?> query = query(instances, target.type(), parameters.text("where")).within(within(seconds));
        return target.domain() == null ? query : query.in(target.domain());
    }

    private Query<?> rows(int seconds) {
        Query<?> query = matches(seconds);
        String fields = parameters.text("fields");
        if (fields != null) {
            boolean declared = ExportFormat.hasOwnId(query.schema().stored());
            query = query.select(Stream.of(fields.split(",", -1))
                    .map(String::strip)
                    .filter(name -> declared || !name.equals("id")) // each row has it anyway
                    .toList());
            List<String> stored = query.schema().stored();
            if (!stored.containsAll(query.selected())) { // masks do not know what is derived from a field
                throw new IllegalArgumentException("fields must name whole fields, which are " + stored);
            }
        }
        return QueryText.orderBy(query, parameters.text("order"));
    }

    /** The chosen time, or else these seconds, or for 0 the endpoint's timeout. */
    private Duration within(int seconds) {
        int chosen = parameters.number("seconds", 1, 60, seconds);
        return chosen == 0 ? instances.waiting().timeout() : Duration.ofSeconds(chosen);
    }

    /** Leaves the query time to report its own timeout, which says more. */
    private <T> T await(CompletableFuture<T> result, int seconds) {
        return instances.waiting().await(result, within(seconds).plusSeconds(2));
    }

    private Map<Integer, Set<String>> requireShown(List<String> used) {
        Map<Integer, Set<String>> masks = DomainClient.masks(domains, target.type());
        masks.values().forEach(masked -> FieldMasks.requireShown(used, masked));
        return masks;
    }

    private List<@Nullable Object> sanitize(StateSanitizer sanitizer, Row<?> row, Map<Integer, Set<String>> masks) {
        int domain = Id.domain(row.id().bits());
        Set<String> masked = masks.get(domain);
        if (masked == null) {
            throw KayEndpointException.unavailable("Domain " + domain + " has just joined. Try again");
        }
        List<@Nullable Object> values = new ArrayList<>();
        for (String field : row.fields()) {
            values.add(masked.contains(field) ? SanitizableData.SANITIZED_VALUE
                    : sanitizer.sanitize(target.type() + "." + field, row.values().get(values.size()), true));
        }
        return values;
    }

    /** Lets rows show an absent record as null, unless a part of it is masked: a mask must not tell that. */
    private static Query<?> withPresences(Query<?> query, Map<Integer, Set<String>> masks) {
        List<String> fields = new ArrayList<>(query.selected());
        fields.addAll(query.schema().presencesAround(query.selected()));
        masks.values().forEach(masked -> fields.removeAll(query.schema().presencesAround(masked)));
        return query.select(fields);
    }
}
