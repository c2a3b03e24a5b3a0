package io.kay.internal.storage.migration;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateLayout;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;

/**
 * The keys that actor types had when a snapshot or a journal file was written. Files list them after their messages. For
 * a snapshot without that list, the key is the field from which its index was made. Immutable.
 */
public final class StoredKeys {

    /** The type had a key, but nothing tells which. */
    static final KeySchema UNKNOWN = KeySchema.parse("field");

    private final Registry registry;
    private final Map<RegisteredType<?>, KeySchema> listed = new HashMap<>();
    private final Map<RegisteredType<?>, KeySchema> inferred;

    private StoredKeys(Registry registry, List<Manifest.MessageEntry> entries,
            Map<RegisteredType<?>, KeySchema> inferred) {
        this.registry = registry;
        this.inferred = inferred;
        Map<String, String> schemas = new HashMap<>();
        entries.forEach(entry -> schemas.put(entry.className(), entry.schema()));
        for (RegisteredType<?> type : registry.types()) {
            String schema = schemas.get(KeySchema.entryName(type.name()));
            if (schema != null) {
                listed.put(type, KeySchema.parse(schema));
            }
        }
    }

    /** The keys of a snapshot, which is null if there is none. */
    public static StoredKeys of(Registry registry, @Nullable SnapshotReader snapshot, int chunkBytes) {
        if (snapshot == null || snapshot.manifest().order() != ByteOrder.nativeOrder()) { // refused later
            return new StoredKeys(registry, List.of(), Map.of());
        }
        StoredKeys keys = new StoredKeys(registry, snapshot.manifest().messageTypes(), new HashMap<>());
        for (Manifest.Type old : snapshot.manifest().types()) {
            registry.types()
                    .stream()
                    .filter(type -> type.number() == old.number() && !keys.isListed(type))
                    .forEach(type -> keys.inferred.put(type, infer(old, type, snapshot, chunkBytes)));
        }
        return keys;
    }

    /** The keys of a journal file that follows this snapshot. If it lists none, they are taken to be the same. */
    StoredKeys ofJournal(List<Manifest.MessageEntry> entries) {
        return new StoredKeys(registry, entries, inferred);
    }

    Registry registry() {
        return registry;
    }

    /** The key that a type had; {@link KeySchema#NONE} if nothing shows that it had one. */
    public KeySchema of(RegisteredType<?> type) {
        return listed.getOrDefault(type, inferred.getOrDefault(type, KeySchema.NONE));
    }

    /** Whether the file itself says which key a type had. */
    boolean isListed(RegisteredType<?> type) {
        return listed.containsKey(type);
    }

    private static KeySchema infer(Manifest.Type old, RegisteredType<?> type, SnapshotReader snapshot, int chunkBytes) {
        List<StoreImage> images = snapshot.manifest()
                .stores()
                .stream()
                .filter(store -> store.type() == old.number() && store.image().keys() != null)
                .map(Manifest.Store::image)
                .toList();
        if (images.isEmpty()) {
            return KeySchema.NONE;
        }
        List<String> getters = possibleKeys(old.layout());
        boolean certain = getters.size() == 1;
        for (StoreImage image : images) {
            if (!certain && !getters.isEmpty() && image.count() > 0) {
                try (ChunkStorage memory = new ChunkStorage(chunkBytes)) {
                    InstanceStore store = new InstanceStore(memory, old.layout(),
                            Integer.numberOfTrailingZeros(old.partitions()), type.reservations(),
                            new KeyFormat(old.name(), getters.getFirst(), old.layout()));
                    store.restore(image, snapshot.loader(memory));
                    KeyedRows rows = Objects.requireNonNull(store.keys());
                    getters.removeIf(getter -> !rows.isIndexOf(new KeyFormat(old.name(), getter, old.layout())));
                }
            }
        }
        // Several are left if they are equal in all instances. Then the index is right for each of them.
        List<KeySchema> left = getters.stream().map(getter -> KeySchema.of(old.layout(), getter)).toList();
        return left.size() == 1 ? left.getFirst()
                : left.stream().filter(KeySchema.of(type.definition())::meansSame).findFirst().orElse(UNKNOWN);
    }

    private static List<String> possibleKeys(StateLayout layout) {
        return layout.fields()
                .stream()
                .map(field -> field.name().split("\\.", -1)[0])
                .distinct()
                .filter(getter -> !KeySchema.of(layout, getter).equals(KeySchema.NONE))
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
