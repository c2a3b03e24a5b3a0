package io.kay.internal.storage.parking;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.HexFormat;

import org.junit.jupiter.api.Test;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/** The rows and births of parked messages are stored, so they stay as they were released. */
class ParkedTypeTest {

    private final ActorTypeDefinition<Parked> type = ParkingLot.TYPE;

    @Test
    void theRowIsAsReleased() {
        assertThat(type.name()).isEqualTo("KayParked");
        assertThat(type.partitions()).isOne();
        assertThat(type.key()).isNull();
        assertThat(type.alarms()).containsExactly(new AlarmDefinition("nextRetry", 16, 0, false));
        assertThat(type.layout().stride()).isEqualTo(80);
        assertThat(type.layout().fields()).map(field -> field.name() + " " + field.kind() + " at " + field.offset())
                .containsExactly("number LONG at 8", "nextRetry ALARM at 16", "#digest LONG at 24", "type STRING at 32",
                        "message STRING at 40", "#letter BYTES at 48", "#evidence BYTES at 56",
                        "#stackTrace BYTES at 64", "attempts INT at 72", "automatic BOOLEAN at 76");
    }

    @Test
    void theBirthIsAsReleased() {
        MessageCodec<ParkedBirth> codec = ParkedBirth.CODEC;
        ParkedBirth birth = new ParkedBirth(new byte[] {1}, new byte[] {2}, 3, new byte[] {4}, 5, true);
        byte[] bytes = new byte[codec.bound(birth)];
        Block block = new Block(MemorySegment.ofArray(bytes));

        assertThat(type.handled()).containsExactly(codec, Overtaken.CODEC);
        assertThat(codec.name()).isEqualTo("io.kay.parking.run.ParkedBirth");
        assertThat(codec.schema()).isEqualTo(
                "(letter [byte], evidence [byte], digest long, stackTrace [byte], attempts int, automatic boolean)");
        assertThat(HexFormat.of().formatHex(bytes, 0, codec.write(birth, block, 0)))
                .isEqualTo("0100000001" + "0100000002" + "0300000000000000" + "0100000004" + "05000000" + "01");
        assertThat(codec.read(block, 0)).usingRecursiveComparison().isEqualTo(birth);
    }
}
