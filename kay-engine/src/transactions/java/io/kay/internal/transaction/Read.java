package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.RegisteredType;
import io.kay.internal.turn.Bytes;

/**
 * What a query in a transaction asks of a partition. It travels as a call, but runs no handler and does not count as one.
 * A build that does not know reads takes it for an unknown question, and answers that it runs another version.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public sealed interface Read {

    /** Stands in the place of a question's fingerprint, all of which are odd. */
    long FINGERPRINT = 2;

    /** Locks an instance or its absence, and runs a plan on it. Answers with its id and the result, or with no bytes. */
    record OfRow(byte[] plan) implements Read {}

    /** Locks the entry of a unique value or its absence, and answers with the ids of its owners. */
    record OfOwners() implements Read {}

    /**
     * Goes through all branches of its attempt, and makes their locks exclusive unless the attempt only reads. The last
     * branch answers with this record.
     *
     * @param type the number of the actor type that is about to be queried without locks
     * @param visited how many of the attempt's sites it has been to
     * @param locks whether one of them has locked something of the application
     * @param changes whether one of them has changed an instance of the type, or is to spawn one
     */
    record OfBranches(int type, int visited, boolean locks, boolean changes) implements Read {}

    default Invocation at(long to, byte[] suffix) {
        return new Invocation(to, suffix, null, null, null, this);
    }

    default byte[] bytes() {
        return Bytes.of(out -> {
            switch (this) {
                case OfRow row -> {
                    out.writeByte('R');
                    out.write(row.plan);
                }
                case OfOwners _ -> out.writeByte('O');
                case OfBranches tour -> {
                    out.writeByte('B');
                    out.writeInt(tour.type);
                    out.writeInt(tour.visited);
                    out.writeBoolean(tour.locks);
                    out.writeBoolean(tour.changes);
                }
            }
        });
    }

    static Read of(byte[] bytes) {
        return Bytes.parse(bytes, in -> switch (in.readByte()) {
            case 'R' -> new OfRow(in.readAllBytes());
            case 'O' -> new OfOwners();
            case 'B' -> new OfBranches(in.readInt(), in.readInt(), in.readBoolean(), in.readBoolean());
            default -> throw new IOException("A read has the unknown kind " + bytes[0]);
        });
    }

    /** Writes all that follows the recipient of an invocation: no birth, this as the question, and no audit. */
    default void write(DataOutputStream out) throws IOException {
        out.writeLong(0);
        Bytes.write(out, Bytes.NONE);
        out.writeLong(FINGERPRINT);
        Bytes.write(out, bytes());
        out.writeBoolean(false);
    }

    /** Reads what follows the {@link #FINGERPRINT}. The type is null if this build lacks that of the recipient. */
    static Invocation read(@Nullable RegisteredType<?> type, long to, byte[] suffix, DataInputStream in)
            throws IOException {
        Read read = of(Bytes.read(in));
        var _ = in.readBoolean();
        return type == null || (suffix.length > 0 && type.keyFormat() == null)
                ? new Invocation(to, Bytes.NONE, null, null, null)
                : read.at(to, suffix);
    }
}
