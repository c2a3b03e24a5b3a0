package io.kay.persistence;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.ingress.DomainGate;
import io.kay.link.Channel;
import io.kay.link.DomainStreams;
import io.kay.link.Runs;
import io.kay.link.StreamId;
import io.kay.link.StreamsImage;
import io.kay.link.StreamsImage.Receiving;
import io.kay.link.StreamsImage.Sending;
import io.kay.link.StreamsImage.Unconfirmed;
import io.kay.message.Block;
import io.kay.route.EncodedMessage;
import io.kay.snapshot.SnapshotReader;

/** Restores the streams between a domain and others: the counterpart of {@link StreamsWriter}. One thread. */
public final class StreamsReader {

    private final DomainGate gate;
    private final SnapshotReader snapshot;
    private final boolean hasRuns;
    /** By class of the question, what answers looked like. */
    private final Map<String, String> answersBefore = new HashMap<>();
    private final StoredFrames stored;

    private StreamsReader(DomainGate gate, SnapshotReader snapshot, StoredMessages messages) {
        this.gate = gate;
        this.snapshot = snapshot;
        this.hasRuns = snapshot.manifest().version() > 1;
        this.stored = new StoredFrames(messages, answersBefore, gate.blocks());
    }

    /**
     * The streams with which a domain continues. The domain can reach the others that it could reach before.
     *
     * @param run of the domain from now on
     * @param newest the snapshot from which it is restored, null if it begins
     * @param messages those of that snapshot
     * @throws SnapshotException if they contain messages that can no longer be read, or if the incarnation is too low
     */
    public static DomainStreams resume(DomainGate gate, long run, @Nullable SnapshotReader newest,
            StoredMessages messages) {
        byte[] section = newest == null ? null : newest.section(StreamsWriter.STREAMS).orElse(null);
        if (newest == null || section == null) { // a system without a cluster writes none
            return new DomainStreams(gate, run);
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(section))) {
            return new DomainStreams(gate, run,
                    new StreamsReader(gate, newest, messages).read(in, Runs.incarnation(run)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StreamsImage read(DataInputStream in, int now) throws IOException {
        long run = run(in);
        in.readBoolean(); // a new run may follow any snapshot, whether it was a last one or not
        if (now < Runs.incarnation(run)) {
            throw new SnapshotException("Domain " + gate.domain() + " cannot go on from snapshot "
                    + snapshot.manifest().name() + " as incarnation " + now + ": it was taken by incarnation "
                    + Runs.incarnation(run) + ". Use a number that the domain has not had");
        }
        for (int left = in.readInt(); left > 0; left--) {
            gate.add(in.readInt());
        }
        for (int left = in.readInt(); left > 0; left--) {
            answersBefore.put(text(in), text(in));
        }
        List<Sending> sending = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            sending.add(sending(in));
        }
        List<Receiving> receiving = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            receiving.add(new Receiving(new StreamId(in.readInt(), gate.domain(), channel(in)), run(in),
                    in.readLong(), in.readLong()));
        }
        return new StreamsImage(run, sending, receiving);
    }

    private long run(DataInputStream in) throws IOException {
        return hasRuns ? in.readLong() : Runs.of(in.readInt(), 0);
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }

    private static Channel channel(DataInputStream in) throws IOException {
        return in.readBoolean() ? Channel.ESSENTIAL : Channel.USER;
    }

    private Sending sending(DataInputStream in) throws IOException {
        StreamId stream = new StreamId(gate.domain(), in.readInt(), channel(in));
        long sent = in.readLong();
        int frames = in.readInt();
        Block messages = EncodedMessage.open(
                frames == 0 ? new byte[0] : snapshot.section(StreamsWriter.name(stream)).orElseThrow());
        List<Unconfirmed> unconfirmed = new ArrayList<>();
        int offset = 0;
        for (int i = 0; i < frames; i++) {
            long run = run(in);
            long number = in.readLong();
            int count = in.readInt();
            int length = in.readInt();
            unconfirmed.add(new Unconfirmed(run, number, stored.read(messages, offset, count, length, stream.to())));
            offset += length;
        }
        return new Sending(stream, sent, unconfirmed);
    }
}
