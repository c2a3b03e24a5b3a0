package io.kay.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.internal.panic.RestoredCause;

class ThrownTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.Outer$Failure: rate: none                                                  | rate: none
            a.Outer$Failure                                                              |
            io.kay.panic.RestoredCause: io.kay.guard.PrintableException: a.Outer$Failure |
            """)
    void aStoredTextGivesTheRealClass(String stored, @Nullable String message) {
        assertThat(Thrown.of(new RestoredCause(stored, new StackTraceElement[0], null)))
                .isEqualTo(new Thrown("a.Outer$Failure", message, List.of()));
    }

    @Test
    void aCauseShowsNoHiddenValue() {
        Throwable thrown = new IllegalStateException("failed", new NumberFormatException("bad pin 4711"));
        BlankedMessages.blank(thrown, text -> text.replace("4711", "******"));

        for (Throwable form : List.of(thrown, Text.loggable(thrown))) {
            assertThat(Thrown.causesOf(form)).map(Thrown::of)
                    .map(cause -> cause.className() + " " + cause.message())
                    .containsExactly("java.lang.NumberFormatException bad pin ******");
        }
    }

    @Test
    void aCycleOfCausesIsFollowedOnce() {
        Throwable inner = new IllegalArgumentException();
        Throwable outer = new IllegalStateException(inner);
        inner.initCause(outer);

        assertThat(Thrown.causesOf(outer)).containsExactly(inner);
    }
}
