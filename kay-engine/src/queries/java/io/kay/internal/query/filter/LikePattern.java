package io.kay.internal.query.filter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import io.kay.query.InvalidQueryException;

/**
 * A pattern as for SQL's LIKE: {@code %} is any text, {@code _} any one code point, and a backslash escapes.
 *
 * <p>The wildcards {@code %} divide it into parts. The first must lie at the beginning of a text, the last at its end.
 * For each other one the earliest place will do, so the searches together read the text once. One thread at a time.
 */
public final class LikePattern {

    /** A search with {@code _} takes a step for each 64 code points of the part, so this bounds its time. */
    private static final int MAX_PART_WITH_ANY = 2000;
    private static final int ANY = -1;
    private static final int NOWHERE = -1;

    private final boolean ignoresCase;
    private final int[] first;
    private final Search[] between;
    private final int[] last;
    /** Whether it has no {@code %}, so that the first part is all. */
    private final boolean closed;
    private final int shortest;

    public LikePattern(String field, String like, boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
        List<int[]> parts = parts(field, like);
        this.closed = parts.size() == 1;
        this.shortest = parts.stream().mapToInt(part -> part.length).sum();
        this.first = parts.removeFirst();
        this.last = closed ? new int[0] : parts.removeLast();
        this.between =
                parts.stream().filter(part -> part.length > 0).map(part -> search(field, part)).toArray(Search[]::new);
    }

    private List<int[]> parts(String field, String like) {
        List<int[]> parts = new ArrayList<>();
        IntStream.Builder part = IntStream.builder();
        int[] signs = like.codePoints().toArray();
        int at = 0;
        while (at < signs.length) {
            int sign = signs[at++];
            if (sign == '%') {
                parts.add(part.build().toArray());
                part = IntStream.builder();
            } else if (sign != '\\') {
                part.add(sign == '_' ? ANY : folded(sign));
            } else if (at < signs.length) {
                part.add(folded(signs[at++]));
            } else {
                throw new InvalidQueryException("The pattern for " + field + " ends with a backslash, which escapes"
                        + " nothing; write two for a backslash", field);
            }
        }
        parts.add(part.build().toArray());
        return parts;
    }

    private Search search(String field, int[] part) {
        if (IntStream.of(part).noneMatch(sign -> sign == ANY)) {
            return new KnuthMorrisPratt(part);
        }
        if (part.length > MAX_PART_WITH_ANY) {
            throw new InvalidQueryException("The pattern for " + field + " has a _ among more than " + MAX_PART_WITH_ANY
                    + " characters between two %; shorten that part, or escape the _ by a backslash", field);
        }
        return new ShiftAnd(part);
    }

    private int folded(int sign) {
        return ignoresCase ? Character.toLowerCase(Character.toUpperCase(sign)) : sign;
    }

    /** Whether the text fits, which has this many chars. */
    public boolean matches(TextView text, int length) {
        int at = length < shortest ? NOWHERE : afterFirst(text, length);
        if (at == NOWHERE || closed) {
            return at == length;
        }
        int end = startOfLast(text, at, length);
        if (end == NOWHERE) {
            return false;
        }
        for (int i = 0; i < between.length && at != NOWHERE; i++) {
            at = between[i].endOfEarliest(text, at, end);
        }
        return at != NOWHERE;
    }

    private int afterFirst(TextView text, int length) {
        int at = 0;
        for (int wanted : first) {
            if (at == length) {
                return NOWHERE;
            }
            int sign = text.codePointAt(at);
            if (wanted != ANY && wanted != folded(sign)) {
                return NOWHERE;
            }
            at += Character.charCount(sign);
        }
        return at;
    }

    private int startOfLast(TextView text, int from, int length) {
        int at = length;
        for (int i = last.length - 1; i >= 0; i--) {
            if (at == from) {
                return NOWHERE;
            }
            int sign = text.codePointBefore(at);
            if (last[i] != ANY && last[i] != folded(sign)) {
                return NOWHERE;
            }
            at -= Character.charCount(sign);
        }
        return at;
    }

    /** Finds a part, and reads no code point twice. */
    private interface Search {

        /** The index after the earliest match within a range of the text, or {@link #NOWHERE}. */
        int endOfEarliest(TextView text, int from, int end);
    }

    /** For a part without {@code _}. */
    private final class KnuthMorrisPratt implements Search {

        private final int[] part;
        /** For each number of matched code points, how many of them are also a shorter beginning of the part. */
        private final int[] fallback;

        KnuthMorrisPratt(int[] part) {
            this.part = part;
            this.fallback = new int[part.length];
            for (int matched = 2; matched < part.length; matched++) {
                fallback[matched] = extended(fallback[matched - 1], part[matched - 1]);
            }
        }

        private int extended(int matched, int sign) {
            int kept = matched;
            while (part[kept] != sign) {
                if (kept == 0) {
                    return 0;
                }
                kept = fallback[kept];
            }
            return kept + 1;
        }

        @Override
        public int endOfEarliest(TextView text, int from, int end) {
            int matched = 0;
            int at = from;
            while (at < end) {
                int sign = text.codePointAt(at);
                at += Character.charCount(sign);
                matched = extended(matched, folded(sign));
                if (matched == part.length) {
                    return at;
                }
            }
            return NOWHERE;
        }
    }

    /** For a part with {@code _}. Bit i of the state says that the first i + 1 code points match up to here. */
    private final class ShiftAnd implements Search {

        /** The distinct code points of the part, ascending. So {@link #ANY} is the first. */
        private final int[] signs;
        /** For each of them, the places of the part that it fits. All other code points fit where the first does. */
        private final long[][] fits;
        private final long[] state;
        private final long whole;

        ShiftAnd(int[] part) {
            signs = IntStream.of(part).distinct().sorted().toArray();
            state = new long[Math.ceilDiv(part.length, Long.SIZE)];
            whole = 1L << (part.length - 1);
            fits = new long[signs.length][state.length];
            for (int i = 0; i < part.length; i++) {
                fits[Arrays.binarySearch(signs, part[i])][i / Long.SIZE] |= 1L << i;
            }
            for (long[] places : fits) {
                Arrays.setAll(places, word -> places[word] | fits[0][word]);
            }
        }

        @Override
        public int endOfEarliest(TextView text, int from, int end) {
            Arrays.fill(state, 0);
            int at = from;
            while (at < end) {
                int sign = text.codePointAt(at);
                at += Character.charCount(sign);
                long[] places = fits[Math.max(0, Arrays.binarySearch(signs, folded(sign)))];
                long carry = 1;
                for (int word = 0; word < state.length; word++) {
                    long before = state[word];
                    state[word] = ((before << 1) | carry) & places[word];
                    carry = before >>> (Long.SIZE - 1);
                }
                if ((state[state.length - 1] & whole) != 0) {
                    return at;
                }
            }
            return NOWHERE;
        }
    }
}
