package io.kay.internal.runs.state;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.turn.Bytes;

/**
 * The file with the instances of a checkpoint. It has no ids, and nothing of domains or partitions.
 *
 * <pre>
 * long  MAGIC
 * int   VERSION
 *       then blocks: one with the shapes of the types, any number of pages, and an empty one
 * int     the position of a page's type among the types, sorted by name; or SHAPES or END
 * int     the size of the content
 * bytes   the content; see {@link Page} and {@link InstanceCodec}
 * int     the CRC-32C of all bytes of the file before it
 * </pre>
 */
final class InstanceFile {

    static final int VERSION = 1;
    /** The letters "kay-inst". */
    private static final long MAGIC = 0x6b61792d696e7374L;
    private static final int SHAPES = -1;
    private static final int END = -2;
    /** The driver joins a page that is not full with the next one. */
    private static final int MAX_CONTENT = InstanceCodec.MAX_BYTES + 3 * Page.FULL_BYTES;

    private InstanceFile() {}

    /** Writes a new file, which only its owner can read. Without {@link #finish} it counts as damaged. */
    static final class Writer implements Closeable {

        private final FileChannel channel;
        private final CRC32C checksum = new CRC32C();
        private final DataOutputStream out;

        Writer(Path file) throws IOException {
            channel = Disk.REAL.create(file);
            out = new DataOutputStream(
                    new CheckedOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)), checksum));
        }

        void begin(List<InstanceCodec> types) throws IOException {
            out.writeLong(MAGIC);
            out.writeInt(VERSION);
            write(SHAPES, shapes(types));
        }

        void write(int type, byte[] content) throws IOException {
            out.writeInt(type);
            Bytes.write(out, content);
            out.writeInt((int) checksum.getValue());
        }

        void finish() throws IOException {
            write(END, Bytes.NONE);
            out.flush();
            channel.force(true);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    private static byte[] shapes(List<InstanceCodec> types) {
        return Bytes.of(out -> {
            out.writeInt(types.size());
            for (InstanceCodec type : types) {
                out.writeUTF(type.name());
                SortedMap<String, String> shape = type.shape();
                out.writeInt(shape.size());
                for (Map.Entry<String, String> field : shape.entrySet()) {
                    out.writeUTF(field.getKey());
                    Bytes.write(out, field.getValue().getBytes(StandardCharsets.UTF_8));
                }
            }
        });
    }

    private static SortedMap<String, Map<String, String>> shapes(DataInputStream in) throws IOException {
        SortedMap<String, Map<String, String>> shapes = new TreeMap<>();
        for (int types = in.readInt(); types > 0; types--) {
            Map<String, String> shape = new TreeMap<>();
            shapes.put(in.readUTF(), shape);
            for (int fields = in.readInt(); fields > 0; fields--) {
                shape.put(in.readUTF(), new String(Bytes.read(in), StandardCharsets.UTF_8));
            }
        }
        return shapes;
    }

    /**
     * Shows each page whose checksum is right, with the position of its type.
     *
     * @throws SnapshotException if the file is damaged, or was not written for these types as they are
     */
    static void read(Path file, List<InstanceCodec> types, ObjIntConsumer<byte[]> pages) throws IOException {
        CRC32C checksum = new CRC32C();
        try (var in = new DataInputStream(
                new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file)), checksum))) {
            requireVersion(file, in);
            for (int expected = SHAPES, type; (type = in.readInt()) != END; expected = 0) {
                byte[] content = content(file, in, checksum);
                if (expected == SHAPES) {
                    requireShapes(file, Bytes.parse(content, InstanceFile::shapes), types);
                } else {
                    pages.accept(content, type);
                }
            }
            var _ = content(file, in, checksum);
            if (in.read() >= 0) {
                throw damaged(file, "it goes on behind its end");
            }
        } catch (EOFException _) {
            throw damaged(file, "it ends too early");
        }
    }

    private static void requireVersion(Path file, DataInputStream in) throws IOException {
        if (in.readLong() != MAGIC) {
            throw damaged(file, "it does not begin like a file of instances");
        }
        int version = in.readInt();
        if (version != VERSION) {
            throw new SnapshotException(file + " has the format " + version + ", and this release of kay reads only "
                    + VERSION + "; use the release that has written it");
        }
    }

    private static byte[] content(Path file, DataInputStream in, CRC32C checksum) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > MAX_CONTENT) {
            throw damaged(file, "a block claims to have " + size + " bytes");
        }
        byte[] content = in.readNBytes(size);
        int expected = (int) checksum.getValue();
        if (in.readInt() != expected) {
            throw damaged(file, "a checksum is wrong");
        }
        return content;
    }

    private static SnapshotException damaged(Path file, String sign) {
        return new SnapshotException(file + " is damaged: " + sign
                + ". Put a copy of the checkpoint in its place, or remove the checkpoint to begin anew");
    }

    private static void requireShapes(Path file, SortedMap<String, Map<String, String>> saved,
            List<InstanceCodec> types) {
        List<String> names = types.stream().map(InstanceCodec::name).toList();
        if (!names.equals(List.copyOf(saved.keySet()))) {
            throw ofOtherModel(file, "it has the types " + saved.keySet() + ", and the run has " + names);
        }
        for (InstanceCodec type : types) {
            Map<String, String> then = Objects.requireNonNull(saved.get(type.name()));
            Map<String, String> now = type.shape();
            TreeSet<String> fields = new TreeSet<>(then.keySet());
            fields.addAll(now.keySet());
            for (String field : fields) {
                if (!Objects.equals(then.get(field), now.get(field))) {
                    throw ofOtherModel(file, type.name() + "." + field + " is " + then.getOrDefault(field, "missing")
                            + " there, and " + now.getOrDefault(field, "missing") + " in the class");
                }
            }
        }
    }

    private static SnapshotException ofOtherModel(Path file, String difference) {
        return new SnapshotException(file + " belongs to another version of the model: " + difference
                + ". Start the version that has written it, or remove the checkpoint to begin anew");
    }
}
