package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Names one attempt of a transaction, in the whole cluster and across restarts.
 *
 * @param root the {@linkplain Site#address address} of the partition that coordinates it
 * @param start differs for each start of that domain
 * @param age the same for all attempts of a transaction; a lower one is older
 */
public record Attempt(long root, long start, long number, long age, boolean readOnly) {

    @Override
    public int hashCode() {
        return (int) number * 31 + Long.hashCode(root);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Attempt that && number == that.number && root == that.root && start == that.start;
    }

    public void write(DataOutputStream out) throws IOException {
        out.writeLong(root);
        out.writeLong(start);
        out.writeLong(number);
        out.writeLong(age);
        out.writeBoolean(readOnly);
    }

    public static Attempt read(DataInputStream in) throws IOException {
        return new Attempt(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readBoolean());
    }
}
