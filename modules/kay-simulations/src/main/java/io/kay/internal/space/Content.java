package io.kay.internal.space;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/**
 * What a space or a layer shows, and what it will show next. Puts and checkpoints have the same bytes, with little-endian numbers:
 *
 * <pre>
 * | CRC-32C of the rest: 4 | version: 4 | length of the description: 4 | description in UTF-8 | entries |
 * </pre>
 */
public final class Content implements SharedSpace {

    private static final int VERSION = 1;
    private static final int HEADER = 3 * Integer.BYTES;
    private static final int MOST_BYTES = Integer.MAX_VALUE - 8;

    private final String name;
    private final String description;
    private final Geometry geometry;
    private final Shown shown;
    private final Puts puts;
    /** The lock guards it. */
    private @Nullable String run;

    /**
     * The empty content of a space.
     *
     * @param name what errors call the space
     */
    public Content(String name, Geometry geometry, Layout layout, Cells cells) {
        this(name, describe(geometry) + " with (" + layout.description() + ")", geometry, layout.stride(), cells);
    }

    /** The empty content of a layer. */
    public Content(String name, Geometry geometry, Numbers numbers) {
        this(name, describe(geometry) + " with " + numbers.description(), geometry, 1, numbers);
    }

    private Content(String name, String description, Geometry geometry, int stride, Shown shown) {
        this.name = name;
        this.description = description;
        this.geometry = geometry;
        this.shown = shown;
        this.puts = new Puts(name, stride, geometry.cells());
    }

    private static String describe(Geometry geometry) {
        Axis columns = geometry.columns();
        Axis rows = geometry.rows();
        return (columns.isWrapped() ? "a wrapped " : "a ")
                + (geometry.isGrid() ? "grid of " + columns.cells() + " by " + rows.cells() + " cells"
                        : "plane of " + columns.length() + " by " + rows.length() + " in " + rows.cells() + " rows");
    }

    public Puts next() {
        return puts;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public synchronized void claim(String claimant) {
        if (run != null) {
            throw new IllegalStateException("The run " + claimant + " cannot fill " + name + ", as the run " + run
                    + " does; close that run first, or give each run its own space");
        }
        run = claimant;
    }

    @Override
    public synchronized void release() {
        clear();
        run = null;
    }

    @Override
    public void open() {
        puts.open();
    }

    @Override
    public void seal() {
        puts.seal();
    }

    @Override
    public byte[] puts() {
        puts.requireKept();
        return write(puts.words(), entries -> {
            for (int band = 0; band < puts.bands(); band++) {
                puts.pages(band).forEach(page -> entries.put(page, Puts.FIRST, Puts.end(page) - Puts.FIRST));
            }
        });
    }

    @Override
    public void show(List<byte[]> putsOfOthers) {
        puts.requireKept();
        putsOfOthers.stream().map(this::read).toList().parallelStream().forEach(it -> puts.addAll(it, geometry));
        shown.show(puts);
        puts.forget();
    }

    @Override
    public byte[] content() {
        LongBuffer all = shown.entries();
        return write(all.remaining(), entries -> entries.put(all));
    }

    @Override
    public void restore(byte[] content) {
        LongBuffer entries = read(content);
        clear();
        puts.addAll(entries, geometry);
        show(List.of());
    }

    @Override
    public void clear() {
        puts.free();
        shown.clear();
    }

    private byte[] write(long words, Consumer<LongBuffer> entries) {
        byte[] text = description.getBytes(StandardCharsets.UTF_8);
        long length = HEADER + text.length + words * Long.BYTES;
        if (length > MOST_BYTES) {
            throw new IllegalStateException("The records of " + name + " take " + length + " bytes, but only 2 GiB can"
                    + " be saved or sent to another machine; put fewer or smaller ones, or use several spaces");
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) length).order(ByteOrder.LITTLE_ENDIAN);
        entries.accept(bytes.putInt(0).putInt(VERSION).putInt(text.length).put(text).asLongBuffer());
        return bytes.putInt(0, checksum(bytes.array())).array();
    }

    private LongBuffer read(byte[] content) {
        ByteBuffer bytes = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        if (content.length < HEADER || bytes.getInt() != checksum(content)) {
            throw new IllegalArgumentException("The records of " + name + " are damaged; use another checkpoint");
        }
        int version = bytes.getInt();
        if (version != VERSION) {
            throw new IllegalArgumentException("The records of " + name + " have the format " + version + ", but this"
                    + " release of kay reads " + VERSION + "; use the release that wrote them");
        }
        byte[] text = new byte[bytes.getInt()];
        bytes.get(text);
        String written = new String(text, StandardCharsets.UTF_8);
        if (!written.equals(description)) {
            throw new IllegalArgumentException("The records come from " + written + ", but " + name + " is "
                    + description + "; give it the same size and components, or begin the run anew");
        }
        return bytes.asLongBuffer();
    }

    private static int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content, Integer.BYTES, content.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
