package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.UnknownMessageException;
import io.kay.engine.Engine;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.link.DomainIdentity;
import io.kay.message.Block;
import io.kay.upgrade.Parcels.First;

/** A domain is upgraded with an unread question, whose asker still runs the old version. */
class OtherVersionsAnswerTest {

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    @Test
    void theAnswerIsNotDecodedAndTheAskerLearnsThatItMayHaveTakenEffect() {
        Engine asker = depot.start(depot.builder(First.class, directory).domain(new DomainIdentity(0, 1, 0, Map.of())));
        asker.endpoint().add(1);
        Id<First> far = new Id<>(Id.bits(1, Id.type(asker.all(First.class).bits()), 0, 1));
        var price = asker.ask(far, new First.Price(1));
        depot.settle();
        Block question = asker.endpoint().next(1, Channel.USER);

        Block answer = EncodedMessage.open(new byte[Envelope.size(Envelope.ANSWER) + 1 + Long.BYTES]);
        Envelope.write(answer, 0, answer.capacity(), (short) 0, Envelope.ANSWER, Envelope.number(question, 0), 0,
                Envelope.askerOf(0, Envelope.ASKED_FROM_OUTSIDE));
        answer.putByte(Envelope.size(Envelope.ANSWER), Envelope.ANSWERED);
        answer.load(1, answer.capacity());
        asker.endpoint().release(question);
        asker.endpoint()
                .deliver(new Arrival(new StreamId(1, 0, Channel.USER), 0, 0, answer),
                        PeerMessages.of(new short[] {PeerMessages.UNKNOWN}, List.of("Price")));
        depot.settle();

        assertThat(price.exceptionNow()).isInstanceOfSatisfying(UnknownMessageException.class,
                unknown -> assertThat(unknown.mayTakeEffect()).isTrue());
    }
}
