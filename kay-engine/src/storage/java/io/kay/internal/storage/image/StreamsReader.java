package io.kay.internal.storage.image;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.link.Channel;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.StreamsImage;
import io.kay.internal.link.stream.StreamsImage.Receiving;
import io.kay.internal.link.stream.StreamsImage.Sending;
import io.kay.internal.link.stream.StreamsImage.Unconfirmed;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.StoredSection;
import io.kay.internal.storage.migration.StoredFrames;
import io.kay.internal.storage.migration.StoredMessages;

/** Restores the streams between a domain and others: the counterpart of {@link StreamsWriter}. One thread. */
public final class StreamsReader {

    private final LocalEndpoint endpoint;
    private final SnapshotReader snapshot;
    private final boolean hasRuns;
    /** By class of the question, what answers looked like. */
    private final Map<String, String> answersBefore = new HashMap<>();
    private final StoredFrames stored;
    private final List<StoredSection> opened = new ArrayList<>();
    private final List<Integer> others = new ArrayList<>();
    private final Map<StreamId, StoredStream> sending = new LinkedHashMap<>();
    /** By stream and run of the sender. */
    private final Map<Map.Entry<StreamId, Long>, Receiving> receiving = new LinkedHashMap<>();

    private static final class StoredStream {
        private final Queue<StoredFrame> frames = new ArrayDeque<>();
        private long sent;
    }

    /** A frame whose bytes stay in their file until it is converted, as all frames may not fit the heap. */
    private record StoredFrame(long run, long number, int messages, int length, Consumer<ByteBuffer> copy) {}

    private StreamsReader(LocalEndpoint endpoint, SnapshotReader snapshot, StoredMessages messages) {
        this.endpoint = endpoint;
        this.snapshot = snapshot;
        this.hasRuns = !snapshot.manifest().hasFirstFormat();
        this.stored = new StoredFrames(messages, answersBefore, endpoint.blocks());
    }

    /**
     * The streams with which a domain continues. The domain can reach the others that it could reach before.
     *
     * @param run of the domain from now on
     * @param newest the snapshot from which it is restored, null if it begins
     * @param commits those after that snapshot
     * @param messages those of that snapshot
     * @throws SnapshotException if they contain messages that can no longer be read, or if the incarnation is too low
     */
    public static DomainStreams resume(LocalEndpoint endpoint, long run, @Nullable SnapshotReader newest,
            StoredCommits commits, StoredMessages messages) {
        byte[] section = newest == null ? null : newest.section(StreamsWriter.STREAMS).orElse(null);
        if (newest == null || section == null) { // a system without a cluster writes none
            return new DomainStreams(endpoint, run);
        }
        StreamsReader reader = new StreamsReader(endpoint, newest, messages);
        DomainStreams streams;
        try {
            long before = reader.read(ByteBuffer.wrap(section), Runs.incarnation(run));
            commits.sections(Section.STREAMS, 0).forEach(reader::apply);
            streams = new DomainStreams(endpoint, run, reader.image(before));
        } finally {
            reader.opened.forEach(StoredSection::close);
        }
        if (commits.isPresent()) {
            streams.expectGaps();
        }
        return streams;
    }

    /** Whether a domain took a snapshot as it stopped. A single system does not record that. */
    public static boolean isLast(SnapshotReader snapshot) {
        return snapshot.section(StreamsWriter.STREAMS).filter(each -> afterRun(snapshot, each).get() != 0).isPresent();
    }

    /** The section of the streams without its first value, whose size depends on the format. */
    public static ByteBuffer afterRun(SnapshotReader snapshot, byte[] section) {
        return ByteBuffer.wrap(section).position(snapshot.manifest().hasFirstFormat() ? Integer.BYTES : Long.BYTES);
    }

    /** Returns the run that took the snapshot. */
    private long read(ByteBuffer in, int now) {
        long run = run(in);
        in.get(); // a new run may follow any snapshot, whether it was a last one or not
        if (now < Runs.incarnation(run)) {
            throw new SnapshotException("Domain " + endpoint.domain() + " cannot go on from snapshot "
                    + snapshot.manifest().name() + " as incarnation " + now + ": it was taken by incarnation "
                    + Runs.incarnation(run) + ". Use a number that the domain has not had");
        }
        readOthers(in);
        for (int left = in.getInt(); left > 0; left--) {
            answersBefore.put(text(in), text(in));
        }
        for (int left = in.getInt(); left > 0; left--) {
            readSending(in);
        }
        for (int left = in.getInt(); left > 0; left--) {
            readReceiving(in);
        }
        return run;
    }

    /** Applies what {@link StreamChanges} has written. */
    private void apply(ByteBuffer in) {
        readOthers(in);
        while (in.hasRemaining()) {
            if (in.get() == StreamChanges.SENDING) {
                applySending(in);
            } else {
                readReceiving(in);
            }
        }
    }

    private void readOthers(ByteBuffer in) {
        others.clear();
        for (int left = in.getInt(); left > 0; left--) {
            others.add(in.getInt());
        }
    }

    private void readReceiving(ByteBuffer in) {
        StreamId stream = new StreamId(in.getInt(), endpoint.domain(), channel(in));
        long run = run(in);
        receiving.put(Map.entry(stream, run), new Receiving(stream, run, in.getLong(), in.getLong()));
    }

    private void readSending(ByteBuffer in) {
        StreamId id = new StreamId(endpoint.domain(), in.getInt(), channel(in));
        StoredStream stream = sending.computeIfAbsent(id, _ -> new StoredStream());
        stream.sent = in.getLong();
        int frames = in.getInt();
        StoredSection messages = snapshot.openSection(StreamsWriter.name(id));
        opened.add(messages);
        long end = 0;
        for (int i = 0; i < frames; i++) {
            long start = end;
            StoredFrame frame =
                    new StoredFrame(run(in), in.getLong(), in.getInt(), in.getInt(), to -> messages.read(start, to));
            stream.frames.add(frame);
            end += frame.length;
        }
    }

    private void applySending(ByteBuffer in) {
        StoredStream stream =
                sending.computeIfAbsent(new StreamId(endpoint.domain(), in.getInt(), channel(in)),
                        _ -> new StoredStream());
        long known = stream.sent;
        stream.sent = in.getLong();
        int unconfirmed = in.getInt();
        for (int left = in.getInt(); left > 0; left--) {
            StoredFrame frame = frame(in);
            if (frame.number >= known) {
                stream.frames.add(frame);
            }
        }
        while (stream.frames.size() > unconfirmed) {
            stream.frames.remove();
        }
    }

    private StoredFrame frame(ByteBuffer in) {
        long run = run(in);
        long number = in.getLong();
        int messages = in.getInt();
        ByteBuffer bytes = take(in, in.getInt());
        return new StoredFrame(run, number, messages, bytes.remaining(), to -> to.put(bytes));
    }

    /** Only the frames that are left at the end are converted, so a confirmed one prevents no upgrade. */
    private StreamsImage image(long run) {
        others.forEach(endpoint::add);
        List<Sending> converted = new ArrayList<>();
        sending.forEach((id, stream) -> converted
                .add(new Sending(id, stream.sent, stream.frames.stream().map(frame -> convert(frame, id)).toList())));
        return new StreamsImage(run, converted, List.copyOf(receiving.values()));
    }

    private Unconfirmed convert(StoredFrame frame, StreamId stream) {
        byte[] bytes = new byte[frame.length];
        frame.copy.accept(ByteBuffer.wrap(bytes));
        return new Unconfirmed(frame.run, frame.number,
                stored.read(EncodedMessage.open(bytes), 0, frame.messages, bytes.length, stream.to()));
    }

    private long run(ByteBuffer in) {
        return hasRuns ? in.getLong() : Runs.of(in.getInt(), 0);
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer taken = in.slice(in.position(), length);
        in.position(in.position() + length);
        return taken;
    }

    private static String text(ByteBuffer in) {
        return StandardCharsets.UTF_8.decode(take(in, in.getInt())).toString();
    }

    static Channel channel(ByteBuffer in) {
        return in.get() != 0 ? Channel.ESSENTIAL : Channel.USER;
    }
}
