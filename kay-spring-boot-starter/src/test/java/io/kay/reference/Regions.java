package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tables of properties or meters. The page decides how they are grouped: the name of a region lists prefixes, and each
 * row goes to the region with the longest prefix of its name.
 */
final class Regions {

    /** Names of properties, tables and classes, annotations, addresses, paths and assignments. */
    private static final Pattern CODE = Pattern.compile("""
            (?<![\\w/])(?:
                (?:kay|spring|management)[._-][\\w.=-]*\\w | \\w+=\\w+ | https://[\\w.]*\\w | /[a-z]+ | host:port
                | @\\w* | [A-Z][a-z]+(?:\\.\\w+|(?:[A-Z][a-z]+)+) | [a-z]+[A-Z][a-z]+
            )(?<!WebSocket)(?!\\w)""", Pattern.COMMENTS);

    private Regions() {}

    /** Fails unless each row stands in its region, and each region has a row. */
    static <T> void verify(GeneratedPage page, List<String> header, Collection<T> rows, Function<T, String> name,
            Function<T, List<String>> cells) {
        List<String> regions = page.regions();
        Map<String, List<T>> grouped =
                rows.stream().collect(Collectors.groupingBy(row -> regionOf(name.apply(row), regions)));

        assertThat(grouped).containsOnlyKeys(regions);
        grouped.forEach((region, own) -> page.verify(region, table(header, own.stream().map(cells).toList())));
    }

    /** Without the columns that are empty in all rows. */
    private static String table(List<String> header, List<List<String>> rows) {
        List<Integer> used = IntStream.range(0, header.size())
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).isEmpty()))
                .boxed()
                .toList();
        return GeneratedPage.table(used.stream().map(header::get).toList(),
                rows.stream().map(row -> used.stream().map(row::get).toList()).toList());
    }

    private static String regionOf(String name, List<String> regions) {
        return regions.stream()
                .flatMap(region -> Stream.of(region.split(" ")).map(prefix -> Map.entry(prefix, region)))
                .filter(entry -> (name + ".").startsWith(entry.getKey() + "."))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .map(Map.Entry::getValue)
                .orElseThrow(() -> new AssertionError("No region of the page has a prefix of " + name));
    }

    /** Descriptions are plain text, as IDEs and registries show no markup. */
    static String markdown(String description) {
        return CODE.matcher(description).replaceAll(found -> Matcher.quoteReplacement(code(found.group())));
    }

    static String code(String text) {
        return "`" + text + "`";
    }
}
