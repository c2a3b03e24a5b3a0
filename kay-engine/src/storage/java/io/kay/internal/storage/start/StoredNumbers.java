package io.kay.internal.storage.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.storage.former.JournalTables;
import io.kay.internal.storage.image.LogPosition;

/**
 * The numbers in the ids that a directory holds, as {@link Persistence#numbers} will find them.
 *
 * @param domain the number of the domain
 * @param numbers of actor types and traits, by name
 * @param retired the numbers of former types and traits, which no other one may get
 */
public record StoredNumbers(int domain, Map<String, Integer> numbers, Set<Integer> retired) {

    /**
     * Reads the newest manifest and the headers of the journal. Takes no lock and changes nothing.
     *
     * @return empty if there is neither a snapshot nor a journal
     * @throws io.kay.KayException if one of them is damaged or has a newer format
     */
    public static Optional<StoredNumbers> read(Path directory) {
        List<Path> snapshots = SnapshotDirectory.snapshots(directory);
        if (snapshots.isEmpty()) {
            List<JournalTables> journal = JournalContents.tables(directory, LogPosition.Start.FIRST.file());
            return journal.stream()
                    .findFirst()
                    .map(first -> new StoredNumbers(first.domain(), Map.of(), Set.of()).with(journal));
        }
        SnapshotReader newest = SnapshotReader.open(snapshots.getLast());
        return Optional.of(
                of(newest.manifest()).with(JournalContents.tables(directory, LogPosition.Start.of(newest).file())));
    }

    private static StoredNumbers of(Manifest manifest) {
        Map<String, Integer> numbers = new TreeMap<>();
        Set<Integer> retired = new TreeSet<>();
        manifest.types().forEach(type -> numbers.put(type.name(), type.number()));
        manifest.traits().forEach(trait -> numbers.put(trait.name(), trait.number()));
        manifest.retired().forEach(gone -> retired.add(gone.number()));
        return new StoredNumbers(manifest.domain(), numbers, retired);
    }

    /** A journal knows more than the snapshot if the application was upgraded in between. */
    private StoredNumbers with(List<JournalTables> journal) {
        Map<String, Integer> all = new TreeMap<>(numbers);
        JournalTables.numbers(journal).forEach((name, number) -> {
            if (!retired.contains(number) && !all.containsValue(number)) {
                all.putIfAbsent(name, number);
            }
        });
        return new StoredNumbers(domain, all, retired);
    }
}
