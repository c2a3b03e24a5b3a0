package io.kay.internal.link.endpoint;

import java.util.ArrayList;
import java.util.List;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Stamp;
import io.kay.message.Block;

/**
 * A frame of another domain as a journal keeps it. In journal format 1 the messages follow the envelope.
 *
 * <pre>
 *  0 an {@link Envelope} of kind {@link Envelope#ARRIVAL} with the number of the first message and their count
 * 28 int the nonce of the sender's run
 * 32 int number of stamps
 * 36 the stamps, then the messages
 * </pre>
 *
 * @param arrival its messages lack the duplicates, which count all the same, and have the stamps of this domain
 * @param stamps those with which the messages came
 */
public record ArrivalRecord(Arrival arrival, List<Stamp> stamps) {

    private static final int NONCE = Envelope.size(Envelope.ARRIVAL);
    private static final int STAMP_COUNT = NONCE + Integer.BYTES;
    private static final int STAMPS = STAMP_COUNT + Integer.BYTES;

    /** The field for the recipient contains the incarnation, this bit for the channel, and the sending domain. */
    private static final long ESSENTIAL = 1L << 32;
    private static final int FROM = 33;

    private static int stampAt(int index) {
        return STAMPS + index * Stamp.BYTES;
    }

    /**
     * Reads a record.
     *
     * @param to the domain that the journal belongs to
     * @param version of the journal's format
     * @param record begins with it
     */
    public static ArrivalRecord read(int to, int version, Block record) {
        long origin = Envelope.recipient(record, 0);
        Channel channel = (origin & ESSENTIAL) == 0 ? Channel.USER : Channel.ESSENTIAL;
        long run = Runs.of((int) origin, version == 1 ? 0 : record.getInt(NONCE));
        int count = version == 1 ? 0 : record.getInt(STAMP_COUNT);
        int header = version == 1 ? NONCE : stampAt(count);
        List<Stamp> stamps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            stamps.add(Stamp.read(record.bytes(), stampAt(i)));
        }
        int length = Envelope.length(record, 0) - header;
        Block messages = new Block(record.bytes().asSlice(header, length));
        messages.load(Envelope.asker(record, 0), length);
        StreamId stream = new StreamId((int) (origin >>> FROM), to, channel);
        return new ArrivalRecord(new Arrival(stream, run, Envelope.number(record, 0), messages), stamps);
    }
}
