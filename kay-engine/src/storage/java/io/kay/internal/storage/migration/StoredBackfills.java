package io.kay.internal.storage.migration;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Question;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;

/**
 * The fields with a {@link io.kay.upgrade.Backfill} or an initializer, as a snapshot lists them. An older version
 * must not take their zeros for no loss: the newer one would backfill them a second time.
 *
 * <p>The section has a line of UTF-8 for each, such as {@code Wallet.overdraft}. It is left out if it has no line.
 * {@link StoredSets}, {@link StoredCalls}, {@link StoredZones} and {@link ValueDemands} add lines of their own, which
 * begin with a word and a blank.
 */
public final class StoredBackfills {

    private static final String SECTION = "backfills";

    private static final ClassValue<List<String>> PATHS = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> owner) {
            Collection<String> ofAnswer =
                    Question.class.isAssignableFrom(owner) ? Backfills.ofAnswer(owner).paths() : List.of();
            return Stream.concat(Backfills.of(owner).paths().stream(),
                    ofAnswer.stream().map(path -> Losses.ANSWER + path)).toList();
        }
    };

    private StoredBackfills() {}

    /** Lists those of this build. */
    public static void write(Registry registry, boolean inCluster, SnapshotWriter writer) {
        StringBuilder lines = new StringBuilder(StoredSets.lines(registry));
        lines.append(StoredZones.lines(registry)).append(ValueDemands.lines(registry));
        StoredCalls.addFormer(registry, lines);
        if (inCluster) {
            StoredCalls.addSignatures(registry, lines);
        }
        for (RegisteredType<?> type : registry.types()) {
            add(type.name(), type.type(), lines);
        }
        for (MessageType message : registry.messages().all()) {
            add(message.codec().name(), message.codec().type(), lines);
        }
        byte[] bytes = lines.toString().getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            writer.section(SECTION, bytes, bytes.length);
        }
    }

    private static void add(String name, Class<?> owner, StringBuilder lines) {
        PATHS.get(owner).forEach(path -> lines.append(name.replace('$', '.')).append('.').append(path).append('\n'));
    }

    static Set<String> read(@Nullable SnapshotReader snapshot) {
        if (snapshot == null) {
            return Set.of();
        }
        return snapshot.section(SECTION)
                .stream()
                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                .collect(Collectors.collectingAndThen(Collectors.toCollection(LinkedHashSet::new),
                        Collections::unmodifiableSet));
    }
}
