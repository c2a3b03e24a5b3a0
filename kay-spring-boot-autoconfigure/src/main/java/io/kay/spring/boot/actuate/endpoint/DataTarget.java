package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the path of a request to {@link KayDataRoutes} addresses.
 *
 * @param domain null for all
 * @param name of a field, or an id or a key
 */
record DataTarget(@Nullable Integer domain, String type, Route route, @Nullable String name) {

    enum Route {
        ACCESS, FIND, CONDITIONS, GROUPS, RANKING, COLUMN, COLUMN_EVENTS, INSTANCE_EVENTS, KEY_EVENTS, KEYS, CSV,
        JSON_LINES
    }

    /** Null if the path is left to {@link Target}. */
    static @Nullable DataTarget parse(List<String> path) {
        if (path.equals(List.of("access"))) {
            return new DataTarget(null, "", Route.ACCESS, null);
        }
        if (path.equals(List.of("keys"))) {
            return new DataTarget(null, "", Route.KEYS, null);
        }
        if (Target.parse(path.toArray(String[]::new)) instanceof Target.OfDomain(int number, Target _)) {
            return ofType(number, path.subList(3, path.size()));
        }
        return ofType(null, path.indexOf("cluster") == 0 ? path.subList(1, path.size()) : path);
    }

    private static @Nullable DataTarget ofType(@Nullable Integer domain, List<String> path) {
        DataTarget ranking = Rankings.parse(domain, path);
        if (ranking != null) {
            return ranking;
        }
        if (path.size() < 3 || path.size() > 5 || !path.getFirst().equals("types")) {
            return null;
        }
        String name = path.size() > 3 ? path.get(3) : null;
        Route route = switch (path.get(2) + "/" + path.size() + "/" + (path.size() > 4 ? path.get(4) : "")) {
            case "find/3/" -> Route.FIND;
            case "conditions/3/" -> Route.CONDITIONS;
            case "groups/3/", "groups/4/" -> Route.GROUPS;
            case "column/3/", "column/4/" -> Route.COLUMN;
            case "column/5/events" -> Route.COLUMN_EVENTS;
            case "instances/5/events" -> Route.INSTANCE_EVENTS;
            case "keys/5/events" -> Route.KEY_EVENTS;
            case "export.csv/3/" -> Route.CSV;
            case "export.jsonl/3/" -> Route.JSON_LINES;
            default -> null;
        };
        return route == null ? null : new DataTarget(domain, path.get(1), route, name);
    }

    @Nullable
    String field() {
        return "-".equals(name) ? null : name;
    }
}
