package io.kay.internal.storage.migration;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;

/**
 * The instances of one actor type that have had a migration. Immutable. Its text is the Base64 of these deflated ints:
 *
 * <pre>
 * partitions | for each: its slots | for each of those: the version of the id, or 0 if that is no such instance
 * </pre>
 */
final class InstanceSet {

    /** Each snapshot repeats the text, perhaps for ever. Only deaths make it long, as they change the versions. */
    private static final int MAX_BYTES = 256 << 10;

    private final int[][] versions;

    private InstanceSet(int[][] versions) {
        this.versions = versions;
    }

    /**
     * The text for the instances that no mark holds back for a migration; empty if it would be too long.
     *
     * @param stores one for each partition
     */
    static String describe(List<InstanceStore> stores, int migration) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
            out.writeInt(stores.size());
            for (InstanceStore store : stores) {
                long mark = DueMarks.distance(store, migration);
                out.writeInt(store.slotLimit());
                for (int slot = 0; slot < store.slotLimit() && bytes.size() <= MAX_BYTES; slot++) {
                    int row = store.rowOfSlot(slot);
                    boolean lacksIt = row == InstanceStore.NONE || DueMarks.isSet(store, row, mark);
                    out.writeInt(lacksIt ? 0 : Id.version(store.id(row)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.size() > MAX_BYTES ? "" : Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    static InstanceSet parse(String text) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(
                new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))))) {
            int[][] versions = new int[in.readInt()][];
            for (int partition = 0; partition < versions.length; partition++) {
                versions[partition] = new int[in.readInt()];
                for (int slot = 0; slot < versions[partition].length; slot++) {
                    versions[partition][slot] = in.readInt();
                }
            }
            return new InstanceSet(versions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean lacks(long id) {
        int[] ofPartition = versions[Id.slot(id) % versions.length];
        int slot = Id.slot(id) / versions.length;
        return slot >= ofPartition.length || ofPartition[slot] != Id.version(id);
    }

    /** How many instances of some stores it lacks. */
    long countOthers(List<InstanceStore> stores) {
        long others = 0;
        for (InstanceStore store : stores) {
            for (int row = 0; row < store.count(); row++) {
                others += lacks(store.id(row)) ? 1 : 0;
            }
        }
        return others;
    }
}
