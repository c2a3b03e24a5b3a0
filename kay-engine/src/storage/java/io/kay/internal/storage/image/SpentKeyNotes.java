package io.kay.internal.storage.image;

import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

import io.kay.internal.memory.SpentKeys;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/** Keeps the {@link SpentKeys} of each type in the file of ids, which stays when the state goes back. */
public final class SpentKeyNotes {

    private SpentKeyNotes() {}

    /** Reads what earlier processes have noted, and writes nothing. Call after the instances were restored. */
    public static void connect(IdFile file, Partitions partitions) {
        boolean whole = file.before().map(IdFile.Contents::whole).orElse(false);
        for (RegisteredType<?> type : partitions.registry().types()) {
            SpentKeys spent = type.spentKeys();
            if (spent != null) {
                OptionalLong noted = file.keysBefore(type.name());
                // Without a note, as in the state of an earlier release, the living instances are all that is known.
                long highest = Math.max(noted.orElse(0),
                        whole && noted.isPresent() ? 0 : highestKey(partitions.of(type), spent));
                file.noteKeys(type.name(), highest);
                spent.restore(highest, raised -> {
                    file.noteKeys(type.name(), raised);
                    return file.save();
                });
            }
        }
    }

    private static long highestKey(List<Partition> partitions, SpentKeys spent) {
        return partitions.stream()
                .flatMapToLong(partition -> Objects.requireNonNull(partition.store().keys()).numbers())
                .filter(spent::counts)
                .max()
                .orElse(0);
    }
}
