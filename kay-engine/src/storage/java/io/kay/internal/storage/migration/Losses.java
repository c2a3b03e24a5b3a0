package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.internal.route.TypeNames;
import io.kay.internal.storage.migration.Obstacles.Discard;

/** What one start drops of the stored state, in all its files. One thread. */
public final class Losses {

    /** Begins the paths in the answers to a question. */
    static final String ANSWER = "answer.";
    private static final String REQUESTS = "request ids; without its @RequestId, a retry takes effect again";

    /** By the name of an actor type or message class, and the prefix of its fields. */
    private final Map<Owner, Fields> owners = new LinkedHashMap<>();
    private final Set<String> backfilled;
    /** The actor types that this build has, but without a place for the request ids that they remember. */
    private final Set<String> withoutRequests = new LinkedHashSet<>();
    /** By actor type that this build lacks, what is lost with it other than instances. */
    private final Map<String, Set<String>> remains = new LinkedHashMap<>();
    /** Each change of a request id that this build would not recognize, with its actor type. */
    private final Map<String, String> changedIds = new LinkedHashMap<>();
    private final Obstacles obstacles = new Obstacles();
    private final Set<String> warnings = new HashSet<>();
    private boolean discards;

    /** @param backfilled see {@link StoredBackfills} */
    Losses(Set<String> backfilled) {
        this.backfilled = backfilled;
    }

    /** @param prefix precedes the paths of its fields */
    private record Owner(String name, String prefix) {

        String nameOf(String path) {
            return name + "." + prefix + path;
        }

        /** The owner may be any end of its name, and a record stands for all its components. */
        boolean isNamed(String path, String written) {
            String whole = "." + nameOf(path) + ".";
            String part = "." + written.strip().replace('$', '.') + ".";
            for (int at = whole.indexOf(part); at >= 0 && at <= name.length(); at = whole.indexOf(part, at + 1)) {
                if (at + part.length() > name.length() + 2) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The migrations of one owner: each file has its own. */
    private static final class Fields {

        final List<FieldChanges> all = new ArrayList<>();

        List<String> added() {
            return all.stream()
                    .filter(changes -> !changes.dropped().isEmpty())
                    .flatMap(changes -> changes.added().stream())
                    .distinct()
                    .toList();
        }

        Map<String, Long> dropped() {
            Map<String, Long> dropped = sums(FieldChanges::dropped);
            dropped.remove(StoredClaims.FIELD); // has a refusal of its own, which no setting lifts
            return dropped;
        }

        Map<String, Long> sums(Function<FieldChanges, Map<String, Long>> counts) {
            Map<String, Long> sums = new LinkedHashMap<>();
            all.forEach(each -> counts.apply(each).forEach((path, count) -> sums.merge(path, count, Long::sum)));
            return sums;
        }
    }

    /** The reasons to refuse the start. */
    public Obstacles obstacles() {
        return obstacles;
    }

    /** Has a line of the report logged as a warning, and returns it. */
    public String warnOf(String line) {
        warnings.add(line);
        return line;
    }

    public boolean isWarning(String line) {
        return warnings.contains(line);
    }

    /** Ends a report with the {@link #lines}, which take the place of those that only say that a field is dropped. */
    public List<String> completed(List<String> report) {
        Set<String> counted =
                lostFields().stream().map(lost -> lost.owner.nameOf(lost.path)).collect(Collectors.toSet());
        return Stream.concat(
                report.stream()
                        .filter(line -> !line.endsWith(ChangeLines.DROPPED)
                                || !counted.contains(ChangeLines.path(line))),
                lines().stream().map(this::warnOf)).toList();
    }

    /** Includes what the conversion of an actor type or a message class drops, also from now on. */
    public void follow(String owner, FieldChanges changes) {
        follow(new Owner(owner.replace('$', '.'), ""), changes);
    }

    /** As {@link #follow}, for the answers to a question. */
    void followAnswers(String question, FieldChanges changes) {
        follow(new Owner(question.replace('$', '.'), ANSWER), changes);
    }

    private void follow(Owner owner, FieldChanges changes) {
        owners.computeIfAbsent(owner, _ -> new Fields()).all.add(changes);
        String start = owner.nameOf("");
        changes.backfilledBefore(backfilled.stream()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(start.length()))
                .collect(Collectors.toSet()));
    }

    /** Notes that an actor type forgets request ids, as it has no message with one. Returns whether that is new. */
    boolean forgetsRequests(String type) {
        return withoutRequests.add(type);
    }

    /**
     * Notes that an actor type remembers requests which this build would not recognize.
     *
     * @param change sentences that say what has changed, and how to avoid that
     */
    void changesRequestIds(String type, String change) {
        changedIds.put(change, type);
    }

    /**
     * Refuses a start after which a repeated request would take effect again, although its actor type still has ids.
     *
     * @param discardFields as written in the settings
     */
    public void requireSameRequestIds(Set<String> discardFields) {
        changedIds.forEach((change, type) -> {
            Owner owner = new Owner(type, "");
            if (discardFields.stream().noneMatch(written -> owner.isNamed("requests", written))) {
                String name = owner.nameOf("requests");
                obstacles.add(change + ". The start is refused, and nothing was changed. If no client repeats those"
                        + " requests any more, start with"
                        + Discard.FIELDS.with(discardFields, Set.of(name)), Discard.FIELDS, name);
            }
        });
    }

    /**
     * Notes a loss of an actor type that this build lacks.
     *
     * @param what such as {@code timers}
     */
    public void withType(String type, String what) {
        remains.computeIfAbsent(type, _ -> new LinkedHashSet<>()).add(what);
    }

    /** Notes that something else is lost, such as whole instances or messages. The caller warns. */
    public void discarded() {
        discards = true;
    }

    public boolean isEmpty() {
        return !discards && lines().isEmpty();
    }

    /** A line for each field that loses values. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        owners.forEach((owner, fields) -> fields.dropped()
                .forEach((path, count) -> lines.add(owner.nameOf(path) + ": " + values(count) + " dropped")));
        owners.forEach((owner, fields) -> fields.sums(FieldChanges::duplicates)
                .forEach((path, count) -> lines
                        .add(owner.nameOf(path) + ": " + count + (count == 1 ? " duplicate" : " duplicates")
                                + " dropped")));
        return lines;
    }

    private static String values(long count) {
        return count + (count == 1 ? " value" : " values");
    }

    /**
     * Refuses a start that may have taken a renamed field for a removed and a new one.
     *
     * @param discardFields as written in the settings
     */
    public void requireUnambiguous(Set<String> discardFields) {
        StringBuilder findings = new StringBuilder();
        List<String> open = new ArrayList<>();
        String annotation = "";
        for (Map.Entry<Owner, Fields> entry : owners.entrySet()) {
            Owner owner = entry.getKey();
            List<String> added = entry.getValue().added();
            Map<String, Long> dropped = entry.getValue().dropped();
            List<String> paths = dropped.keySet()
                    .stream()
                    .filter(path -> discardFields.stream().noneMatch(written -> owner.isNamed(path, written)))
                    .toList();
            if (paths.isEmpty() || added.isEmpty()) {
                continue;
            }
            findings.append("\n  ")
                    .append(owner.name)
                    .append(" drops ")
                    .append(paths.stream()
                            .map(path -> owner.prefix + path + " (" + values(dropped.getOrDefault(path, 0L))
                                    + ")")
                            .collect(Collectors.joining(", ")))
                    .append(" and adds ")
                    .append(added.stream().map(path -> owner.prefix + path).collect(Collectors.joining(", ")));
            entry.getValue().all.stream()
                    .map(changes -> changes.sketch(paths))
                    .filter(sketch -> !sketch.isEmpty())
                    .findFirst()
                    .ifPresent(sketch -> findings.append("\n  ").append(sketch));
            annotation = open.isEmpty() ? formerly(paths.getFirst(), added) : annotation;
            paths.forEach(path -> open.add(owner.nameOf(path)));
        }
        if (!open.isEmpty()) {
            AmbiguousUpgrade cause = new AmbiguousUpgrade(findings.toString(), annotation,
                    Stream.concat(discardFields.stream().sorted(), open.stream()).collect(Collectors.joining(",")));
            open.forEach(name -> obstacles.needs(Discard.FIELDS, name));
            obstacles.add(new SnapshotException(cause.getMessage() + "\n" + cause.remedy(), cause));
        }
    }

    /**
     * Refuses to drop anything that the settings do not name.
     *
     * @param discardFields as written in the settings
     * @param discardTypes as written in the settings
     */
    public void requireNamed(Set<String> discardFields, Set<String> discardTypes) {
        List<String> findings = new ArrayList<>();
        Set<String> fields = new LinkedHashSet<>();
        for (Lost lost : lostFields()) {
            String name = lost.owner.nameOf(lost.path);
            if (discardFields.stream().noneMatch(written -> lost.owner.isNamed(lost.path, written))
                    && obstacles.needs(Discard.FIELDS, name)) {
                fields.add(name);
                findings.add(name + " (" + lost.what + ")");
            }
        }
        Set<String> types = new LinkedHashSet<>(remains.keySet());
        discardTypes.forEach(written -> types.remove(TypeNames.find(written, List.copyOf(remains.keySet()))));
        types.removeIf(type -> !obstacles.needs(Discard.TYPES, type));
        types.forEach(
                type -> findings.add(type + " (" + String.join(", ", remains.getOrDefault(type, Set.of())) + ")"));
        if (!findings.isEmpty()) {
            obstacles.add(new SnapshotException("This version has no place for stored data: "
                    + String.join(", ", findings) + ". Nothing was changed. To keep it, run a version that has it. To"
                    + " drop it, as when you go back or remove a field, start with"
                    + Discard.FIELDS.with(discardFields, fields) + Discard.TYPES.with(discardTypes, types)));
        }
    }

    private record Lost(Owner owner, String path, String what) {}

    private List<Lost> lostFields() {
        List<Lost> lost = new ArrayList<>();
        owners.forEach((owner, fields) -> fields.dropped()
                .forEach((path, count) -> lost.add(new Lost(owner, path, values(count)))));
        withoutRequests.forEach(type -> lost.add(new Lost(new Owner(type, ""), "requests", REQUESTS)));
        return lost;
    }

    /** Names the getter or component at which a path parts from the new one that is most like it. */
    private static String formerly(String path, List<String> added) {
        String[] names = path.split("\\.", -1);
        int shared = 0;
        for (String other : added) {
            shared = Math.max(shared, Arrays.mismatch(names, other.split("\\.", -1)));
        }
        return "@Formerly(\"" + names[Math.min(shared, names.length - 1)] + "\")";
    }
}
