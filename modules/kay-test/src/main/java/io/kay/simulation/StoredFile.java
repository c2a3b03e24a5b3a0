package io.kay.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import io.kay.internal.storage.file.Disk;

/** A file or directory of a {@link SimulatedDisk}, both as it is cached and as it is on the medium. One thread. */
sealed interface StoredFile {

    /** Empties the cache. Of the changes that were not flushed, the argument chooses those that reach the medium. */
    void losePower(BooleanSupplier survives);

    /** A sector is written whole or not at all, in any order. */
    final class Regular implements StoredFile {

        private static final int SECTOR = 512;

        /** Sectors by their offsets. They never change, so the maps share them. */
        private final Map<Long, byte[]> cached = new TreeMap<>();
        private final Map<Long, byte[]> dirty = new TreeMap<>();
        private final Map<Long, byte[]> flushed = new TreeMap<>();
        private long size;
        private long flushedSize;

        void write(ByteBuffer bytes, long position) {
            long at = position;
            while (bytes.hasRemaining()) {
                int within = (int) (at % SECTOR);
                int length = Math.min(SECTOR - within, bytes.remaining());
                byte[] old = cached.get(at - within);
                byte[] sector = old == null ? new byte[SECTOR] : old.clone();
                bytes.get(sector, within, length);
                cached.put(at - within, sector);
                dirty.put(at - within, sector);
                at += length;
                size = Math.max(size, at);
            }
        }

        /** As in Linux, a sector that fails stays in the cache, and no later flush tries it again. */
        void flush(BooleanSupplier succeeds) {
            dirty.forEach((offset, sector) -> {
                if (succeeds.getAsBoolean()) {
                    flushed.put(offset, sector);
                }
            });
            dirty.clear();
            if (succeeds.getAsBoolean()) {
                flushedSize = size;
            }
        }

        @Override
        public void losePower(BooleanSupplier survives) {
            flush(survives);
            size = flushedSize;
            flushed.keySet().removeIf(offset -> offset >= size);
            cached.clear();
            cached.putAll(flushed);
        }

        void copyTo(FileChannel file) throws IOException {
            for (Map.Entry<Long, byte[]> sector : cached.entrySet()) {
                int length = (int) Math.min(SECTOR, size - sector.getKey());
                Disk.REAL.write(file, ByteBuffer.wrap(sector.getValue(), 0, length), sector.getKey());
            }
            if (file.size() < size) {
                Disk.REAL.write(file, ByteBuffer.allocate(1), size - 1);
            }
        }
    }

    /** Each change of names reaches the medium whole or not at all, whatever becomes of the others. */
    final class Directory implements StoredFile {

        private final Map<String, StoredFile> cached = new TreeMap<>();
        private final Map<String, StoredFile> flushed = new TreeMap<>();
        private final List<Change> dirty = new ArrayList<>();

        private record Change(Set<String> removed, Map<String, StoredFile> added) {

            void applyTo(Map<String, StoredFile> names) {
                names.keySet().removeAll(removed);
                names.putAll(added);
            }
        }

        Map<String, StoredFile> entries() {
            return cached;
        }

        void change(Set<String> removed, Map<String, StoredFile> added) {
            Change change = new Change(removed, added);
            change.applyTo(cached);
            dirty.add(change);
        }

        void flush() {
            dirty.forEach(change -> change.applyTo(flushed));
            dirty.clear();
        }

        @Override
        public void losePower(BooleanSupplier survives) {
            dirty.removeIf(_ -> !survives.getAsBoolean());
            flush();
            cached.clear();
            cached.putAll(flushed);
            cached.values().forEach(file -> file.losePower(survives));
        }
    }
}
