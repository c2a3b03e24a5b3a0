package io.kay.gateway;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/** Counts what a page and the server exchange, and adds it to the sums of all pages. Any thread. */
public final class PageTraffic {

    private final @Nullable PageTraffic all;
    private final LongAdder messagesSent = new LongAdder();
    private final LongAdder bytesSent = new LongAdder();
    private final LongAdder messagesReceived = new LongAdder();
    private final LongAdder bytesReceived = new LongAdder();
    private final LongAdder replaced = new LongAdder();
    private final LongAdder panics = new LongAdder();
    private final Map<PageRefusal, LongAdder> refused = new EnumMap<>(PageRefusal.class);

    /** @param all the sums of all pages, null if these are the sums */
    PageTraffic(@Nullable PageTraffic all) {
        this.all = all;
        for (PageRefusal reason : PageRefusal.values()) {
            refused.put(reason, new LongAdder());
        }
    }

    /** A frame is sent. */
    void sent(ByteBuffer frame) {
        ByteBuffer records = frame.slice().order(ByteOrder.LITTLE_ENDIAN);
        int messages = 0;
        for (int at = 0; at < records.limit(); at += records.getInt(at)) {
            messages++;
        }
        add(traffic -> traffic.messagesSent, messages);
        add(traffic -> traffic.bytesSent, records.limit());
    }

    /** A record has arrived. */
    void received(int bytes) {
        add(traffic -> traffic.messagesReceived, 1);
        add(traffic -> traffic.bytesReceived, bytes);
    }

    /** A newer message has replaced a waiting one. */
    void replaced() {
        add(traffic -> traffic.replaced, 1);
    }

    /** A message of the page was refused. */
    void refused(PageRefusal reason) {
        add(traffic -> Objects.requireNonNull(traffic.refused.get(reason)), 1);
    }

    /** An actor in the page failed. */
    void panicked() {
        add(traffic -> traffic.panics, 1);
    }

    private void add(Function<PageTraffic, LongAdder> counter, int amount) {
        counter.apply(this).add(amount);
        if (all != null) {
            all.add(counter, amount);
        }
    }

    /** The counts at one moment. Questions and answers count as messages. */
    public record Sums(long messagesSent, long bytesSent, long messagesReceived, long bytesReceived, long replaced,
            long panics, Map<String, Long> refused) {}

    Sums sums() {
        Map<String, Long> byReason = new TreeMap<>();
        refused.forEach((reason, count) -> byReason.put(name(reason), count.sum()));
        return new Sums(messagesSent.sum(), bytesSent.sum(), messagesReceived.sum(), bytesReceived.sum(),
                replaced.sum(), panics.sum(), byReason);
    }

    /** A constant as texts and meters have it, such as {@code foreign-id}. */
    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
