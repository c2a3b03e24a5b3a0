package io.kay.internal.route;

import java.lang.IllegalArgumentException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.TaggedKeys;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.placement.ShardKey;

/**
 * Finds the hash by which {@link KeyHomes} places a key: that of its {@link ShardKey}, or else of the whole key. Partitions
 * and indexes always use the whole key. Stored instances depend on these hashes, so they never change. Any thread.
 */
public final class Sharding {

    /** Instead of the position of a part: the key has no shard key. */
    public static final int WHOLE = -1;

    private static final String TAG = "~shard-";
    private static final int DIGITS = 16;

    private final int part;
    private final @Nullable KeyFormat tagged;

    Sharding(ActorTypeDefinition<?> type, @Nullable KeyFormat format) {
        this.part = partOf(type);
        this.tagged = type.type().isAnnotationPresent(TaggedKeys.class) ? format : null;
    }

    /** The position of the shard key among the values of a key, or {@link #WHOLE}. */
    public static int partOf(ActorTypeDefinition<?> type) {
        KeyDefinition key = type.key();
        List<String> marked = key == null ? List.of() : marked(key.type(), key.name());
        if (key == null || marked.isEmpty()) {
            return WHOLE;
        }
        List<String> fields = KeyFormat.fields(type.layout(), key.name()).stream().map(StateField::name).toList();
        if (marked.size() > 1 || !fields.contains(marked.getFirst())) {
            throw new IllegalArgumentException(type.name() + " has @ShardKey on " + String.join(" and ", marked)
                    + "; put it on one component, which is a String, long, int, UUID or enum constant");
        }
        return fields.size() == 1 ? WHOLE : fields.indexOf(marked.getFirst());
    }

    private static List<String> marked(Class<?> type, String path) {
        List<String> paths = new ArrayList<>();
        for (RecordComponent component : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
            String own = path + "." + component.getName();
            paths.addAll(
                    component.isAnnotationPresent(ShardKey.class) ? List.of(own) : marked(component.getType(), own));
        }
        return paths;
    }

    /** Adds a tag to the key of a type with {@link TaggedKeys}, so that its instance lies with those of a shard key. */
    public static String tagged(String key, Object shardKey) {
        return switch (Objects.requireNonNull(shardKey, "The shard key is null")) {
            case String _,Long _,Integer _,UUID _,Enum<?> _ ->
                key + TAG + HexFormat.of().toHexDigits(KeyFormat.hashOfValue(shardKey));
            default ->
                throw new IllegalArgumentException("A shard key is a String, long, int, UUID or enum constant, and no "
                        + shardKey.getClass().getSimpleName() + "; give the value of the component with @ShardKey");
        };
    }

    /** The hash that places the key in a {@link KeySuffix} that ends at an offset. */
    long hash(MemorySegment bytes, long end) {
        if (part != WHOLE) {
            return KeyFormat.hashOfPart(bytes, KeySuffix.start(bytes, end), part);
        }
        if (tagged != null) {
            String key = tagged.show(KeySuffix.key(bytes, end));
            int digits = key.length() - DIGITS;
            if (key.startsWith(TAG, digits - TAG.length())
                    && key.substring(digits).chars().allMatch(HexFormat::isHexDigit)) {
                return HexFormat.fromHexDigitsToLong(key, digits, key.length());
            }
        }
        return KeySuffix.hash(bytes, end);
    }
}
