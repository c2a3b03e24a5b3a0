package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import io.kay.RefusedException;
import io.kay.failure.Refusal;
import io.kay.inspect.Party;
import io.kay.inspect.WatchedMessage;

class WatchedRefusalTests {

    record Pay(long cents) {}

    @Refusal
    record TooLittle(long balance) {}

    private static WatchDescriptor.Message shown(Throwable thrown, boolean showValues, String maskedEnding) {
        var seen = new WatchedMessage(1, Duration.ZERO, new Pay(5), WatchedMessage.Outcome.PANICKED, thrown, List.of(),
                new Party(Party.Kind.UNKNOWN, null, null), List.of(), 0, List.of());
        return new StateSanitizer(List.of(SanitizingFunction.sanitizeValue().ifKeyEndsWith(maskedEnding)))
                .describe("Wallet", seen, showValues);
    }

    private static Object text(boolean showValues, String maskedEnding) {
        return shown(new RefusedException(new TooLittle(3)), showValues, maskedEnding).sent().getFirst().message();
    }

    @Test
    void aRefusalIsToldFromAFailure() {
        assertThat(shown(new RefusedException("no"), true, "pin").outcome()).isEqualTo("REFUSED");
        assertThat(shown(new IllegalStateException("no"), true, "pin").outcome()).isEqualTo("PANICKED");
    }

    @Test
    void itsTextIsMaskedWithAnythingThatItMayQuote() {
        assertThat(text(true, "pin")).isEqualTo("TooLittle[balance=3]");
        assertThat(List.of(text(false, "pin"), text(true, "balance"), text(true, "exceptionMessage")))
                .containsOnly("******");
    }
}
