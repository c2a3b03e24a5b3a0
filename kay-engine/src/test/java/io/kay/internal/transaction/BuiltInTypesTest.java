package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;

/** The rows and messages of the built-in types are stored and pass between pods, so they stay as they were released. */
class BuiltInTypesTest {

    private static final UUID DIGEST = new UUID(1, 2);

    @Test
    void claims() {
        assertThat(describe(Claim.TYPE, new Claim.Open(DIGEST), new Claim.Update(3, true), new Claim.Owners()))
                .isEqualTo("""
                        KayUniqueValue by digest, 0 partitions, 32 bytes: [digest UUID at 8, owners ID_LIST at 24]
                        io.kay.turn.transaction.Claim$Open SPAWNING 16
                            (digest uuid): [01000000000000000200000000000000]
                        io.kay.turn.transaction.Claim$Update QUESTION 9, answers [long], later
                            (owner long, owns boolean): [030000000000000001]
                        io.kay.turn.transaction.Claim$Owners QUESTION 0, answers [long], reads
                            (): []
                        """);
    }

    @Test
    void receipts() {
        assertThat(describe(Receipt.TYPE, new Receipt.Open(DIGEST), new Receipt.Keep(3, new long[] {4}),
                new Receipt.Read(), new Receipt.Forget())).isEqualTo("""
                        KayRequest by digest, 0 partitions, 32 bytes: [digest UUID at 8, numbers LONG_LIST at 24]
                        io.kay.turn.transaction.Receipt$Open SPAWNING 16
                            (digest uuid): [01000000000000000200000000000000]
                        io.kay.turn.transaction.Receipt$Keep QUESTION -1, answers [long]
                            (nanos long, numbers [long]): [0300000000000000010000000400000000000000]
                        io.kay.turn.transaction.Receipt$Read QUESTION 0, answers [long], reads
                            (): []
                        io.kay.turn.transaction.Receipt$Forget QUESTION 0, answers [long], later, reads
                            (): []
                        """);
    }

    @Test
    void keyEntries() {
        assertThat(describe(KeyEntry.TYPE, new KeyEntry.Open(DIGEST), new KeyEntry.Reserve(3, 4),
                new KeyEntry.Keep(5, 6, 7, 8, 9), new KeyEntry.Read(), new KeyEntry.Forget())).isEqualTo(
                        """
                                KayGeneratedKey by digest, 0 partitions, 32 bytes: [digest UUID at 8, numbers LONG_LIST at 24]
                                io.kay.turn.transaction.KeyEntry$Open SPAWNING 16
                                    (digest uuid): [01000000000000000200000000000000]
                                io.kay.turn.transaction.KeyEntry$Reserve QUESTION 16, answers [long], later
                                    (atLeast long, count long): [03000000000000000400000000000000]
                                io.kay.turn.transaction.KeyEntry$Keep QUESTION 40, answers [long]
                                    (high long, low long, name long, schema long, content long): [05000000000000000600000000000000070000000000000008000000000000000900000000000000]
                                io.kay.turn.transaction.KeyEntry$Read QUESTION 0, answers [long], reads
                                    (): []
                                io.kay.turn.transaction.KeyEntry$Forget QUESTION 0, answers [long], later, reads
                                    (): []
                                """);
    }

    /** The messages are one of each class, in the order of the handlers. */
    private static String describe(ActorTypeDefinition<?> type, Object... messages) {
        KeyDefinition key = Objects.requireNonNull(type.key());
        assertThat(key.of(messages[0])).isEqualTo(DIGEST);
        List<String> fields = type.layout()
                .fields()
                .stream()
                .map(field -> field.name() + " " + field.kind() + " at " + field.offset())
                .toList();
        StringBuilder text = new StringBuilder("%s by %s, %d partitions, %d bytes: %s\n".formatted(type.name(),
                key.name(), type.partitions(), type.layout().stride(), fields));
        assertThat(type.handled()).hasSameSizeAs(messages);
        for (int handler = 0; handler < messages.length; handler++) {
            MessageCodec<?> codec = type.handled().get(handler);
            text.append("%s %s %d%s%s%s\n    %s: %s\n".formatted(codec.name(), codec.kind(), codec.size(),
                    codec instanceof QuestionCodec<?, ?> question ? ", answers " + question.answerSchema() : "",
                    type.answersLater(handler) ? ", later" : "", type.readsOnly(handler) ? ", reads" : "",
                    codec.schema(), bytes(codec, messages[handler])));
        }
        return text.toString();
    }

    /** Also checks that the codec reads what it has written. */
    private static <M> String bytes(MessageCodec<M> codec, Object given) {
        M message = codec.type().cast(given);
        byte[] bytes = new byte[1 + codec.bound(message)];
        Block block = new Block(MemorySegment.ofArray(bytes));
        assertThat(codec.write(message, block, 1)).isEqualTo(bytes.length);
        assertThat(codec.check(block, 1, bytes.length)).isEqualTo(bytes.length);
        assertThat(codec.read(block, 1)).usingRecursiveComparison().isEqualTo(message);
        return "[" + HexFormat.of().formatHex(bytes, 1, bytes.length) + "]";
    }
}
