package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.RequestConflictException;
import io.kay.requests.Sales.Voucher;
import io.kay.requests.Sales.Voucher.Line;
import io.kay.requests.Sales.Voucher.Quote;
import io.kay.test.ActorTestKit;

/** What makes a message the same as an earlier one, for request ids and for named timers. */
class SameMessageTest {

    private static final Quote FIRST = quote("10.50", "0.00", 0.0, Double.NaN, false);
    private static final List<Quote> EQUAL = List.of(quote("10.5", "0", 0.0, Double.NaN, false),
            quote("1.05E+1", "0E+30", 0.0, Double.NaN, false), quote("10.50", "0.00", -0.0, Double.NaN, false),
            quote("10.50", "0.00", 0.0, Double.longBitsToDouble(-1), false),
            quote("10.50", "0.00", 0.0, Double.NaN, true));
    private static final List<Quote> OTHER = List.of(quote("105", "0.00", 0.0, Double.NaN, false),
            quote("10.50", "0.000000001", 0.0, Double.NaN, false), quote("0.00", "10.50", 0.0, Double.NaN, false),
            quote("10.50", "0.00", 1.0, Double.NaN, false), quote("10.50", "0.00", 0.0, 0.0, false));

    @AutoClose private final ActorTestKit kay = ActorTestKit.of(Voucher.class).inOrder();
    private final Id<Voucher> voucher = kay.spawn(new Voucher.Issue());

    private static Quote quote(String price, String nested, double zero, double nan, boolean reversed) {
        Line part = new Line(new BigDecimal(nested), Optional.of(zero), (float) zero, List.of());
        TreeMap<String, Line> lines = new TreeMap<>(
                Map.of("a", new Line(new BigDecimal(price), Optional.empty(), 1, List.of(part)), "b", part));
        return new Quote("quote", reversed ? lines.reversed() : lines, new double[] {zero, nan});
    }

    @Test
    void aRetryMaySpellItsValuesOtherwise() {
        assertThat(kay.ask(voucher, FIRST)).isOne();

        EQUAL.forEach(quote -> assertThat(kay.ask(voucher, quote)).isOne());
        OTHER.forEach(quote -> assertThatThrownBy(() -> kay.ask(voucher, quote))
                .isInstanceOf(RequestConflictException.class));
    }

    private Instant setTimer(Quote quote) {
        kay.advance(Duration.ofSeconds(1));
        return kay.system().timer("quote").sendEvery(Duration.ofHours(1), voucher, quote).pending().orElseThrow().due();
    }

    @Test
    void aNamedTimerStaysIfItsMessageIsOnlySpelledOtherwise() {
        Instant due = setTimer(FIRST);

        EQUAL.forEach(quote -> assertThat(setTimer(quote)).isEqualTo(due));
        for (Quote quote : OTHER) {
            Instant before = setTimer(FIRST);
            assertThat(setTimer(quote)).isAfter(before);
        }
    }

    @Test
    void anEmptyIdIsRefusedAtItsSender() {
        Quote quote = new Quote("", Map.of(), new double[0]);

        assertThatThrownBy(() -> kay.send(voucher, quote)).isInstanceOf(InvalidIdException.class)
                .hasMessageContaining("request id Quote.request is empty");
        kay.run();
        assertThat(kay.state(voucher)).containsEntry("quotes", 0);
    }
}
