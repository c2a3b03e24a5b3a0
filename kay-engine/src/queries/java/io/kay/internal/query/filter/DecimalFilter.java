package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.DecimalWords;
import io.kay.internal.row.Tails;
import io.kay.query.Operator;

/** Compares a decimal by its unscaled value. Only one that is too long for its row becomes an object. */
final class DecimalFilter extends ValueFilter<BigDecimal> {

    /** No packed decimal has this many digits before or after its point. */
    private static final int BEYOND_PACKED = 200;

    private final int offset;
    private final @Nullable LongSet[] byScale = new LongSet[1 << Byte.SIZE];

    DecimalFilter(int offset, Operator operator, List<? extends @Nullable Object> values) {
        super(operator, values.stream().map(BigDecimal.class::cast));
        this.offset = offset;
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        long[] words = words(batch, rows, count);
        if (count > 0 && haveOneScale(words, count)) {
            LongSet matching = matching(DecimalWords.scale(words[0]));
            for (int i = 0; i < count; i++) {
                words[i] = DecimalWords.unscaled(words[i]);
            }
            return matching.select(words, rows, count);
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            long word = words[i];
            rows[kept] = rows[i];
            kept += DecimalWords.isPacked(word) ? matching(DecimalWords.scale(word)).count(DecimalWords.unscaled(word))
                    : count(batch, rows[i]);
        }
        return kept;
    }

    /** A short loop of its own, so that the processor waits for the memory of many rows at once. */
    private long[] words(Batch batch, int[] rows, int count) {
        long[] words = batch.scratch;
        Tails tails = batch.tails;
        MemorySegment chunk = batch.chunk;
        for (int i = 0; i < count; i++) {
            words[i] = tails.decimalWord(chunk, rows[i], offset);
        }
        return words;
    }

    private static boolean haveOneScale(long[] words, int count) {
        long all = -1;
        long any = 0;
        for (int i = 0; i < count; i++) {
            all &= words[i];
            any |= words[i];
        }
        return DecimalWords.isPacked(all) && DecimalWords.scale(all) == DecimalWords.scale(any);
    }

    private LongSet matching(int scale) {
        LongSet known = byScale[scale - Byte.MIN_VALUE];
        if (known == null) {
            known = LongSet.of(operator,
                    constants.stream().map(value -> moderate(value).scaleByPowerOfTen(scale)).toList());
            byScale[scale - Byte.MIN_VALUE] = known;
        }
        return known;
    }

    /** Compares with all packed decimals as the value does. Rounding 1E-999999999 would compute a power of that size. */
    private static BigDecimal moderate(BigDecimal value) {
        long magnitude = (long) value.precision() - value.scale();
        return Math.abs(magnitude) <= BEYOND_PACKED ? value
                : BigDecimal.valueOf(value.signum(), magnitude > 0 ? -BEYOND_PACKED : BEYOND_PACKED);
    }

    @Override
    int compare(Batch batch, int row, BigDecimal constant) {
        return batch.tails.getDecimal(batch.chunk, row, offset).compareTo(constant);
    }
}
