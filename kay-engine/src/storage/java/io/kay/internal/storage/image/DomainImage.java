package io.kay.internal.storage.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.stream.StreamsImage;
import io.kay.internal.link.stream.StreamsImage.Sending;
import io.kay.internal.link.stream.StreamsImage.Unconfirmed;
import io.kay.message.Block;

/**
 * What a domain of a cluster has in addition to other systems, at a cut.
 *
 * @param others the other domains that it can reach
 * @param streams what it has sent and received
 * @param retained the blocks in it, which links may release while the snapshot still needs them
 * @param interruptions what others must be told if the domain stops now, by domain
 */
record DomainImage(Set<Integer> others, StreamsImage streams, List<RetainedBlock> retained,
        Map<Integer, Block> interruptions) {

    /**
     * Takes the image. Blocks that no link has taken yet become frames in it, as the domain will send them with these
     * numbers.
     *
     * @param retained gets all blocks in the image
     */
    static DomainImage take(LocalEndpoint endpoint, StreamsImage streams, List<RetainedBlock> retained) {
        Map<Integer, Block> interruptions = new HashMap<>();
        Map<StreamId, Sending> sending = new LinkedHashMap<>();
        for (Sending stream : streams.sending()) {
            stream.unconfirmed().forEach(frame -> retained.add(RetainedBlock.of(frame.block())));
            sending.put(stream.stream(), stream);
        }
        for (int to : endpoint.others()) {
            interruptions.put(to, endpoint.interruptions(to));
            for (Channel channel : Channel.values()) {
                int known = retained.size();
                endpoint.retain(to, channel, retained);
                StreamId id = new StreamId(endpoint.domain(), to, channel);
                sending.put(id, with(sending.getOrDefault(id, new Sending(id, 0, List.of())), streams.run(),
                        retained.subList(known, retained.size()).stream().map(RetainedBlock::block).toList()));
            }
        }
        return new DomainImage(endpoint.others(),
                new StreamsImage(streams.run(), List.copyOf(sending.values()), streams.receiving()), retained,
                interruptions);
    }

    /** The streams if the domain stops now: it tells the others when it resumes. */
    StreamsImage lastStreams() {
        return new StreamsImage(streams.run(), streams.sending().stream().map(this::last).toList(),
                streams.receiving());
    }

    private Sending last(Sending stream) {
        Block told = interruptions.get(stream.stream().to());
        return stream.stream().channel() == Channel.ESSENTIAL || told == null || told.messages() == 0 ? stream
                : with(stream, streams.run(), List.of(told));
    }

    private static Sending with(Sending stream, long run, List<Block> waiting) {
        List<Unconfirmed> frames = new ArrayList<>(stream.unconfirmed());
        long sent = stream.sent();
        for (Block block : waiting) {
            frames.add(new Unconfirmed(run, sent, block));
            sent += block.messages();
        }
        return new Sending(stream.stream(), sent, frames);
    }
}
