package io.kay.internal.turn;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;

import io.kay.internal.panic.RollbackFormat;

/** Writes and reads arrays by data streams. */
public final class Bytes {

    public static final byte[] NONE = {};

    public interface Writer {

        void write(DataOutputStream out) throws IOException;
    }

    public interface Reader<T> {

        T read(DataInputStream in) throws IOException;
    }

    private Bytes() {}

    public static byte[] of(Writer writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try {
            writer.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static <T> T parse(byte[] bytes, Reader<T> reader) {
        try {
            return reader.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    public static byte[] read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new EOFException(length + " bytes are announced, but " + in.available() + " follow");
        }
        return RollbackFormat.bytes(in, length);
    }
}
