package io.kay.internal.dispatch.plain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Random uses of a collection. Equal seeds and contents give equal uses, whoever implements the collection. */
final class CollectionEdits {

    /** Sizes are spread evenly over the powers of two up to this one, so no threshold has to be known here. */
    private static final double LARGEST_POWER = 12;

    private final SplittableRandom random;
    private long seen;

    CollectionEdits(long seed) {
        random = new SplittableRandom(seed);
    }

    /** A digest of all that the collections have returned. */
    long seen() {
        return seen;
    }

    private void see(Object result) {
        seen = 31 * seen + String.valueOf(result).hashCode();
    }

    private int number() {
        return random.nextInt(8) == 0 ? random.nextInt(5) : random.nextInt(-1_000_000, 1_000_000);
    }

    private int amount() {
        return (int) Math.pow(2, random.nextDouble(LARGEST_POWER));
    }

    private void repeat(Runnable use) {
        for (int left = random.nextInt(4) == 0 ? 1 + amount() / 8 : 1; left > 0; left--) {
            use.run();
        }
    }

    private <E> List<E> many(IntFunction<E> element) {
        return IntStream.range(0, amount()).mapToObj(_ -> element.apply(number())).toList();
    }

    /** Gives elements of which about half are among the present ones. */
    private <E> Supplier<E> candidates(Collection<E> present, IntFunction<E> element) {
        List<E> copy = new ArrayList<>(present);
        return () -> copy.isEmpty() || random.nextBoolean() ? element.apply(number())
                : copy.get(random.nextInt(copy.size()));
    }

    <E> void use(List<E> list, IntFunction<E> element) {
        Supplier<E> fresh = () -> element.apply(number());
        switch (list.isEmpty() ? 0 : random.nextInt(16)) {
            case 0, 1 -> list.addAll(random.nextInt(list.size() + 1), many(element));
            case 2 -> repeat(() -> list.add(fresh.get()));
            case 3 -> repeat(() -> list.addFirst(fresh.get()));
            case 4 -> repeat(() -> list.add(random.nextInt(list.size()), fresh.get()));
            case 5 -> repeat(() -> see(list.isEmpty() ? "" : list.removeFirst()));
            case 6 -> repeat(() -> see(list.isEmpty() ? "" : list.removeLast()));
            case 7 -> repeat(() -> see(list.isEmpty() ? "" : list.remove(random.nextInt(list.size()))));
            case 8 -> repeat(() -> see(list.set(random.nextInt(list.size()), fresh.get())));
            case 9 -> repeat(() -> list.add(list.removeFirst()));
            case 10 -> see(list.indexOf(candidates(list, element).get()));
            case 11 -> {
                int from = random.nextInt(list.size());
                list.subList(from, Math.min(list.size(), from + amount())).clear();
            }
            case 12 -> list.sort(Comparator.comparing(String::valueOf));
            default -> thin(list);
        }
        see(list.size());
    }

    <E> void use(Set<E> set, IntFunction<E> element) {
        Supplier<E> candidate = candidates(set, element);
        switch (set.isEmpty() ? 0 : random.nextInt(9)) {
            case 0, 1 -> see(set.addAll(many(element)));
            case 2, 3 -> repeat(() -> see(set.add(candidate.get())));
            case 4, 5 -> repeat(() -> see(set.remove(candidate.get())));
            case 6 -> see(set.removeAll(new HashSet<>(many(_ -> candidate.get()))));
            default -> thin(set);
        }
        repeat(() -> see(set.contains(candidate.get())));
        see(set.size());
    }

    <K, V> void use(Map<K, V> map, IntFunction<K> key, IntFunction<V> value) {
        Supplier<K> candidate = candidates(map.keySet(), key);
        switch (map.isEmpty() ? 0 : random.nextInt(10)) {
            case 0, 1 -> {
                Map<K, V> added = new LinkedHashMap<>();
                many(key).forEach(each -> added.put(each, value.apply(number())));
                map.putAll(added);
            }
            case 2, 3, 4 -> repeat(() -> see(map.put(candidate.get(), value.apply(number()))));
            case 5, 6 -> repeat(() -> see(map.remove(candidate.get())));
            case 7 -> map.replaceAll((_, old) -> random.nextInt(20) == 0 ? value.apply(number()) : old);
            default -> thin(random.nextBoolean() ? map.entrySet() : map.values());
        }
        repeat(() -> see(map.get(candidate.get())));
        see(map.size());
    }

    private void thin(Collection<?> elements) {
        int kept = amount();
        int size = elements.size();
        switch (random.nextInt(8)) {
            case 0 -> elements.clear();
            case 1, 2 -> see(elements.removeIf(each -> Math.floorMod(String.valueOf(each).hashCode(), size) >= kept));
            default -> {
                boolean atFront = random.nextBoolean();
                for (Iterator<?> cursor = elements.iterator(); cursor.hasNext();) {
                    see(cursor.next());
                    if (atFront ? elements.size() > kept : random.nextInt(size) >= kept) {
                        cursor.remove();
                    }
                }
            }
        }
    }
}
