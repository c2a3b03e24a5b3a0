package io.kay.internal.link.stream;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.Consumer;

import io.kay.internal.link.Runs;
import io.kay.internal.link.stream.StreamsImage.Receiving;
import io.kay.internal.link.stream.StreamsImage.Sending;
import io.kay.message.Block;

/**
 * A mistake in what a domain keeps of its streams when it stops and resumes. Each is planted alone, as a
 * {@link PlantedFault} is.
 */
public enum ResumeFault {

    WHAT_HAS_ARRIVED_IS_NOT_SAVED(streams -> received(streams, -Integer.MAX_VALUE)),
    A_MESSAGE_IS_CONFIRMED_BUT_NOT_SAVED(streams -> received(streams, 1)),
    UNCONFIRMED_FRAMES_ARE_NOT_SAVED(streams -> streams.outgoing().forEach(Outgoing::abandon)),
    NUMBERS_BEGIN_ANEW(streams -> streams.outgoing()
            .forEach(end -> end.restore(new Sending(end.id(), 0, List.of()), true))),
    FRAMES_LOSE_THEIR_RUN(streams -> streams.outgoing().forEach(ResumeFault::loseRuns));

    private final Consumer<DomainStreams> change;

    ResumeFault(Consumer<DomainStreams> change) {
        this.change = change;
    }

    /** Has unconfirmed frames sent as those of another run. */
    private static void loseRuns(Outgoing end) {
        Sending image = end.image();
        List<StreamsImage.Unconfirmed> frames = image.unconfirmed()
                .stream()
                .map(frame -> new StreamsImage.Unconfirmed(frame.run() ^ Runs.of(0, 1), frame.number(),
                        copy(frame.block())))
                .toList();
        end.abandon();
        end.restore(new Sending(end.id(), image.sent(), frames), true);
    }

    private static Block copy(Block block) {
        Block copy = new Block(MemorySegment.ofArray(new byte[block.capacity()]));
        copy.copyOf(block);
        return copy;
    }

    /** Changes how many messages a domain believes to have. */
    private static void received(DomainStreams streams, int more) {
        streams.incoming()
                .forEach(end -> end.image()
                        .forEach(image -> end.restore(new Receiving(image.stream(), image.run(),
                                Math.max(0, image.received() + more), image.missing()))));
    }

    /** Changes the streams of a domain that is about to resume. */
    public void plant(DomainStreams resumed) {
        change.accept(resumed);
    }
}
