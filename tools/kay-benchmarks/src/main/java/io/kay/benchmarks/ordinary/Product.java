package io.kay.benchmarks.ordinary;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The type with many instances. It has nine fields, and its first message creates it. The plain objects have this class too. */
@ActorType
@SuppressWarnings("UnusedVariable") // kay reads the key
class Product {

    enum State {
        DRAFT, LISTED, SOLD_OUT;

        /** Its number in SQL and in digests. */
        @SuppressWarnings("EnumOrdinal") // nothing stores it beyond a run
        int code() {
            return ordinal();
        }
    }

    /** What a list shows of a product. */
    record Listing(long serial, String name, int stock, State state) {

        long digest() {
            return Digests.of(serial, name.hashCode(), stock, state.code());
        }
    }

    static final int SHELVES = 5000;
    static final int RECENT = 8;
    static final List<String> REGIONS = List.of("north", "south", "overseas");

    private static final long SPREAD = 2_654_435_761L;

    /** The columns that queries read, with the values that {@link #describe} gives them for each {@code i}. */
    static final String SQL = """
            i as serial, 'product-' || (i * $ % 1019) as name, (i * $ % 10000019 * 0.01)::decimal(9, 2) as price,
            (i * $ % 1009 % 100)::integer as stock, (i * $ % 1013 % 3)::tinyint as state,
            (i * $ % 1000003 % 5000)::integer as shelf""".replace("$", Long.toString(SPREAD));

    @Key private long serial;
    private String name = "";
    private BigDecimal price = BigDecimal.ZERO;
    private int stock;
    private State state = State.DRAFT;
    private int shelf;
    private long views;
    private List<Integer> recent = new ArrayList<>();
    private Map<String, Integer> sales = new HashMap<>();

    public void describe(long i) {
        long mixed = i * SPREAD;
        name = "product-" + mixed % 1019;
        price = BigDecimal.valueOf(mixed % 10_000_019, 2);
        stock = (int) (mixed % 1009 % 100);
        state = State.values()[(int) (mixed % 1013 % 3)];
        shelf = (int) (mixed % 1_000_003 % SHELVES);
        for (int day = 0; day < RECENT; day++) {
            recent.add(stock + day);
        }
        for (String region : REGIONS) {
            sales.put(region, stock);
        }
    }

    public void view(int times) {
        views += times;
    }

    public void note(int sold) {
        recent.add(sold + stock);
        recent.removeFirst();
    }

    public void sell(String region) {
        sales.merge(region, 1, Integer::sum);
    }

    /** Covers all that the handlers change after {@link #describe}. */
    public long digest() {
        return Digests.of(shelf, views, recent.hashCode(), sales.hashCode());
    }

    public String name() {
        return name;
    }

    public BigDecimal price() {
        return price;
    }

    public int stock() {
        return stock;
    }

    public State state() {
        return state;
    }

    public int shelf() {
        return shelf;
    }
}
