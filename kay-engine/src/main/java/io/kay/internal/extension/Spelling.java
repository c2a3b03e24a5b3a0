package io.kay.internal.extension;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * The rules by which two texts are one value. They are close to the profiles OpaqueString and UsernameCaseMapped of RFC
 * 8265. Stored keys are digests of their results, so these must never change for a text that is accepted.
 */
public enum Spelling {

    EXACT,
    IGNORING_CASE;

    /** An e-mail address has at most 254. */
    public static final int MAX_LENGTH = 256;

    private static final char FINAL_SIGMA = 'ς';
    private static final char SIGMA = 'σ';

    /** The flag of a region, such as Scotland: a black flag, the region's code in tags, and the tag that ends it. */
    private static final Pattern REGIONAL_FLAG =
            Pattern.compile("\\x{1F3F4}[\\x{E0030}-\\x{E0039}\\x{E0061}-\\x{E007A}]{3,7}\\x{E007F}");
    private static final int KEYCAP = 0x20E3;

    /** The one form of all spellings of a text. Applying it again changes nothing. */
    public String canonical(String text) {
        return normalized(withoutHints(text));
    }

    /** As {@link #canonical}, but with all invisible characters. */
    public String normalized(String text) {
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
        return REGIONAL_FLAG.matcher(withoutHints(value))
                .replaceAll("")
                .codePoints()
                .filter(Spelling::isRefused)
                .mapToObj("has the invisible or unknown character U+%04X; remove it"::formatted)
                .findFirst();
    }

    /**
     * Leaves out the invisible characters that tell how to draw a text, so that they cannot make a twin of another's
     * name. Latin text needs none, so there they stay, and are refused.
     */
    private static String withoutHints(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isHint(text.codePointAt(i))) {
                int[] rest = text.codePoints().filter(point -> !isHint(point)).toArray();
                return IntStream.of(rest).anyMatch(Spelling::takesHints) ? new String(rest, 0, rest.length) : text;
            }
        }
        return text;
    }

    private static boolean isHint(int point) {
        return switch (point) {
            case 0x200C, 0x200D, 0x034F -> true; // joiners of Persian, Hebrew, the Indic scripts and emoji
            case 0x200B, 0x2060 -> true; // word boundaries of Thai, Khmer and Burmese
            case 0x200E, 0x200F, 0x061C -> true; // marks of direction; unlike overrides, they reverse no word
            case 0x180B, 0x180C, 0x180D, 0x180E, 0x180F -> true; // forms of Mongolian letters
            default -> isVariationSelector(point);
        };
    }

    private static boolean takesHints(int point) {
        return switch (Character.UnicodeScript.of(point)) {
            case LATIN, COMMON, INHERITED, UNKNOWN -> point == KEYCAP || Character.isExtendedPictographic(point);
            default -> true;
        };
    }

    private static boolean isVariationSelector(int point) {
        return (point >= 0xFE00 && point <= 0xFE0F) || (point >= 0xE0100 && point <= 0xE01EF);
    }

    /** Signs of Arabic, Syriac and Kaithi that span the next characters, and those that arrange hieroglyphs. */
    private static boolean isVisibleFormat(int point) {
        return switch (point) {
            case 0x06DD, 0x070F, 0x0890, 0x0891, 0x08E2, 0x110BD, 0x110CD -> true;
            default -> (point >= 0x0600 && point <= 0x0605) || (point >= 0x13430 && point <= 0x1343F);
        };
    }

    /** Unlike {@link String#strip}, this also removes the no-break spaces that come with pasted text. */
    private static String trim(String text) {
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
            case Character.FORMAT -> !isVisibleFormat(point);
            case Character.UNASSIGNED -> !Character.isExtendedPictographic(point); // phones have new emoji first
            case Character.CONTROL, Character.SURROGATE, Character.PRIVATE_USE, Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                true;
            default -> isInvisibleLetterOrMark(point);
        };
    }

    /** The rest of Unicode's Default_Ignorable_Code_Point, which the JDK does not offer: fillers and selectors. */
    private static boolean isInvisibleLetterOrMark(int point) {
        return switch (point) {
            case 0x034F, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B, 0x180C, 0x180D, 0x180F, 0x3164, 0xFFA0 -> true;
            default -> isVariationSelector(point);
        };
    }
}
