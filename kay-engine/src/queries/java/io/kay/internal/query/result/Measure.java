package io.kay.internal.query.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Ranks;
import io.kay.internal.query.filter.Values;
import io.kay.internal.row.DecimalWords;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAlarm;
import io.kay.query.FieldPath;
import io.kay.query.InvalidQueryException;
import io.kay.query.Summary;

/** Count, sum, minimum and maximum of one field in one group. One thread at a time. */
public final class Measure {

    private static final int NEAR_SCALE = 200;
    /** No message brings a larger one. */
    private static final int MAX_EXPONENT = 32_768;

    private final Ranks ranks;
    private final FieldPath field;
    private long count;
    private @Nullable Object min;
    private @Nullable Object max;

    /**
     * The extremes of the ranks, or of the unscaled values since the scale last changed. They become objects at the end,
     * unless only the row tells how its value is shown.
     */
    private long lowest = Long.MAX_VALUE;
    private long highest = Long.MIN_VALUE;

    /** An exact sum is {@code exact + unscaled / 10^scale}. Durations count in seconds. */
    private BigDecimal exact = BigDecimal.ZERO;
    /** Decimals beyond the near scales are added last, as each later addition would compute a huge power of ten. */
    private @Nullable BigDecimal far;
    private long unscaled;
    private int scale;
    private final DoubleSummaryStatistics real = new DoubleSummaryStatistics();

    Measure(Ranks ranks) {
        this.ranks = ranks;
        this.field = ranks.field();
    }

    /**
     * Adds a range of rows by their ranks.
     *
     * @param measures those of one field, by the number of the group
     * @param groups that number for each row
     */
    static void addRanks(Measure[] measures, int[] groups, Batch batch, int[] rows, long[] ranks, int from, int to) {
        if (from == to) {
            return;
        }
        Measure any = measures[groups[from]];
        if (any.needsRows()) {
            for (int i = from; i < to; i++) {
                measures[groups[i]].addShown(batch, rows[i], ranks[i]);
            }
        } else if (any.isReal()) {
            for (int i = from; i < to; i++) {
                measures[groups[i]].addReal(batch, rows[i], ranks[i]);
            }
        } else {
            addWhole(measures, groups, ranks, from, to);
        }
    }

    private boolean needsRows() {
        return field.stored().form() != null || field.kind() == FieldKind.ALARM;
    }

    private boolean isReal() {
        return field.kind() == FieldKind.DOUBLE || field.kind() == FieldKind.FLOAT;
    }

    /** The ranks of a date, an id or a constant are summed too, although no summary shows that sum. */
    private static void addWhole(Measure[] measures, int[] groups, long[] ranks, int from, int to) {
        for (int i = from; i < to; i++) {
            measures[groups[i]].addWhole(ranks[i]);
        }
    }

    private void addWhole(long value) {
        addExact(value);
        note(value);
    }

    /** Both zeros have the rank 0, so only the row tells which of them is an extreme. */
    private void addReal(Batch batch, int row, long rank) {
        real.accept(Ranks.toDouble(rank));
        if (rank == 0 && isExtreme(rank)) {
            include(batch.value(field, row));
        }
        note(rank);
    }

    private void addShown(Batch batch, int row, long rank) {
        if (isReal()) {
            real.accept(Ranks.toDouble(rank));
        } else if (field.kind() != FieldKind.ALARM) {
            addExact(rank);
        } else if (rank == RowAlarm.NEVER) {
            return;
        }
        if (isExtreme(rank)) {
            include(batch.value(field, row));
        }
        note(rank);
    }

    private boolean isExtreme(long rank) {
        return rank < lowest || rank > highest;
    }

    private void note(long rank) {
        count++;
        lowest = Math.min(lowest, rank);
        highest = Math.max(highest, rank);
    }

    /** Of values that compare as equal, such as 1.0 and 1.00, the first stays. So this precedes any later value. */
    private void includeNoted() {
        if (lowest <= highest && !needsRows()) {
            include(valueOf(lowest));
            include(valueOf(highest));
        }
        lowest = Long.MAX_VALUE;
        highest = Long.MIN_VALUE;
    }

    private Object valueOf(long rank) {
        return switch (field.kind()) {
            case DECIMAL -> BigDecimal.valueOf(rank, scale);
            case DOUBLE -> (Object) Ranks.toDouble(rank);
            case FLOAT -> (Object) (float) Ranks.toDouble(rank);
            default -> ranks.valueOf(rank);
        };
    }

    /** Adds a row whose field has no rank, and returns its value unless that is a packed decimal. */
    @Nullable
    Object add(Batch batch, int row) {
        long word = field.kind() == FieldKind.DECIMAL
                ? batch.tails.decimalWord(batch.chunk, row, field.stored().offset())
                : DecimalWords.NONE;
        if (DecimalWords.isPacked(word)) {
            if (DecimalWords.scale(word) != scale) {
                carry();
                includeNoted();
                scale = DecimalWords.scale(word);
            }
            if (needsRows()) {
                addShown(batch, row, DecimalWords.unscaled(word));
            } else {
                addWhole(DecimalWords.unscaled(word));
            }
            return null;
        }
        includeNoted();
        Object value = batch.value(field, row);
        count++;
        include(value);
        if (value instanceof BigDecimal decimal && Math.abs((long) decimal.scale()) > NEAR_SCALE) {
            if (Math.abs((long) decimal.scale()) - decimal.precision() > MAX_EXPONENT) {
                throw new InvalidQueryException("A value of " + field.name() + " has an exponent beyond " + MAX_EXPONENT
                        + ", so an exact sum would be too long; exclude it by a condition", field.name());
            }
            far = far == null ? decimal : far.add(decimal);
        } else if (value instanceof BigDecimal decimal) {
            exact = exact.add(decimal);
        } else if (value instanceof Duration duration) {
            exact = exact.add(Values.seconds(duration.toSeconds(), duration.toNanosPart()));
        }
        return value;
    }

    private void addExact(long value) {
        long sum = unscaled + value;
        if (((unscaled ^ sum) & (value ^ sum)) < 0) { // it overflows
            carry();
        }
        unscaled += value;
    }

    private void carry() {
        exact = exact.add(BigDecimal.valueOf(unscaled, scale));
        unscaled = 0;
    }

    private void settle() {
        includeNoted();
        carry();
        exact = far == null ? exact : exact.add(far);
        far = null;
    }

    private void include(@Nullable Object value) {
        if (value != null) {
            min = min == null || Values.compare(field, value, min) < 0 ? value : min;
            max = max == null || Values.compare(field, value, max) > 0 ? value : max;
        }
    }

    /** What {@link #merge} takes. */
    List<@Nullable Object> state() {
        settle();
        return Arrays.<@Nullable Object>asList(count, exact, real.getSum(), min, max);
    }

    /** The {@link #state} of some rows that all have one value. */
    public static List<@Nullable Object> stateOf(@Nullable Object value, long rows) {
        boolean isReal = value instanceof Float || value instanceof Double;
        BigDecimal each = switch (value) {
            case Number number when !isReal -> new BigDecimal(number.toString());
            case Duration duration -> Values.seconds(duration.toSeconds(), duration.toNanosPart());
            case null, default -> BigDecimal.ZERO;
        };
        return Arrays.<@Nullable Object>asList(value == null ? 0 : rows, each.multiply(BigDecimal.valueOf(rows)),
                isReal && value instanceof Number number ? number.doubleValue() * rows : 0.0, value, value);
    }

    /** The {@link #state} of another version, with its minimum and maximum converted. */
    public static List<@Nullable Object> withExtremes(List<?> state, ValueReader reader) {
        return Arrays.<@Nullable Object>asList(state.get(0), state.get(1), state.get(2),
                state.get(3) == null ? null : reader.read(state.get(3)),
                state.get(4) == null ? null : reader.read(state.get(4)));
    }

    void merge(List<?> state) {
        includeNoted();
        count += (Long) state.get(0);
        exact = exact.add((BigDecimal) state.get(1));
        real.accept((Double) state.get(2));
        include(state.get(3));
        include(state.get(4));
    }

    /** As in SQL, rows whose values are all absent have no sum. Nor has a time that is stored as a number. */
    Summary<Object, Object> summary(long rows) {
        settle();
        if ((count == 0 && rows > 0) || field.isShownAsItself()) {
            return summary(null, null);
        }
        return switch (field.kind()) {
            case BYTE, SHORT, INT, LONG, DECIMAL -> summary(exact, mean());
            case FLOAT, DOUBLE -> summary(real.getSum(), real.getSum() / count);
            case DURATION -> summary(duration(exact), duration(mean()));
            default -> summary(null, null);
        };
    }

    private BigDecimal mean() {
        return exact.divide(BigDecimal.valueOf(Math.max(1, count)), MathContext.DECIMAL128);
    }

    private Summary<Object, Object> summary(@Nullable Object sum, @Nullable Object mean) {
        return new Summary<>(count, sum, count == 0 ? null : mean, min, max);
    }

    private Duration duration(BigDecimal seconds) {
        if (seconds.toBigInteger().bitLength() >= Long.SIZE) {
            throw new InvalidQueryException("The sum of " + field.name() + " is too long for a Duration; exclude the"
                    + " longest by a condition", field.name());
        }
        return Duration.ofSeconds(seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(Values.NANOS_DIGITS).longValue());
    }
}
