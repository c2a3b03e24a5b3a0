package io.kay.internal.extension;

import static io.kay.internal.extension.Spelling.EXACT;
import static io.kay.internal.extension.Spelling.IGNORING_CASE;
import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;

class SpellingTest {

    @ParameterizedTest
    @CsvSource({"\u00e9, e\u0301, true, true", "\u212b, \u00c5, true, true", "'\u00a0ada\t', ada, true, true",
            "Ada, ADA, false, true", "οδος, ΟΔΟΣ, false, true", "οδοσ, ΟΔΟΣ, false, true", "Ａｄａ, ada, false, true",
            "ﬁ, FI, false, true", "ẞ, ß, false, true", "a\u00a0b, a b, false, true", "J\u030c, \u01f0, false, true",
            "ß, ss, false, false", "ı, i, false, false", "ı, I, false, false", "İ, i, false, false",
            "a, \u0430, false, false", "a.b@x, ab@x, false, false", "é, e, false, false"})
    void theGuideSaysWhatIsTheSame(String one, String other, boolean exactly, boolean ignoringCase) {
        assertThat(EXACT.canonical(one).equals(EXACT.canonical(other))).isEqualTo(exactly);
        assertThat(IGNORING_CASE.canonical(one).equals(IGNORING_CASE.canonical(other))).isEqualTo(ignoringCase);
    }

    @Test
    @Slow
    void aCanonicalFormIsValidAndItsOwnAndThatOfOtherForms() {
        for (Spelling rule : Spelling.values()) {
            List<String> unstable = IntStream.range(0, 0x20000)
                    .filter(point -> Character.getType(point) != Character.OTHER_LETTER
                            || (point < 0xAC00 && !Character.isIdeographic(point)) || point > 0xD7A3)
                    .filter(Character::isDefined)
                    .mapToObj(Character::toString)
                    .filter(text -> rule.flaw(text).isEmpty())
                    .flatMap(text -> List.of(text, "Α" + text + "\u0301", text + "\u0345\u0323Σ").stream())
                    .filter(text -> !isStable(rule, text))
                    .toList();
            assertThat(unstable).as("%s", rule).isEmpty();
        }
    }

    private static boolean isStable(Spelling rule, String text) {
        String canonical = rule.canonical(text);
        return rule.flaw(canonical).isEmpty() && rule.canonical(canonical).equals(canonical)
                && rule.canonical(Normalizer.normalize(text, Normalizer.Form.NFD)).equals(canonical);
    }

    @Test
    void theLocaleOfTheMachineDoesNotMatter() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("tr"));
        try {
            assertThat(IGNORING_CASE.canonical("IRIS")).isEqualTo("iris");
        } finally {
            Locale.setDefault(before);
        }
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", " \n", "\u00a0", "\u3000"})
    void aBlankValueIsRefused(String value) {
        assertThat(IGNORING_CASE.flaw(value)).hasValue("is blank; enter one");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 0xA, 0xAD, 0x200B, 0x200D, 0x202E, 0x2028, 0xFEFF, 0xFE0F, 0x3164, 0xD800, 0xDC00, 0xE000,
            0xFFFF, 0xE0041, 0x50000})
    void anInvisibleCharacterIsRefused(int point) {
        assertThat(EXACT.flaw("a" + Character.toString(point) + "b"))
                .hasValue("has the invisible or unknown character U+%04X; remove it".formatted(point));
    }

    @Test
    void aLongValueIsRefused() {
        assertThat(IGNORING_CASE.flaw("a".repeat(256))).isEmpty();
        assertThat(IGNORING_CASE.flaw("a".repeat(257))).hasValue("has 257 characters; use at most 256");
        assertThat(IGNORING_CASE.flaw("\ufdfa".repeat(20))).hasValue("has 360 characters; use at most 256");
    }
}
