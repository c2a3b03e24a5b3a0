package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;

class MessageClassTest {

    private record Warm(int by) {}

    private record Read() {}

    private static final class WarmCodec extends MessageCodec<Warm> {

        WarmCodec() {
            super(Warm.class, Kind.MESSAGE, true, Integer.BYTES, "(int by)");
        }

        @Override
        public int write(Warm message, Block block, int offset) {
            block.putInt(offset, message.by());
            return offset + Integer.BYTES;
        }

        @Override
        public Warm read(Block block, int offset) {
            return new Warm(block.getInt(offset));
        }
    }

    private static final class ReadCodec extends QuestionCodec<Read, Double> {

        ReadCodec() {
            super(Read.class, false, 0, "()", Double.BYTES, "double");
        }

        @Override
        public int write(Read message, Block block, int offset) {
            return offset;
        }

        @Override
        public Read read(Block block, int offset) {
            return new Read();
        }

        @Override
        public int writeAnswer(Double answer, Block block, int offset) {
            block.putDouble(offset, answer);
            return offset + Double.BYTES;
        }

        @Override
        public Double readAnswer(Block block, int offset) {
            return block.getDouble(offset);
        }
    }

    private final List<MessageClass> ours =
            MessageClass.of(new MessageTypes(List.of(new WarmCodec(), new ReadCodec())));

    @Test
    void theFormOfAClassTellsAllThatMattersToItsBytes() {
        assertThat(ours).containsExactly(new MessageClass(Read.class.getName(), "QUESTION () -> double"),
                new MessageClass(Warm.class.getName(), "essential MESSAGE (int by)"));
    }

    @Test
    void tagsAreTranslatedByNameAndForm() {
        List<MessageClass> theirs = List.of(new MessageClass("a.New", "MESSAGE ()"),
                new MessageClass(Read.class.getName(), "QUESTION () -> int"), ours.get(1));

        PeerMessages translated = MessageClass.translate(theirs, ours);

        assertThat(translated.tag((short) 0)).isEqualTo(PeerMessages.UNKNOWN);
        assertThat(translated.tag((short) 1)).isEqualTo(PeerMessages.UNKNOWN);
        assertThat(translated.tag((short) 2)).isEqualTo((short) 1);
        assertThatThrownBy(() -> translated.tag((short) 3)).isInstanceOf(MalformedFrameException.class);
        assertThat(MessageClass.differences(theirs, ours)).containsExactly("a.New (only there)",
                Read.class.getName() + " (there QUESTION () -> int, here QUESTION () -> double)");
    }

    @Test
    void sameBuildsDoNotDiffer() {
        assertThat(MessageClass.differences(ours, ours)).isEmpty();
        assertThat(MessageClass.differences(List.of(), ours)).hasSize(2).allMatch(text -> text.endsWith("(only here)"));
    }

    @Test
    void aMethodAndTheMessageThatItReplacesUnderstandEachOtherOnlyOneWay() {
        List<MessageClass> record = List.of(new MessageClass("a.Sell", "MESSAGE ()"));
        List<MessageClass> method = List.of(new MessageClass("a.Sell", "QUESTION () -> boolean"), record.getFirst());

        assertThat(MessageClass.translate(record, method).tag((short) 0)).isZero();
        assertThat(MessageClass.translate(method, record).tag((short) 0)).isEqualTo(PeerMessages.UNKNOWN);
        assertThat(MessageClass.translate(method, record).tag((short) 1)).isZero();
        assertThat(OneWayTags.between(record, method).replacements()).isEqualTo(Map.of((short) 0, (short) 1));
        assertThat(OneWayTags.between(method, method)).isEqualTo(OneWayTags.NONE);
        assertThat(MessageClass.differences(method, method)).isEmpty();
        assertThat(MessageClass.differences(method, record)).singleElement().asString().endsWith("it passes one-way)");
    }
}
