package io.kay.internal.query.filter;

/** Matches a text with a pattern. */
final class LikeFilter extends Filter {

    private final TextView text;
    private final LikePattern pattern;

    LikeFilter(TextView text, LikePattern pattern) {
        this.text = text;
        this.pattern = pattern;
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += pattern.matches(text, text.moveTo(batch, rows[i])) ? 1 : 0;
        }
        return kept;
    }
}
