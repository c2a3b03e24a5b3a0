package io.kay.internal.query.filter;

import java.util.List;

/** A compiled condition. It makes no object for a row. One thread at a time. */
public abstract class Filter {

    /** Moves the offsets of the matching rows to the front, in their order, and returns their number. */
    public abstract int select(Batch batch, int[] rows, int count);

    public static Filter constant(boolean holds) {
        return holds ? allOf(List.of()) : anyOf(List.of());
    }

    static Filter allOf(List<Filter> parts) {
        return parts.size() == 1 ? parts.getFirst() : new All(parts);
    }

    /** Each part sees only the rows that those before it have refused. */
    static Filter anyOf(List<Filter> parts) {
        return allOf(parts.stream().map(Filter::not).toList()).not();
    }

    Filter not() {
        return new Complement(this);
    }

    private static final class All extends Filter {

        private final Filter[] parts;

        All(List<Filter> parts) {
            this.parts = parts.toArray(Filter[]::new);
        }

        @Override
        public int select(Batch batch, int[] rows, int count) {
            int left = count;
            for (int i = 0; i < parts.length && left > 0; i++) {
                left = parts[i].select(batch, rows, left);
            }
            return left;
        }
    }

    private static final class Complement extends Filter {

        private final Filter part;
        private int[] refused = {};

        Complement(Filter part) {
            this.part = part;
        }

        @Override
        Filter not() {
            return part;
        }

        @Override
        public int select(Batch batch, int[] rows, int count) {
            if (refused.length <= count) {
                refused = new int[2 * count + 1];
            }
            System.arraycopy(rows, 0, refused, 0, count);
            refused[part.select(batch, refused, count)] = -1;
            int kept = 0;
            for (int i = 0; i < count; i++) {
                int row = rows[i];
                rows[kept] = row;
                kept += row == refused[i - kept] ? 0 : 1;
            }
            return kept;
        }
    }
}
