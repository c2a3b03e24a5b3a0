package io.kay.internal.link.stream;

import java.util.List;

import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.message.Block;

/**
 * The state of all streams of one domain at one moment. It belongs to the domain's snapshot: with it a domain can move to
 * another machine, and its streams resume there.
 *
 * @param run of the domain; if it resumes with a higher incarnation, its numbers begin anew
 * @param sending what the domain sends, one entry for each stream
 * @param receiving what the domain receives, one entry for each stream and run of the sender
 */
public record StreamsImage(long run, List<Sending> sending, List<Receiving> receiving) {

    /** The state of a domain that has met no other. */
    public static final StreamsImage EMPTY = new StreamsImage(0, List.of(), List.of());

    /** Copies the lists. */
    public StreamsImage {
        sending = List.copyOf(sending);
        receiving = List.copyOf(receiving);
    }

    /** The incarnation of the domain. */
    public int incarnation() {
        return Runs.incarnation(run);
    }

    /**
     * The sending end of a stream.
     *
     * @param sent number of messages sent in this incarnation of the domain
     * @param unconfirmed frames that the receiver has not confirmed, in their order
     */
    public record Sending(StreamId stream, long sent, List<Unconfirmed> unconfirmed) {

        /** Copies the list. */
        public Sending {
            unconfirmed = List.copyOf(unconfirmed);
        }
    }

    /**
     * A frame that the receiver may not have.
     *
     * @param run of the sending domain when it sent the frame
     * @param number how many messages of that incarnation the stream carried before
     * @param block its messages
     */
    public record Unconfirmed(long run, long number, Block block) {}

    /**
     * The receiving end of a stream.
     *
     * @param run of the sending domain
     * @param received number of messages of that incarnation that have arrived or are missing, up to the last of the run
     * @param missing how many of them are missing
     */
    public record Receiving(StreamId stream, long run, long received, long missing) {}
}
