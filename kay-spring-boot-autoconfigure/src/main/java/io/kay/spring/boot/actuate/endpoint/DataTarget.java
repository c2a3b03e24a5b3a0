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

    /** A paragraph that begins with a method and a path is a row of {@code docs/reference/routes.md}. */
    enum Route {
        /**
         * {@code GET kay/access}: Says whether the caller sees values and may write, and gives each type's number and
         * key field.
         */
        ACCESS,
        /**
         * {@code GET kay/types/{type}/find}: Finds instances, and counts all matches. {@code offset} is at most
         * 100,000. With {@code shared=true}, equal requests within a second get one result. {@code explain=true} says
         * whether an index is used.
         *
         * <p>To explain a query, it is run once more.
         */
        FIND,
        /** {@code GET kay/types/{type}/conditions}: Lists the names that the caller may use in {@code where}. */
        CONDITIONS,
        /**
         * {@code GET kay/types/{type}/groups}, {@code GET kay/types/{type}/groups/{field}}: Counts matches by a field,
         * with sum, mean, minimum and maximum of the field {@code sum}. {@code order} is {@code key} or {@code count}.
         * {@code limit} is at most 100,000, by default 1000.
         *
         * <p>Sums of whole numbers and decimals are exact, with any number of digits. JavaScript's {@code JSON.parse}
         * and older versions of {@code jq} round them to 17.
         */
        GROUPS,
        /**
         * {@code GET kay/hot}, {@code GET kay/backlogged}, {@code GET kay/large}, {@code GET kay/types/{type}/hot},
         * {@code GET kay/types/{type}/backlogged}, {@code GET kay/types/{type}/large}: Ranks instances by calls,
         * waiting messages or bytes. {@code limit} is at most 100, by default 10.
         */
        RANKING,
        /**
         * {@code GET kay/types/{type}/column}, {@code GET kay/types/{type}/column/{field}}: Gives a byte for each slot.
         * The range is by default that of the values; {@code trim=true} leaves out outliers.
         *
         * <p>To compress columns, add {@code application/octet-stream} to {@code server.compression.mime-types}.
         */
        COLUMN,
        /**
         * {@code GET kay/types/{type}/column/{field}/events}: Streams a column every 1 to 60 seconds. Write {@code -}
         * for no field.
         *
         * <p>A slow reader misses pictures, so nothing piles up.
         */
        COLUMN_EVENTS,
        /** {@code GET kay/types/{type}/instances/{id}/events}: Streams what the instance handles, changes and sends. */
        INSTANCE_EVENTS,
        /** {@code GET kay/types/{type}/keys/{key}/events}: Streams what the instance handles, changes and sends. */
        KEY_EVENTS,
        /**
         * {@code GET kay/keys}: Gives the keys of up to 100 ids, separated by commas. Dead ids and masked keys are left
         * out.
         */
        KEYS,
        /** {@code GET kay/types/{type}/export.csv}: Exports the matches as CSV, by default all. */
        CSV,
        /** {@code GET kay/types/{type}/export.jsonl}: Exports the matches as JSON Lines, by default all. */
        JSON_LINES,
        /** {@code GET kay/types/{type}/history}: The recorded changes of an instance, the newest first. */
        HISTORY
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

    private static @Nullable DataTarget ofType(@Nullable Integer domain, List<String> given) {
        List<String> path = EncodedKey.decode(given);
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
            case "history/3/" -> Route.HISTORY;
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
