package io.kay.spring.boot.actuate.endpoint;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Spelling;
import io.kay.spring.boot.actuate.repair.ParameterCheck;

/** The parameters of each route. One that was ignored would make an answer look filtered, or a change apply to all. */
final class KnownParameters {

    private static final int MAX_SHOWN = 64;

    private KnownParameters() {}

    static void require(DataTarget.Route route, Collection<String> given) {
        require(given, withSeconds(switch (route) {
            case FIND -> List.of("where", "order", "fields", "offset", "limit", "shared", "explain");
            case CONDITIONS -> List.of();
            case HISTORY -> List.of("key", "id", "before", "limit");
            case GROUPS -> List.of("where", "sum", "order", "limit", "shared");
            case RANKING -> List.of("limit", "shared");
            case COLUMN -> List.of("where", "from", "to", "trim", "shared");
            case COLUMN_EVENTS -> List.of("where", "from", "to", "trim", "interval");
            case KEYS -> List.of("ids");
            case CSV -> List.of("where", "order", "fields", "offset", "limit", "raw", "excel", "decimal");
            case JSON_LINES -> List.of("where", "order", "fields", "offset", "limit", "raw");
            case ACCESS, INSTANCE_EVENTS, KEY_EVENTS -> List.of();
        }));
    }

    static void requireForRead(List<String> path, Collection<String> given) {
        List<String> known = toRead(path);
        if (known != null) {
            require(given, withSeconds(known));
        }
    }

    static void requireForChange(Target target, Collection<String> given) {
        switch (target) {
            case Target.OfDomain(int _, Target below) -> requireForChange(below, given);
            case Target.Repair _ -> require(given, List.of("action"));
            case Target.Parked _ -> require(given, List.of("action"));
            case Target.Panics _,Target.AllParked _ -> require(given, List.of("action", "type", "exception"));
            case Target.Domain _ -> require(given, List.of("action", "machine"));
            case Target.Panic _,Target.Timer _,Target.Snapshots _,Target.Cluster _,Target.Machine _,Target.Voters _ ->
                require(given, List.of("action"));
            default -> {
                // there is nothing to change, which is the better answer
            }
        }
    }

    /** Null if there is no such route, which is the better answer. */
    private static @Nullable List<String> toRead(List<String> path) {
        return switch (Target.parse(path.toArray(String[]::new))) {
            case Target.OfDomain _ -> toRead(path.subList(3, path.size()));
            case Target.OfAll _ -> toRead(path.subList(1, path.size()));
            case Target.Instances _,Target.Timers _ -> List.of("cursor", "limit");
            case Target.Pages _,Target.DeadLetters _,Target.Panics _,Target.AllParked _ -> List.of("limit");
            case Target.Watch _ -> List.of("events");
            case Target.Statistics _ -> List.of("buckets");
            case Target.Repair _ -> List.of("limit");
            case Target.Top _ -> List.of("k", "order");
            case Target.Queue _ -> List.of("messages");
            case Target.Nothing _,Target.NothingOfType _ -> null;
            default -> List.of();
        };
    }

    /** In a cluster it extends the wait for another machine on any route, and a client cannot know where that is. */
    private static List<String> withSeconds(List<String> known) {
        return Stream.concat(known.stream(), Stream.of("seconds")).toList();
    }

    static void require(Collection<String> given, List<String> known) {
        ParameterCheck.firstUnknown(given, known).ifPresent(name -> {
            String shown = name.substring(0, Math.min(name.length(), MAX_SHOWN)).replaceAll("\\p{Cntrl}", "?");
            throw new IllegalArgumentException("This route has no parameter '" + shown + "'"
                    + Spelling.hint(name, known) + "; it takes " + String.join(", ", known));
        });
    }
}
