package io.kay.chaos;

import java.util.SplittableRandom;

/**
 * A line in the history of a {@link Wallet}.
 *
 * @param noise from the clock and a random number, so that a handler that runs again writes another line
 */
record Entry(long order, Kind kind, Route route, int cents, int noise) {

    enum Kind {
        DEBIT, CREDIT, DECLINED, STAMP
    }

    /** Where money is between its debit and its credit. */
    enum Route {
        MESSAGE, TIMER, NAMED_TIMER, ALARM, REPLY, OFFLOAD
    }

    /** order (32 bits) | kind (4) | route (4) | cents (8) | noise (16) */
    long bits() {
        return order << 32 | (long) kind.ordinal() << 28 | route.ordinal() << 24 | cents << 16 | (noise & 0xffff);
    }

    static Entry of(long bits) {
        int low = (int) bits;
        return new Entry(bits >>> 32, Kind.values()[low >>> 28], Route.values()[low >>> 24 & 15], low >>> 16 & 0xff,
                low & 0xffff);
    }

    /** The digest of a history that ends with this. */
    long digest(long before) {
        return new SplittableRandom(before ^ bits()).nextLong();
    }

    int change() {
        return kind == Kind.DEBIT ? -cents : cents;
    }
}
