package io.kay.internal.dispatch.plain;

import java.util.List;
import java.util.Random;

/** The source of a plain class whose random handlers hide in many ways that they change elements. */
final class RandomLoops {

    private static final List<String> COLLECTIONS = List.of("list", "map.values()", "set", "list.reversed()");

    /** Each is a {@code Consumer<Item>}. */
    private static final List<String> CHANGES = """
            each -> each.count += n
            each -> each.part.weight += n
            each -> each.marks.add(n)
            each -> total += each.count
            Item::bump
            this::bump
            bean::bump
            bean.current()
            bean.all().get((int) n % 2)
            Bean.SHARED
            new Consumer<Item>() { public void accept(Item each) { each.count -= n; } }
            """.lines().toList();

    /** Each applies the change {@code ?} to some elements of {@code #}; every second one after its loop. */
    private static final List<String> LOOPS = """
            for (Item next : #) { if (picks(next, n)) { Consumer<Item> change = ?; change.accept(next); } }
            #.stream().filter(each -> picks(each, n)).toList().forEach(?);
            #.stream().filter(each -> picks(each, n)).forEach(?);
            #.stream().filter(each -> picks(each, n)).toList().iterator().forEachRemaining(?);
            bean.apply(#, each -> picks(each, n), ?);
            #.stream().filter(each -> picks(each, n)).max(Comparator.comparing(each -> each.number % 600)).ifPresent(?);
            """.lines().toList();

    /** Each loop has a handler. The seed picks their changes, and two seeds in a row have all. */
    static final int HANDLERS = LOOPS.size();

    private RandomLoops() {}

    static String source(long seed) {
        Random random = new Random(seed);
        int firstLoop = random.nextInt(LOOPS.size());
        StringBuilder handlers = new StringBuilder();
        for (int number = 0; number < HANDLERS; number++) {
            String loop = LOOPS.get((firstLoop + number) % LOOPS.size())
                    .replace("#", COLLECTIONS.get(random.nextInt(COLLECTIONS.size())))
                    .replace("?", CHANGES.get(Math.floorMod(seed * HANDLERS + number, CHANGES.size())));
            handlers.append("public void h%d(long n) { %s bean.collectAll(); }\n".formatted(number, loop));
        }
        return """
                @ActorType(partitions = 1)
                public class Stock {
                    public static class Part { public long weight; }
                    public static class Item {
                        public int number;
                        public long count;
                        public String text = "x".repeat(9000);
                        public Part part = new Part();
                        public List<Long> marks = new ArrayList<>();
                        void bump() { count++; }
                        @Override public String toString() { return number + ":" + count + "/" + part.weight + marks; }
                    }
                    public static class Bean {
                        static final Consumer<Item> SHARED = each -> each.count += 1000;
                        void bump(Item each) { each.count += 10; }
                        Consumer<Item> current() { return each -> each.count += 100; }
                        List<Consumer<Item>> all() { return List.of(Item::bump, each -> each.part.weight--); }
                        void apply(Collection<Item> items, Predicate<Item> picks, Consumer<Item> change) {
                            items.stream().filter(picks).forEach(change);
                        }
                        void collect() { io.kay.internal.dispatch.plain.LoopRun.collect(); }
                        void collectAll() { io.kay.internal.dispatch.plain.LoopRun.collectAll(); }
                    }

                    private final Bean bean = new Bean();
                    @Key private String name;
                    private long total;
                    private List<Item> list = new ArrayList<>();
                    private Map<Integer, Item> map = new TreeMap<>();
                    private Set<Item> set = new LinkedHashSet<>();

                    private static Item item(int number) { Item item = new Item(); item.number = number; return item; }
                    private void bump(Item each) { each.count += ++total; }
                    private boolean picks(Item each, long n) { bean.collect(); return each.number %% 41 == n %% 41; }

                    public void grow(long n) {
                        for (int i = 0; i < n; i++) {
                            int number = list.size();
                            list.add(item(number));
                            map.put(number, item(number));
                            set.add(item(number));
                        }
                    }
                    public String shown(long n) {
                        return total + " " + (n == 0 ? list : n == 1 ? map.values() : set).stream().toList();
                    }
                %s}
                """.formatted(handlers);
    }
}
