package io.kay.spring.boot.actuate.endpoint;

import java.io.IOException;
import java.io.InputStream;

import org.jspecify.annotations.Nullable;

/** The body of a request. It ends only if all of it has arrived, and fails as soon as it is too large. One thread. */
final class Upload extends InputStream {

    /** The server's stream. It is opened by the first read, so a refused request is not asked for its body. */
    interface Source {

        InputStream open() throws IOException;
    }

    /** Why the body is not whole. */
    enum Fault {
        TOO_LARGE, BROKEN
    }

    private final Source source;
    private final long announced;
    private final long maxBytes;
    private @Nullable InputStream in;
    private long received;
    private @Nullable Fault fault;

    /** {@code announced} is the Content-Length, or -1. */
    Upload(Source source, long announced, long maxBytes) {
        this.source = source;
        this.announced = announced;
        this.maxBytes = maxBytes;
    }

    long announced() {
        return announced;
    }

    @Nullable
    Fault fault() {
        return fault;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count;
        try {
            if (in == null) {
                in = source.open();
            }
            // WebFlux waits until it has all that is asked for, which must not be more than proves the file too large.
            count = in.read(bytes, offset, (int) Math.min(length - 1L, maxBytes - received) + 1);
        } catch (IOException | RuntimeException e) { // WebFlux reports a broken connection unchecked
            fault = Fault.BROKEN;
            throw new IOException("The upload has broken off", e);
        }
        received += Math.max(0, count);
        if (received > maxBytes || (count < 0 && received < announced)) {
            fault = received > maxBytes ? Fault.TOO_LARGE : Fault.BROKEN;
            throw new IOException("The upload has ended after " + received + " bytes: " + fault);
        }
        return count;
    }

    /** Releases the buffers that the server has received ahead. */
    @Override
    public void close() throws IOException {
        if (in != null) {
            in.close();
        }
    }
}
