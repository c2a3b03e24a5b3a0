package io.kay.gateway;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.kay.internal.link.guest.Guest;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/** Writes what the server sends to one page into its queue. Any thread; never waits. */
final class PageOutput implements Guest.Receiver {

    private static final short NO_TAG = 0;

    private final SendQueue queue;
    private final OpenAsks asks;
    private final PageTraffic traffic;
    private final Consumer<CloseCode> closer;
    /** Tags of messages that the page does not know. Written by the thread that reads from it. */
    private final Set<Short> unknown = ConcurrentHashMap.newKeySet();

    /**
     * The output of one page.
     *
     * @param asks the questions of the page that wait for answers
     * @param traffic counts messages that are replaced
     * @param closer ends the page, as when the queue is full or closed; returns at once
     */
    PageOutput(SendQueue queue, OpenAsks asks, PageTraffic traffic, Consumer<CloseCode> closer) {
        this.queue = queue;
        this.asks = asks;
        this.traffic = traffic;
        this.closer = closer;
    }

    /** The page does not know messages with this tag, and gets none from now on. */
    void ignore(short tag) {
        unknown.add(tag);
    }

    @Override
    public void message(MessageType type, long to, Block block, int at, int bytes) {
        if (!unknown.isEmpty() && unknown.contains(type.tag())) {
            return;
        }
        BrowserCodec codec = type.codec().browser();
        if (codec != null && codec.latest()) {
            replace(type.tag(), codec, to, block, at, bytes);
        } else {
            add(WireRecord.MESSAGE, type.tag(), to, bytes, frame -> copy(block, at, bytes, frame));
        }
    }

    private void replace(short tag, BrowserCodec codec, long to, Block block, int at, int bytes) {
        ByteBuffer record = ByteBuffer.allocate(WireRecord.HEADER + bytes).order(ByteOrder.LITTLE_ENDIAN);
        WireRecord.header(record, record.capacity(), tag, WireRecord.MESSAGE, to);
        copy(block, at, bytes, record);
        int start = codec.keyStart(block, at, at + bytes);
        int end = codec.keyEnd(block, start, at + bytes);
        int moved = WireRecord.HEADER - at;
        switch (queue.replace(to, new LatestRecord(record.array(), start + moved, end + moved))) {
            case ADDED -> {
                // nothing else to do
            }
            case REPLACED -> traffic.replaced();
            case TOO_MUCH -> closer.accept(CloseCode.SLOW);
        }
    }

    @Override
    public void question(MessageType type, long to, long number, Block block, int at, int bytes) {
        add(WireRecord.QUESTION, type.tag(), to, Long.BYTES + bytes,
                frame -> copy(block, at, bytes, frame.putLong(number)));
    }

    @Override
    public void answer(long number, byte outcome, Block block, int at, int bytes) {
        if (!asks.end(number)) {
            return; // the page waits no longer
        }
        switch (outcome) { // what follows a reason is not for strangers
            case Envelope.ANSWERED -> add(WireRecord.ANSWER, NO_TAG, number, 1 + bytes,
                    frame -> copy(block, at, bytes, frame.put(WireRecord.ANSWERED)));
            case Envelope.NO_INSTANCE -> noAnswer(number, WireRecord.NOBODY);
            case Envelope.PANICKED -> noAnswer(number, WireRecord.PANICKED);
            case Envelope.REFUSED -> { // the reason stands behind the id of none, and is meant for the client
                int reason = bytes - Long.BYTES;
                add(WireRecord.ANSWER, NO_TAG, number, 1 + reason,
                        frame -> copy(block, at + Long.BYTES, reason, frame.put(WireRecord.REFUSED_BY_HANDLER)));
            }
            default -> noAnswer(number, WireRecord.REJECTED);
        }
    }

    @Override
    public void dismissed() {
        closer.accept(CloseCode.GOING_AWAY);
    }

    /** Tells the page why its question has no answer. */
    void noAnswer(long number, byte outcome) {
        add(WireRecord.ANSWER, NO_TAG, number, 1, frame -> frame.put(outcome));
    }

    /** Tells the page that its message was refused. */
    void refused(short tag, long to, PageRefusedException reason) {
        byte[] why = bytes(reason);
        add(WireRecord.REFUSED, tag, to, why.length, frame -> frame.put(why));
    }

    /** Tells the page that its question was refused. */
    void rejected(long number, PageRefusedException reason) {
        byte outcome = reason.refusal() == PageRefusal.NOBODY ? WireRecord.NOBODY : WireRecord.REJECTED;
        byte[] why = bytes(reason);
        add(WireRecord.ANSWER, NO_TAG, number, 1 + why.length, frame -> frame.put(outcome).put(why));
    }

    private static byte[] bytes(PageRefusedException reason) {
        WireWriter out = new WireWriter();
        out.putByte(reason.refusal().number());
        if (!reason.detail().isEmpty()) {
            out.putText(reason.detail());
        }
        return out.bytes();
    }

    /** Tells the page how many of its frames have arrived. */
    void received(long frames) {
        add(WireRecord.RECEIVED, NO_TAG, frames, 0, _ -> {});
    }

    /** The page says how many frames it has received. Returns false if there were not as many. */
    boolean confirm(long frames) {
        return queue.confirm(frames);
    }

    private void add(byte kind, short tag, long to, int bytes, Consumer<ByteBuffer> content) {
        int size = WireRecord.HEADER + bytes;
        long after = kind == WireRecord.ANSWER ? LatestRecords.ALL : to; // an answer has a number instead of a recipient
        boolean added = queue.add(after, size, frame -> {
            WireRecord.header(frame, size, tag, kind, to);
            content.accept(frame);
        });
        if (!added) {
            closer.accept(CloseCode.SLOW);
        }
    }

    private static void copy(Block from, int at, int bytes, ByteBuffer to) {
        from.copyTo(at, to.array(), to.arrayOffset() + to.position(), bytes);
        to.position(to.position() + bytes);
    }
}
