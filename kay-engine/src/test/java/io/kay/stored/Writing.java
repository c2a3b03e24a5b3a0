package io.kay.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;

/** What the programs share that write the directories in {@code src/test/resources/stored}. */
final class Writing {

    /** Beside kay's files: the ids that a user would keep in a database, in the order of their births. */
    static final String GIVEN = "given.txt";

    private Writing() {}

    /** Small chunks, so that some are full and get files of their own. */
    static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().name("stored")
                .workers(1)
                .partitions(2)
                .chunkBytes(4096)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true);
    }

    /** Ends the process by {@code kill -9}, so that what followed the snapshot is only in the commits. */
    static void kill(Path directory, List<Id<?>> given) throws IOException, InterruptedException {
        Files.write(directory.resolve(GIVEN), given.stream().map(Id::toString).toList());
        new ProcessBuilder("kill", "-9", Long.toString(ProcessHandle.current().pid())).start().waitFor();
        throw new IllegalStateException("The process was not killed");
    }
}
