package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class EnvelopeTest {

    /** One message of each kind: its bytes, a space, and its name. It never changes. */
    private static final Path STORED = Path.of("src/test/resources/raft/messages-1.txt");

    @Test
    void everyStoredMessageIsReadAndWrittenAsItWasButNoPartOfOne() throws IOException {
        assertThat(Files.readAllLines(STORED)).hasSize(15).allSatisfy(line -> {
            byte[] bytes = HexFormat.of().parseHex(line, 0, line.indexOf(' '));
            Envelope envelope = Envelope.of(bytes);
            Object content =
                    envelope.message() instanceof ConsensusMessage.Raft raft ? raft.content() : envelope.message();

            assertThat(content.getClass().getSimpleName()).contains(line.substring(line.indexOf(' ') + 1));
            assertThat(envelope.toBytes()).isEqualTo(bytes);
            IntStream.range(0, bytes.length)
                    .forEach(length -> assertThatThrownBy(() -> Envelope.of(Arrays.copyOf(bytes, length)))
                            .isInstanceOf(IllegalArgumentException.class));
        });
    }

    @Test
    void anotherVersionIsRefusedByName() {
        assertThatThrownBy(() -> Envelope.of(new byte[] {2})).hasMessageContaining("consensus protocol 2, not 1");
    }
}
