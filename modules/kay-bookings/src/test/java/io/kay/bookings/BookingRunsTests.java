package io.kay.bookings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.bookings.BookingRun.Seen;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Bookings keep their promises in seeded runs with crashes and moves. */
@Slow
class BookingRunsTests {

    @Test
    void eachBookingIsDoneWhollyOrNotAtAll() {
        Seeds.of(BookingRunsTests.class, 2, 6).forEach(BookingRun::run);
    }

    @Test
    void theRunsComeAcrossEachKindOfTrouble() throws IOException {
        Set<Seen> missing = EnumSet.allOf(Seen.class);
        for (long seed = 0; seed < 30 && !missing.isEmpty(); seed++) {
            missing.removeAll(BookingRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
