package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.google.common.collect.testing.ListTestSuiteBuilder;
import com.google.common.collect.testing.MapTestSuiteBuilder;
import com.google.common.collect.testing.SampleElements;
import com.google.common.collect.testing.SetTestSuiteBuilder;
import com.google.common.collect.testing.TestListGenerator;
import com.google.common.collect.testing.TestMapGenerator;
import com.google.common.collect.testing.TestStringSetGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.ListFeature;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.features.SetFeature;
import junit.framework.TestResult;
import junit.framework.TestSuite;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Runs Guava's tests of the contracts of {@code java.util} on each kind of stored collection, inside a handler. */
@Slow
class ViewsTest {

    record Line(int pieces, @MaxLength(5) String sku) {}

    /** Two of them are more than a flat collection holds. */
    record Sheet(int number, @MaxLength(1100) String text) {}

    @ActorType(partitions = 1)
    static class Shelves {

        private List<Integer> ints;
        private List<Long> longs;
        private List<Double> doubles;
        private List<String> texts;
        private List<Id<Shelves>> ids;
        private List<Line> lines;
        private List<UUID> uuids;
        private Set<String> words;
        private Map<String, Long> counts;
        private Map<Long, Line> byNumber;
        private Map<Integer, String> names;
        private Map<Id<Shelves>, Integer> byId;
        @MaxLength(20) private List<Integer> bounded;
        private List<Sheet> sheets;
        private Map<Long, Sheet> sheetsByNumber;

        public List<String> failures() {
            TestResult result = new TestResult();
            for (TestSuite suite : List.of(list("ints", ints, i -> i), list("longs", longs, i -> (long) i),
                    list("doubles", doubles, i -> i / 2.0), list("texts", texts, i -> "t" + i),
                    list("ids", ids, Id::new),
                    list("lines", lines, i -> new Line(i, "s")), list("uuids", uuids, i -> new UUID(i, i)),
                    list("bounded", bounded, i -> i), set(words, 0),
                    map("counts", counts, i -> Map.entry("k" + i, (long) i)),
                    map("byNumber", byNumber, i -> Map.entry((long) i, new Line(i, "s"))),
                    map("names", names, i -> Map.entry(i, "n" + i)),
                    map("byId", byId, i -> Map.entry(new Id<>(i), i)))) {
                suite.run(result);
            }
            // A few of these elements lie on either side of the sizes at which pages begin and end.
            for (int length : new int[] {900, 1400, 2000, 4200}) {
                String padding = "x".repeat(length);
                list("long texts", texts, i -> i + padding).run(result);
                set(words, length).run(result);
                map("long keys", counts, i -> Map.entry(i + padding, (long) i)).run(result);
                map("long names", names, i -> Map.entry(i, i + padding)).run(result);
            }
            list("sheets", sheets, i -> new Sheet(i, "s")).run(result);
            map("sheetsByNumber", sheetsByNumber, i -> Map.entry((long) i, new Sheet(i, "s"))).run(result);
            // Short elements are tested as a range in a long list, where a leaf ends.
            for (int others : new int[] {511, 5000}) {
                list("among longs", range(longs, others, -1L), i -> (long) i).run(result);
                list("among ints", range(ints, 2 * others, -1), i -> i).run(result);
                list("among texts", range(texts, others, "-"), i -> "t" + i).run(result);
            }
            assertThat(result.runCount()).isGreaterThan(5000);
            return Stream.of(result.errors(), result.failures())
                    .flatMap(each -> Collections.list(each).stream())
                    .map(failure -> failure.failedTest() + ": " + failure.thrownException())
                    .toList();
        }
    }

    @Test
    void theViewsKeepTheContractsOfListSetAndMap() {
        try (ActorTestKit kay = ActorTestKit.of(Shelves.class).inOrder()) {
            Actors<Shelves> shelves = kay.actors(Shelves.class);

            assertThat(shelves.of(shelves.create()).failures()).isEmpty();
        }
    }

    /** The sublists of {@code AbstractList} do not always fail fast, so that is not asked of them. */
    private static <E> Supplier<List<E>> range(List<E> view, int others, E other) {
        view.clear();
        view.addAll(Collections.nCopies(others, other));
        return () -> view.subList(499, 499 + view.size() - others);
    }

    private static <E> SampleElements<E> five(IntFunction<E> sample) {
        return new SampleElements<>(sample.apply(2), sample.apply(1), sample.apply(3), sample.apply(5),
                sample.apply(4));
    }

    @SuppressWarnings("unchecked")
    private static <E> E[] array(E like, int length) {
        return (E[]) Array.newInstance(like instanceof Map.Entry ? Map.Entry.class : like.getClass(), length);
    }

    private static <E> TestSuite list(String name, List<E> view, IntFunction<E> sample) {
        return list(name, () -> view, sample, CollectionFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION);
    }

    private static <E> TestSuite list(String name, Supplier<List<E>> views, IntFunction<E> sample,
            CollectionFeature... features) {
        return ListTestSuiteBuilder.using(new TestListGenerator<E>() {
            @Override
            public SampleElements<E> samples() {
                return five(sample);
            }

            @Override
            @SuppressWarnings("unchecked")
            public List<E> create(Object... elements) {
                List<E> view = views.get();
                view.clear();
                view.addAll((List<E>) Arrays.asList(elements));
                return view;
            }

            @Override
            public E[] createArray(int length) {
                return array(sample.apply(1), length);
            }

            @Override
            public Iterable<E> order(List<E> inserted) {
                return inserted;
            }
        })
                .named(name)
                .withFeatures(ListFeature.GENERAL_PURPOSE, CollectionSize.ANY, CollectionFeature.KNOWN_ORDER,
                        CollectionFeature.ALLOWS_NULL_QUERIES)
                .withFeatures(features)
                .createTestSuite();
    }

    private static TestSuite set(Set<String> view, int padding) {
        return SetTestSuiteBuilder.using(new TestStringSetGenerator() {
            @Override
            public SampleElements<String> samples() {
                return five(i -> i + "x".repeat(padding));
            }

            @Override
            public Set<String> create(String[] elements) {
                view.clear();
                Collections.addAll(view, elements);
                return view;
            }
        })
                .named("words")
                .withFeatures(SetFeature.GENERAL_PURPOSE, CollectionSize.ANY, CollectionFeature.KNOWN_ORDER,
                        CollectionFeature.ALLOWS_NULL_QUERIES, CollectionFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION)
                .createTestSuite();
    }

    private static <K, V> TestSuite map(String name, Map<K, V> view, IntFunction<Map.Entry<K, V>> sample) {
        return MapTestSuiteBuilder.using(new TestMapGenerator<K, V>() {
            @Override
            public SampleElements<Map.Entry<K, V>> samples() {
                return five(sample);
            }

            @Override
            @SuppressWarnings("unchecked")
            public Map<K, V> create(Object... entries) {
                view.clear();
                Stream.of(entries)
                        .map(entry -> (Map.Entry<K, V>) entry)
                        .forEach(entry -> view.put(entry.getKey(), entry.getValue()));
                return view;
            }

            @Override
            public Map.Entry<K, V>[] createArray(int length) {
                return array(sample.apply(1), length);
            }

            @Override
            public K[] createKeyArray(int length) {
                return array(sample.apply(1).getKey(), length);
            }

            @Override
            public V[] createValueArray(int length) {
                return array(sample.apply(1).getValue(), length);
            }

            @Override
            public Iterable<Map.Entry<K, V>> order(List<Map.Entry<K, V>> inserted) {
                return inserted.stream().sorted(Comparator.comparing(entry -> String.valueOf(entry.getKey()))).toList();
            }
        })
                .named(name)
                .withFeatures(MapFeature.GENERAL_PURPOSE, CollectionSize.ANY, CollectionFeature.KNOWN_ORDER,
                        CollectionFeature.SUPPORTS_ITERATOR_REMOVE, MapFeature.ALLOWS_ANY_NULL_QUERIES,
                        MapFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION)
                .createTestSuite();
    }
}
