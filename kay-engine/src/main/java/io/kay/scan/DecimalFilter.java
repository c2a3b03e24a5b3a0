package io.kay.scan;

import java.math.BigDecimal;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.query.Operator;
import io.kay.state.DecimalWords;

/** Compares a decimal by its unscaled value. Only one that is too long for its row becomes an object. */
final class DecimalFilter extends ValueFilter<BigDecimal> {

    private final int offset;
    private final @Nullable LongSet[] byScale = new LongSet[1 << Byte.SIZE];

    DecimalFilter(int offset, Operator operator, List<? extends @Nullable Object> values) {
        super(operator, values.stream().map(BigDecimal.class::cast));
        this.offset = offset;
    }

    @Override
    int select(Batch batch, int[] rows, int count) {
        long[] words = words(batch, rows, count);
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
        for (int i = 0; i < count; i++) {
            batch.scratch[i] = batch.tails.decimalWord(batch.chunk, rows[i], offset);
        }
        return batch.scratch;
    }

    private LongSet matching(int scale) {
        LongSet known = byScale[scale - Byte.MIN_VALUE];
        if (known == null) {
            known = LongSet.of(operator, constants.stream().map(value -> value.scaleByPowerOfTen(scale)).toList());
            byScale[scale - Byte.MIN_VALUE] = known;
        }
        return known;
    }

    @Override
    int compare(Batch batch, int row, BigDecimal constant) {
        return batch.tails.getDecimal(batch.chunk, row, offset).compareTo(constant);
    }
}
