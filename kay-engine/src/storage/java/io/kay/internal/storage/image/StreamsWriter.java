package io.kay.internal.storage.image;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.StreamsImage;
import io.kay.internal.link.stream.StreamsImage.Receiving;
import io.kay.internal.link.stream.StreamsImage.Sending;
import io.kay.internal.link.stream.StreamsImage.Unconfirmed;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.storage.file.SnapshotWriter;

/**
 * Writes the streams between a domain and others; {@link StreamsReader} reads them. One section describes them. Each stream with unconfirmed
 * messages has another one with their bytes.
 *
 * <pre>
 * long    run of the domain
 * boolean whether the domain had left the others, so that nothing happened after the snapshot
 * int     number of other domains, for each: int its number
 * int     number of questions, for each: text its class, text the schema of its answers
 * int     number of streams that it sends, for each
 *         int other domain, boolean essential, long messages sent
 *         int number of frames, for each: long run, long number, int messages, int bytes
 * int     number of streams that it receives, for each run of the sender
 *         int other domain, boolean essential, long run, long received, long missing
 * </pre>
 *
 * <p>Snapshot format 1 has an int with the incarnation in the place of each run.
 */
public final class StreamsWriter {

    public static final String STREAMS = "streams";

    private StreamsWriter() {}

    /** Writes the streams at a cut. */
    static void write(DomainImage image, MessageTypes messages, boolean isLast, SnapshotWriter writer) {
        StreamsImage streams = isLast ? image.lastStreams() : image.streams();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(streams.run());
            out.writeBoolean(isLast);
            out.writeInt(image.others().size());
            for (int other : image.others()) {
                out.writeInt(other);
            }
            answers(messages, out);
            out.writeInt(streams.sending().size());
            for (Sending stream : streams.sending()) {
                sending(stream, out);
            }
            out.writeInt(streams.receiving().size());
            for (Receiving stream : streams.receiving()) {
                receiving(stream, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        writer.section(STREAMS, bytes.toByteArray(), bytes.size());
        streams.sending().forEach(stream -> messages(stream, writer));
    }

    private static void answers(MessageTypes messages, DataOutputStream out) throws IOException {
        Map<String, String> schemas = answers(messages);
        out.writeInt(schemas.size());
        for (Map.Entry<String, String> schema : schemas.entrySet()) {
            text(schema.getKey(), out);
            text(schema.getValue(), out);
        }
    }

    /** Maps the class of each question to the schema of its answer. */
    static Map<String, String> answers(MessageTypes messages) {
        Map<String, String> schemas = new HashMap<>();
        for (MessageType type : messages.all()) {
            if (type.codec() instanceof QuestionCodec<?, ?> question) {
                schemas.put(question.name(), question.answerSchema());
            }
        }
        return schemas;
    }

    private static void text(String text, DataOutputStream out) throws IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(utf8.length);
        out.write(utf8);
    }

    private static void sending(Sending stream, DataOutputStream out) throws IOException {
        out.writeInt(stream.stream().to());
        out.writeBoolean(stream.stream().channel() == Channel.ESSENTIAL);
        out.writeLong(stream.sent());
        out.writeInt(stream.unconfirmed().size());
        for (Unconfirmed frame : stream.unconfirmed()) {
            out.writeLong(frame.run());
            out.writeLong(frame.number());
            out.writeInt(frame.block().messages());
            out.writeInt(frame.block().end());
        }
    }

    private static void receiving(Receiving stream, DataOutputStream out) throws IOException {
        out.writeInt(stream.stream().from());
        out.writeBoolean(stream.stream().channel() == Channel.ESSENTIAL);
        out.writeLong(stream.run());
        out.writeLong(stream.received());
        out.writeLong(stream.missing());
    }

    static String name(StreamId stream) {
        return "sent-" + stream.to() + (stream.channel() == Channel.ESSENTIAL ? "-essential" : "-user");
    }

    private static void messages(Sending stream, SnapshotWriter writer) {
        if (stream.unconfirmed().stream().anyMatch(frame -> frame.block().end() > 0)) {
            BlockCopier copier = new BlockCopier();
            writer.section(name(stream.stream()), out -> {
                for (Unconfirmed frame : stream.unconfirmed()) {
                    copier.copy(frame.block(), 0, frame.block().end(), out);
                }
            });
        }
    }
}
