package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** The build fails where state would lose what the class of a collection does. */
@Slow
class CollectionClassesTest {

    @TempDir private Path directory;

    @Test
    void aClassThatMattersIsRefusedAndNoOther() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import java.util.concurrent.*;
                        @ActorType public class Cart {
                            private Map<Long, Long> bids = new TreeMap<>(Comparator.reverseOrder()); // Cart.bids … comparator
                            private Set<String> names = new TreeSet<>();     // order of TreeSet … `new LinkedHashSet<>()` … sort where
                            private Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);   // order of EnumSet
                            private Map<Long, Long> steps = new LinkedHashMap<>();           // insertion order
                            private Map<Long, Long> recent = new LinkedHashMap<>(9, 1, true);          // access order
                            private Set<Long> same = Collections.newSetFromMap(new IdentityHashMap<>()); // identity
                            private List<Long> safe = new CopyOnWriteArrayList<>();          // loop over a copy
                            private Collection<Long> once = new HashSet<>();                 // declare the field as a Set
                            public static class Shelf { Set<String> tags = new TreeSet<>(); } // Cart.Shelf.tags … TreeSet
                            private Shelf shelf;
                            private Map<Long, Set<Long>> nested;
                            void nest() { nested.computeIfAbsent(1L, _ -> new TreeSet<>()); } // Cart.nested … TreeSet
                            private Set<String> collected, local, replaced;
                            private Map<Long, Long> bounded;
                            void assign() {
                                collected = names.stream().collect(Collectors.toCollection(TreeSet::new)); // Cart.collected
                                Set<String> next = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
                                local = next;                                                // Cart.local … comparator
                                bounded = new LinkedHashMap<>() {                            // subclass of LinkedHashMap
                                    @Override protected boolean removeEldestEntry(Map.Entry<Long, Long> e) { return true; }
                                };
                                for (Long each : safe) safe.remove(each);
                            }
                            void add(String s) { names.add(s); Collections.addAll(days, DayOfWeek.MONDAY); collected.add(s); }
                            String show() { return "" + names + days + steps + collected + sorted + linked + list + plain + waived; }

                            private Map<Long, Long> sorted = new TreeMap<>(), plain = new ConcurrentHashMap<>();
                            private Map<Long, Long> onlyLookedUp = new LinkedHashMap<>();
                            @SuppressWarnings("kay") private Map<Long, Long> waived = new LinkedHashMap<>();
                            private Set<String> linked = new LinkedHashSet<>(), onlyAsked = new TreeSet<>();
                            private List<String> list = List.of();
                            boolean has() { return onlyLookedUp.containsKey(1L) || !onlyAsked.add(""); }
                            long sum() { return onlyLookedUp.values().stream().mapToLong(n -> n).sum(); }
                            Object copies() { return List.of(Map.copyOf(onlyLookedUp), onlyAsked.stream().sorted().toList()); }
                            public Set<String> replace(List<String> all) { replaced = new TreeSet<>(all); return replaced; }
                            @io.kay.value.ConvertedBy(Tags.class) @SuppressWarnings("serial")
                            public static class Tags extends TreeSet<String> {
                                public static String toStored(Tags tags) { return ""; }
                                public static Tags fromStored(String text) { return new Tags(); }
                            }
                            private Tags converted = new Tags();
                            void sort() { list = new ArrayList<>(new TreeSet<>(list)); }
                            void copy() { list = com.google.common.collect.ImmutableList.copyOf(list); }
                        }
                        """);
    }
}
