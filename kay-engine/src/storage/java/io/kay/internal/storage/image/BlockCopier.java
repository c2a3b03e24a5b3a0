package io.kay.internal.storage.image;

import java.io.IOException;
import java.io.OutputStream;

import io.kay.message.Block;

/** Copies from blocks to a stream through a small buffer, however large their messages are. One thread. */
final class BlockCopier {

    private final byte[] buffer = new byte[8 << 10];

    void copy(Block block, int from, int length, OutputStream out) throws IOException {
        for (int done = 0; done < length; done += buffer.length) {
            int bytes = Math.min(buffer.length, length - done);
            block.copyTo(from + done, buffer, 0, bytes);
            out.write(buffer, 0, bytes);
        }
    }
}
