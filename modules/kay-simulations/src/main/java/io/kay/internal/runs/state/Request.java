package io.kay.internal.runs.state;

import java.util.ArrayList;
import java.util.List;

import io.kay.internal.turn.Bytes;

/**
 * What the driver wants of one domain. All machines have one release of kay, so the bytes need no version.
 *
 * @param types the names of actor types
 * @param shape the {@link InstanceCodec#digest} at the driver, for a request that reads or writes instances
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Request(Kind kind, List<String> types, long shape, byte[] content) {

    enum Kind {
        /** Responds with the number of instances. */
        COUNT,
        /** Responds with a hash of the domains among which it believes the keys to be shared. */
        HOMES,
        /** Responds with an {@link Activity}. */
        LOOK,
        /** Removes some instances, or else resolves their panics. Responds with the number of either. */
        REMOVE,
        /** The content is a {@link Cursor}. Responds with the next one, and then with instances. */
        READ,
        /** The content is instances. */
        CREATE
    }

    Request(Kind kind, List<String> types) {
        this(kind, types, 0, Bytes.NONE);
    }

    Request(Kind kind, InstanceCodec codec, byte[] content) {
        this(kind, List.of(codec.name()), codec.digest(), content);
    }

    byte[] toBytes() {
        return Bytes.of(out -> {
            out.writeUTF(kind.name());
            out.writeInt(types.size());
            for (String type : types) {
                out.writeUTF(type);
            }
            out.writeLong(shape);
            out.write(content);
        });
    }

    static Request of(byte[] bytes) {
        return Bytes.parse(bytes, in -> {
            Kind kind = Kind.valueOf(in.readUTF());
            List<String> types = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                types.add(in.readUTF());
            }
            return new Request(kind, types, in.readLong(), in.readAllBytes());
        });
    }
}
