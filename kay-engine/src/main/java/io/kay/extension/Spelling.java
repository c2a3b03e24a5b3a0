package io.kay.extension;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * The rules by which two texts are one value. They are close to the profiles OpaqueString and UsernameCaseMapped of RFC
 * 8265. Stored keys are digests of their results, so they must never change.
 */
public enum Spelling {

    EXACT,
    IGNORING_CASE;

    /** An e-mail address has at most 254. */
    public static final int MAX_LENGTH = 256;

    private static final char FINAL_SIGMA = 'ς';
    private static final char SIGMA = 'σ';

    /** The one form of all spellings of a text. Applying it again changes nothing. */
    public String canonical(String text) {
        if (this == EXACT) {
            return trim(Normalizer.normalize(text, Form.NFC));
        }
        // Only the lower case of sigma depends on its neighbours. A lower-case letter may compose where its capital cannot.
        String lower = Normalizer.normalize(text, Form.NFKC).toLowerCase(Locale.ROOT).replace(FINAL_SIGMA, SIGMA);
        return trim(Normalizer.normalize(lower, Form.NFKC));
    }

    /** Why a text cannot be a value, as the rest of a sentence about it. */
    public Optional<String> flaw(@Nullable String text) {
        String value = text == null ? "" : trim(text);
        if (value.isEmpty()) {
            return Optional.of("is blank; enter one");
        }
        int length = value.length() > MAX_LENGTH ? value.length() : canonical(value).length();
        if (length > MAX_LENGTH) {
            return Optional.of("has " + length + " characters; use at most " + MAX_LENGTH);
        }
        return value.codePoints()
                .filter(Spelling::isRefused)
                .mapToObj("has the invisible or unknown character U+%04X; remove it"::formatted)
                .findFirst();
    }

    /** Unlike {@link String#strip}, this also removes the no-break spaces that come with pasted text. */
    public static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    /** An unassigned code point is refused because a later Unicode may give it a lower case or a decomposition. */
    private static boolean isRefused(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED,
                    Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                true;
            default -> isInvisibleLetterOrMark(point);
        };
    }

    /** The rest of Unicode's Default_Ignorable_Code_Point, which the JDK does not offer: fillers and selectors. */
    private static boolean isInvisibleLetterOrMark(int point) {
        return switch (point) {
            case 0x034F, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B, 0x180C, 0x180D, 0x180F, 0x3164, 0xFFA0 -> true;
            default -> (point >= 0xFE00 && point <= 0xFE0F) || (point >= 0xE0100 && point <= 0xE01EF);
        };
    }
}
