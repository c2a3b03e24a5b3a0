package io.kay.internal.route;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

import io.kay.SnapshotException;
import io.kay.internal.row.KeyFormat;

/**
 * Tells which keys a domain certainly does not have, so that their messages need not pass it; see {@link KeyHomes}. It is
 * made once, after later domains have taken over keys. The domain spawns no instance with such a key from then on, so the
 * filter stays right for ever. Any thread may read it, once it is filled.
 *
 * <p>It is a Bloom filter (Bloom, 1970) with 16 bits for each key, which takes about one other key in a thousand for one of
 * its own. Its positions come from two hashes (Kirsch and Mitzenmacher, 2006).
 *
 * <pre>
 * version (1) | types (4), for each: number (4), its {@link KeySchema} (UTF) | words (4) | the bits, 8 bytes at a time
 * </pre>
 */
public final class KeyFilter {

    private static final int VERSION = 1;
    private static final int KEYS_PER_WORD = 4;
    private static final int PROBES = 6;
    private static final int FEWEST_WORDS = 1 << 7;
    /** Each pod has it on its heap. With more than 16 million keys, more of the others take the way through the domain. */
    private static final int MOST_WORDS = 4 << 20;

    /** The keys of all types that the domain has ever had, by their numbers. */
    private final Map<Integer, String> schemas = new TreeMap<>();
    private final long[] words;

    private KeyFilter(int words) {
        this.words = new long[words];
    }

    /** An empty filter for the types of a domain, with room for a number of keys. */
    public KeyFilter(Registry registry, long keys) {
        this(Math.clamp(keys / KEYS_PER_WORD, FEWEST_WORDS, MOST_WORDS));
        registry.retired().forEach(gone -> schemas.put(gone.number(), KeySchema.NONE.text()));
        registry.types().forEach(type -> schemas.put(type.number(), KeySchema.of(type.definition()).text()));
    }

    /** Adds a key. Only the upper half of its hash counts, as no more is known of a dead instance. */
    public void add(int type, long hash) {
        for (int probe = 0; probe < PROBES; probe++) {
            int bit = bit(type, hash, probe);
            words[bit / Long.SIZE] |= 1L << bit;
        }
    }

    boolean mayContain(int type, long hash) {
        for (int probe = 0; probe < PROBES; probe++) {
            int bit = bit(type, hash, probe);
            if ((words[bit / Long.SIZE] & 1L << bit) == 0) {
                return false;
            }
        }
        return true;
    }

    private int bit(int type, long hash, int probe) {
        long two = KeyFormat.mixed((hash >>> Integer.SIZE) << Integer.SIZE | type);
        return Math.floorMod((two >>> Integer.SIZE) + probe * (two & 0xFFFF_FFFFL), words.length * Long.SIZE);
    }

    /** Whether the filter can speak for a type. It cannot if it was made by a version with another key for it. */
    boolean covers(RegisteredType<?> type) {
        String schema = schemas.get(type.number());
        return schema == null || KeySchema.parse(schema).meansSame(KeySchema.of(type.definition()));
    }

    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(VERSION);
            out.writeInt(schemas.size());
            for (Map.Entry<Integer, String> type : schemas.entrySet()) {
                out.writeInt(type.getKey());
                out.writeUTF(type.getValue());
            }
            out.writeInt(words.length);
            for (long word : words) {
                out.writeLong(word);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static KeyFilter decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = in.read();
            if (version != VERSION) {
                throw new SnapshotException(
                        "The key filter has format " + version + ", but this version of kay reads only "
                                + VERSION + "; start a later one");
            }
            Map<Integer, String> schemas = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                schemas.put(in.readInt(), in.readUTF());
            }
            KeyFilter filter = new KeyFilter(in.readInt());
            filter.schemas.putAll(schemas);
            for (int i = 0; i < filter.words.length; i++) {
                filter.words[i] = in.readLong();
            }
            return filter;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
