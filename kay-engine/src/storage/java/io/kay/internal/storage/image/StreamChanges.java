package io.kay.internal.storage.image;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Section;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.endpoint.SeenStamps;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Incoming;
import io.kay.internal.link.stream.Outgoing;
import io.kay.internal.link.stream.StreamsImage.Receiving;
import io.kay.internal.link.stream.StreamsImage.Unconfirmed;
import io.kay.internal.storage.mode.HeldFrames;
import io.kay.internal.storage.mode.TransientQuestions;

/**
 * Puts the streams of a domain into commits; {@link StreamsReader} applies them. A frame is written once. It follows
 * all state, as confirmations and {@link TransientQuestions} are only recorded in a commit that is written anyway.
 *
 * <pre>
 * int     number of other domains, for each: int its number
 * then any of
 * byte 0  int other domain, boolean essential, long messages sent, int unconfirmed frames
 *         int number of new frames, for each: long run, long number, int messages, int bytes, the bytes
 * byte 1  int other domain, boolean essential, long run of the sender, long received, long missing
 * </pre>
 *
 * <p>A frame without bytes stands for transient questions and their answers. A snapshot may already contain some of the
 * new frames.
 */
public final class StreamChanges implements CommitPart {

    static final byte SENDING = 0;
    static final byte RECEIVING = 1;
    private static final Outgoing.Progress UNUSED = new Outgoing.Progress(0, 0);

    private final LocalEndpoint endpoint;
    private final DomainStreams streams;
    private final HeldFrames held;
    // What the log has
    private final Map<StreamId, Outgoing.Progress> sent = new HashMap<>();
    private final Map<StreamId, List<Receiving>> received = new HashMap<>();

    public StreamChanges(LocalEndpoint endpoint, DomainStreams streams, HeldFrames held) {
        this.held = held;
        this.endpoint = endpoint;
        this.streams = streams;
    }

    @Override
    public void write(CommitOutput out) {
        Set<Integer> others = fetchAll();
        if (out.section(Section.STREAMS, 0).isEmpty() && !held.needsCommit()) {
            return;
        }
        out.writeInt(others.size());
        others.forEach(out::writeInt);
        for (Outgoing stream : streams.outgoing()) {
            if (stream.hasProgressed()) {
                write(stream, out);
            }
        }
        boolean first = received.isEmpty();
        for (Incoming stream : streams.incoming()) {
            if (stream.takeProgress() || first) {
                write(stream, out);
            }
        }
        ForwardingSection.writeChanges(endpoint.forwarding(), out);
    }

    @Override
    public void reset() {
        var _ = fetchAll();
        streams.outgoing().forEach(stream -> sent.put(stream.id(), stream.progress()));
        received.clear();
        endpoint.forwarding().seen().values().forEach(SeenStamps::takeAdded);
    }

    /** Returns the other domains. */
    private Set<Integer> fetchAll() {
        Set<Integer> others = endpoint.others();
        for (int to : others) {
            for (Channel channel : Channel.values()) {
                if (endpoint.waiting(to, channel) > 0) {
                    streams.outgoing(new StreamId(endpoint.domain(), to, channel)).fetchAll();
                }
            }
        }
        return others;
    }

    private void write(Outgoing stream, CommitOutput out) {
        Outgoing.Progress now = stream.progress();
        Outgoing.Progress before = Objects.requireNonNullElse(sent.put(stream.id(), now), UNUSED);
        if (now.equals(before)) {
            return;
        }
        begin(SENDING, stream.id().to(), stream.id().channel(), out);
        out.writeLong(now.sent());
        out.writeInt(now.unconfirmed());
        List<Unconfirmed> frames = stream.framesFrom(before.sent());
        out.writeInt(frames.size());
        for (Unconfirmed frame : frames) {
            int bytes = TransientQuestions.isTransient(frame.block()) ? 0 : frame.block().end();
            out.writeLong(frame.run());
            out.writeLong(frame.number());
            out.writeInt(frame.block().messages());
            out.writeInt(bytes);
            out.write(frame.block().bytes(), 0, bytes);
        }
    }

    private void write(Incoming stream, CommitOutput out) {
        List<Receiving> now = stream.image();
        List<Receiving> before = Objects.requireNonNullElse(received.put(stream.id(), now), List.of());
        for (Receiving run : now) {
            if (!before.contains(run)) {
                begin(RECEIVING, stream.id().from(), stream.id().channel(), out);
                out.writeLong(run.run());
                out.writeLong(run.received());
                out.writeLong(run.missing());
            }
        }
    }

    private static void begin(byte kind, int other, Channel channel, CommitOutput out) {
        out.write(kind);
        out.writeInt(other);
        out.write(channel == Channel.ESSENTIAL ? 1 : 0);
    }
}
