package io.kay.link;

import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;

/**
 * The checksum of the first bytes of one version of a file, whatever its name.
 *
 * @param key identifies the file among those that exist; null where files have no key
 * @param modified tells versions apart, and files that have the same key one after the other
 * @param length number of bytes
 * @param crc their CRC32C
 */
@Internal
public record FileChecksum(@Nullable Object key, FileTime modified, long length, int crc) {

    /** Takes the key and the time from the attributes of the file. */
    public FileChecksum(BasicFileAttributes file, long length, int crc) {
        this(file.fileKey(), file.lastModifiedTime(), length, crc);
    }
}
