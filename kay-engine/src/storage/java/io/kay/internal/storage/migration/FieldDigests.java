package io.kay.internal.storage.migration;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.ValuePieces;

/**
 * Tells whether some fields have the same values in all instances of a type at two moments. It compares bytes, so a
 * field whose type was converted counts as changed.
 */
final class FieldDigests {

    private FieldDigests() {}

    /** The name of the class's field to which a stored value belongs; empty for one of the engine. */
    static String fieldOf(String path) {
        return path.split("[.#]", 2)[0];
    }

    /** The fields of a class that a layout stores. */
    static Set<String> fields(StateLayout layout) {
        return layout.fields()
                .stream()
                .filter(field -> !field.isOfEngine() && field.kind() != FieldKind.EXTERNAL)
                .map(field -> fieldOf(field.name()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A digest of which instances exist, and of all their values. */
    static String ofAll(List<InstanceStore> stores) {
        return of(stores, fields(stores.getFirst().layout()));
    }

    /** The order of the rows does not matter. */
    static String of(List<InstanceStore> stores, Collection<String> names) {
        List<StateField> all = stores.getFirst().layout().fields();
        List<StateField> fields = all.stream().filter(field -> names.contains(fieldOf(field.name()))).toList();
        MessageDigest digest = sha256();
        long sum = 0;
        for (InstanceStore store : stores) {
            for (int row = 0; row < store.count(); row++) {
                byte[] bytes = store.layout().copy(store.chunk(row), store.offset(row));
                add(digest, store.id(row));
                for (StateField field : fields) {
                    if (field.hasTail()) {
                        addTail(digest, store, row, field);
                    } else {
                        digest.update(bytes, field.offset(), field.size());
                    }
                }
                sum += ByteBuffer.wrap(digest.digest()).getLong();
            }
        }
        return Long.toHexString(sum);
    }

    private static void addTail(MessageDigest digest, InstanceStore store, int row, StateField field) {
        var value = InstanceBytes.value(store.chunk(row), store.offset(row), field, store.tails());
        if (field.kind() == FieldKind.DECIMAL || value.byteSize() == 0) {
            add(digest, value.byteSize());
            digest.update(value.toArray(RowAccess.BYTE));
            return;
        }
        // Pieces are flat, so equal collections agree whether or not they have pages.
        ValuePieces pieces = new ValuePieces(field, value);
        add(digest, pieces.count());
        while (pieces.hasNext()) {
            digest.update(pieces.next());
        }
    }

    private static void add(MessageDigest digest, long number) {
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
