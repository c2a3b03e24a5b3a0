package io.kay.internal.memory;

import java.util.ArrayList;
import java.util.List;

/**
 * The keys of one partition at a cut.
 *
 * @param depth the directory has two to the power of it entries
 * @param count number of segments
 * @param segments where the slots are
 * @param directory which segment is for which hashes
 */
public record KeyIndexImage(int depth, int count, ChunkImage segments, ChunkImage directory) {

    /** All chunks. */
    List<ChunkPart> parts() {
        List<ChunkPart> parts = new ArrayList<>(segments.parts());
        parts.addAll(directory.parts());
        return parts;
    }
}
