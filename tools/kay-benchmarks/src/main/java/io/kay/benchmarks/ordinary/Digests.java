package io.kay.benchmarks.ordinary;

import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

import io.kay.benchmarks.ordinary.Product.Listing;
import io.kay.benchmarks.ordinary.Product.State;

/** Reduces results to numbers that all sides must agree on. A sum of digests ignores the order. */
final class Digests {

    private static final long ODD = 0x9E37_79B9_7F4A_7C15L;

    private Digests() {}

    static long of(long... values) {
        long digest = 0;
        for (long value : values) {
            digest = Long.rotateLeft((digest + value) * ODD, 29);
        }
        return digest;
    }

    static LongSupplier known(long digest) {
        return () -> digest;
    }

    static LongSupplier inAnyOrder(List<Listing> listings) {
        return () -> listings.stream().mapToLong(Listing::digest).sum();
    }

    static LongSupplier inOrder(List<Listing> listings) {
        return () -> of(listings.stream().mapToLong(Listing::digest).toArray());
    }

    static LongSupplier ofCounts(Map<State, Long> counts) {
        return () -> counts.entrySet()
                .stream()
                .mapToLong(group -> of(group.getKey().code(), group.getValue()))
                .sum();
    }
}
