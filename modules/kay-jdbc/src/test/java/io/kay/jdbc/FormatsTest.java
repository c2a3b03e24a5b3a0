package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.internal.storage.file.Checksum;

class FormatsTest {

    private static final HexFormat HEX = HexFormat.of();

    @TempDir Path temp;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 8, 9, 1001, Pieces.BYTES, Pieces.BYTES + 3})
    void aFileComesBackFromItsPiecesWithAnyShareOfZeros(int size) throws IOException, SQLException {
        Pieces used = new Pieces();
        Pieces reader = new Pieces();
        Random random = new Random(size);
        for (int zeros : new int[] {0, 50, 99, 100}) {
            byte[] content = new byte[size];
            for (int i = 0; i < size; i++) {
                content[i] = (byte) (random.nextInt(100) < zeros ? 0 : random.nextInt(1, 256));
            }
            Path file = Files.write(temp.resolve("file"), content);
            ByteBuffer back = ByteBuffer.allocate(size);
            AtomicInteger at = new AtomicInteger();

            List<String> hashes =
                    used.cut(file, (_, piece) -> back.position(at.getAndAdd(Pieces.BYTES)).put(reader.unpack(piece)));

            assertThat(Arrays.mismatch(back.array(), content)).isNegative();
            assertThat(hashes).as("whatever was cut before").isEqualTo(new Pieces().cut(file, (_, _) -> {}));
        }
    }

    @Test
    void aPieceOfFormatOneIsRead() {
        ByteBuffer packed = ByteBuffer.wrap(HEX.parseHex("0a000000" + "85" + "0180ff" + "02" + "07"));

        assertThat(new Pieces().unpack(packed)).isEqualTo(ByteBuffer.wrap(HEX.parseHex("01008000000000ff0007")));
    }

    @Test
    void aPieceWithALagIsRead() {
        ByteBuffer packed = ByteBuffer.wrap(HEX.parseHex("0b000001" + "85" + "0180ff" + "83" + "0307ff"));

        assertThat(new Pieces().unpack(packed)).isEqualTo(ByteBuffer.wrap(HEX.parseHex("01008000000000ff020780")));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 40, 512})
    void rowsThatResembleEachOtherTakeLittleRoom(int rowBytes) throws IOException, SQLException {
        byte[] row = new byte[rowBytes];
        new Random(rowBytes).nextBytes(row);
        ByteBuffer content = ByteBuffer.allocate(1000 * rowBytes);
        while (content.hasRemaining()) {
            row[0]++;
            content.put(row);
        }

        List<String> hashes = new Pieces().cut(Files.write(temp.resolve("rows"), content.array()), (_, piece) -> {
            assertThat(piece.remaining()).isLessThan(content.capacity() / 3);
            assertThat(new Pieces().unpack(piece)).isEqualTo(content.flip());
        });

        assertThat(hashes).hasSize(1);
    }

    private static byte[] body(String hex) {
        byte[] rest = HEX.parseHex(hex);
        return ByteBuffer.allocate(4 + rest.length).putInt(Checksum.of(rest, rest.length)).put(rest).array();
    }

    @Test
    void aListOfFormatOneIsReadAndANewerOneRefused() throws IOException {
        String hash = "ab".repeat(32);
        String list = "000173" + "00000001" + "0003732f66" + "0000000000000009" + hash;

        assertThat(FileList.decode(body("01" + list), "It"))
                .isEqualTo(new FileList("s", List.of(new FileList.File("s/f", 9, List.of(hash)))));
        assertThatThrownBy(() -> FileList.decode(body("02" + list), "It")).hasMessageContaining("It has format 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/file", "snapshot/../../file"})
    void aListThatLeavesItsDirectoryIsRefused(String path) throws IOException {
        byte[] body = new FileList("", List.of(new FileList.File(path, 0, List.of()))).encode();

        assertThatThrownBy(() -> FileList.decode(body, "It")).hasMessageContaining("outside its directory");
    }
}
