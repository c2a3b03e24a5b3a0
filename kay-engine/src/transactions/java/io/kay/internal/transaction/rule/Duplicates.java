package io.kay.internal.transaction.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;

/** Tells a dry run what the rules that are new in this build find in the stored instances of one domain. */
public final class Duplicates {

    private static final int NAMED = 20;

    private Duplicates() {}

    /** The lines for one actor type. They name ids, as the values may be hidden. */
    public static List<String> report(Stream<UniqueRule> rules, List<InstanceStore> stores) {
        List<String> lines = new ArrayList<>();
        rules.distinct().forEach(rule -> report(rule, stores, lines));
        return lines;
    }

    private static void report(UniqueRule rule, List<InstanceStore> stores, List<String> lines) {
        LongStream.Builder all = LongStream.builder();
        forEachValue(rule, stores, (digest, _) -> all.add(digest));
        long[] sorted = all.build().sorted().toArray();
        Map<Long, List<Id<?>>> owners = new LinkedHashMap<>();
        int duplicates = 0;
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i] == sorted[i - 1]) {
                duplicates++;
                if (owners.size() < NAMED) {
                    owners.putIfAbsent(sorted[i], new ArrayList<>());
                }
            }
        }
        forEachValue(rule, duplicates == 0 ? List.of() : stores, (digest, id) -> {
            List<Id<?>> sharing = owners.get(digest);
            if (sharing != null && sharing.size() < NAMED) {
                sharing.add(id);
            }
        });
        if (sorted.length > 0) {
            lines.add(rule.label() + " becomes unique: " + sorted.length
                    + " values are claimed after the start, of which " + duplicates + " repeat another of this domain");
        }
        owners.values()
                .forEach(sharing -> lines.add(rule.label() + ": " + sharing + " have the same value, and keep it"));
    }

    private static void forEachValue(UniqueRule rule, List<InstanceStore> stores, BiConsumer<Long, Id<?>> action) {
        for (InstanceStore store : stores) {
            for (int row = 0; row < store.count(); row++) {
                List<UUID> digests = rule.digests(store, row);
                if (!digests.isEmpty()) {
                    action.accept(digests.getFirst().getMostSignificantBits(), new Id<>(store.id(row)));
                }
            }
        }
    }
}
