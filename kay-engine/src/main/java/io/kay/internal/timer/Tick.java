package io.kay.internal.timer;

import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/**
 * An entry in an inbox that fires what is due by its times. It stays unread until all of that has fired, so a snapshot
 * keeps a tick that is half done. A surplus tick does nothing.
 *
 * <pre>
 *  0       envelope of kind TICK; its recipient is twice the grace period, plus 1 if the partition was paused
 * 16 long  wall clock
 * 24 long  uptime
 * </pre>
 *
 * @param paused whether the partition was paused by a panic. Such a tick is essential. It fires no alarms, and the
 *     messages of its timers queue behind those that wait
 * @param graceMillis for how long no instance may expire, because of {@link Outages}
 */
public record Tick(long now, long uptime, boolean paused, long graceMillis) {

    public static final int BYTES = 32;

    private static final int NOW = 16;
    private static final int UPTIME = 24;

    public static Tick read(Block block, int offset) {
        long recipient = Envelope.recipient(block, offset);
        return new Tick(block.getLong(offset + NOW), block.getLong(offset + UPTIME), recipient % 2 != 0, recipient / 2);
    }

    public void appendTo(Block block) {
        int start = block.end();
        Envelope.write(block, start, BYTES, (short) 0, Envelope.TICK, 2 * graceMillis + (paused ? 1 : 0), 0, 0);
        block.putLong(start + NOW, now);
        block.putLong(start + UPTIME, uptime);
        block.append(start + BYTES, false);
    }
}
