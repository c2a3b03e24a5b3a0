package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

import io.kay.internal.storage.remote.Pace;

/**
 * Writes a file in steps, each of which reaches the disk before the next begins. Otherwise the operating system would
 * collect all of them, and a commit would wait until it has written them at once. Only the thread of the pace.
 */
final class PacedWrites {

    private final Disk disk;
    private final FileChannel file;
    private final Pace pace;
    private int inStep;

    PacedWrites(Disk disk, FileChannel file, Pace pace) {
        this.disk = disk;
        this.file = file;
        this.pace = pace;
    }

    void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int length = Math.min(Pace.STEP_BYTES - inStep, bytes.remaining());
            disk.write(file, bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
            inStep += length;
            if (inStep == Pace.STEP_BYTES) {
                endStep();
            }
        }
    }

    void endStep() throws IOException {
        if (inStep > 0) {
            if (!pace.isHurried()) {
                disk.writeBack(file);
            }
            pace.step(inStep);
            inStep = 0;
        }
    }
}
