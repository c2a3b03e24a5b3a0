package io.kay.jdbc;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.postgresql.util.ByteStreamWriter;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Checksum;

/**
 * The frame around the bytes in a column.
 *
 * <pre>
 * CRC32C of the rest (4) | format version (1) | content
 * </pre>
 */
final class Body {

    private static final byte VERSION = 1;
    private static final int HEADER = Integer.BYTES + 1;

    private Body() {}

    static byte[] of(byte[] content) {
        return of(ByteBuffer.wrap(content));
    }

    static byte[] of(ByteBuffer content) {
        byte[] body = new byte[HEADER + content.remaining()];
        ByteBuffer.wrap(body).putInt(0).put(VERSION).put(content.duplicate()).putInt(0, checksum(body));
        return body;
    }

    /** As a parameter of one statement, without a copy. */
    static ByteStreamWriter around(ByteBuffer content) {
        ByteBuffer header = ByteBuffer.allocate(HEADER).put(Integer.BYTES, VERSION);
        header.putInt(0, Checksum.of(header.slice(Integer.BYTES, 1), content.duplicate()));
        return ByteStreamWriter.of(header, content);
    }

    private static int checksum(byte[] body) {
        return Checksum.of(ByteBuffer.wrap(body).position(Integer.BYTES));
    }

    /**
     * The content of a body.
     *
     * @param what names the row in a message
     * @throws SnapshotException if it is damaged, or has a newer format
     */
    static ByteBuffer open(byte[] body, String what) {
        if (body.length < HEADER || ByteBuffer.wrap(body).getInt() != checksum(body)) {
            throw damaged(what + " is damaged");
        }
        if (body[Integer.BYTES] != VERSION) {
            throw new SnapshotException(what + " has format " + body[Integer.BYTES] + ", but this kay reads format "
                    + VERSION + ". Run the newer kay that has written it");
        }
        return ByteBuffer.wrap(body).position(HEADER).slice();
    }

    /** As {@link #open}, as a copy. */
    static byte[] content(byte[] body, String what) {
        return Arrays.copyOfRange(body, HEADER, HEADER + open(body, what).remaining());
    }

    static SnapshotException damaged(String finding) {
        return new SnapshotException(finding + ". Restore all of kay's tables from one backup");
    }
}
