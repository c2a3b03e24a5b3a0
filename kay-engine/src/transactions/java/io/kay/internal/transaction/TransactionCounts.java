package io.kay.internal.transaction;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** What the transactions of one domain have done since it started in this process. Any thread. */
public final class TransactionCounts {

    /** Why an attempt can end without an outcome. */
    public static final List<String> CAUSES =
            Stream.of(Setback.Kind.values()).map(kind -> kind.name().toLowerCase(Locale.ROOT)).toList();

    public final LongAdder commits = new LongAdder();
    /** In the order of the {@link #CAUSES}. */
    public final List<LongAdder> restarts = CAUSES.stream().map(_ -> new LongAdder()).toList();
    public final Time waits = new Time();
    public final Time holds = new Time();

    /** A number of periods and their sum. The waits of thousands of callers would overflow a long within weeks. */
    public record Time(LongAdder count, DoubleAdder nanos) {

        Time() {
            this(new LongAdder(), new DoubleAdder());
        }

        void add(int periods, double moreNanos) {
            count.add(periods);
            nanos.add(moreNanos);
        }
    }

    TransactionCounts() {}

    @SuppressWarnings("EnumOrdinal") // the list is made of the enum's values
    void restarted(Setback.Kind cause) {
        restarts.get(cause.ordinal()).increment();
    }
}
