package io.kay.scan;

import java.util.stream.IntStream;

/** Matches a text with a pattern. It goes back only to the last {@code %}, so no pattern takes exponential time. */
final class LikeFilter extends Filter {

    private static final int ANY_TEXT = -1;
    private static final int ANY_CHAR = -2;
    private static final int END = -3;

    private final TextView text;
    private final boolean ignoresCase;
    private final int[] pattern;

    LikeFilter(TextView text, String like, boolean ignoresCase) {
        this.text = text;
        this.ignoresCase = ignoresCase;
        IntStream.Builder signs = IntStream.builder();
        int at = 0;
        while (at < like.length()) {
            char sign = like.charAt(at++);
            signs.add(switch (sign) {
                case '%' -> ANY_TEXT;
                case '_' -> ANY_CHAR;
                default -> folded(sign == '\\' && at < like.length() ? like.charAt(at++) : sign);
            });
        }
        this.pattern = signs.add(END).build().toArray();
    }

    private int folded(char sign) {
        return ignoresCase ? Character.toLowerCase(Character.toUpperCase(sign)) : sign;
    }

    @Override
    int select(Batch batch, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += matches(text.moveTo(batch, rows[i])) ? 1 : 0;
        }
        return kept;
    }

    private boolean matches(int length) {
        int at = 0;
        int next = 0;
        int afterWildcard = -1;
        int tried = 0;
        while (at < length || pattern[next] == ANY_TEXT) {
            if (pattern[next] == ANY_TEXT) {
                afterWildcard = ++next;
                tried = at;
                if (pattern[next] == END) {
                    return true;
                }
            } else if (pattern[next] == ANY_CHAR || pattern[next] == folded(text.charAt(at))) {
                next++;
                at++;
            } else if (afterWildcard >= 0) {
                next = afterWildcard;
                at = ++tried;
            } else {
                return false;
            }
        }
        return pattern[next] == END;
    }
}
