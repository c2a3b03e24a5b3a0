package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.Snapshot;
import io.kay.inspect.PersistenceView;

/**
 * The snapshots of a system, and its commits.
 *
 * @param underWay whether a snapshot is being taken
 * @param taken snapshots taken since the start
 * @param failures failed attempts since the start
 * @param failure why the last attempt failed, absent if it did not
 * @param snapshots the complete snapshots, newest first
 * @param commits the commits, absent if the system makes none
 */
public record SnapshotsDescriptor(String directory, boolean underWay, long taken, long failures,
        @Nullable String failure, List<SnapshotDescriptor> snapshots,
        @Nullable CommitsDescriptor commits) implements OperationResponseBody {

    static SnapshotsDescriptor of(PersistenceView view, @Nullable CommitsDescriptor commits, List<Snapshot> snapshots) {
        return new SnapshotsDescriptor(view.directory().toString(), view.underWay(), view.taken(), view.failures(),
                view.failure().map(Throwable::getMessage).orElse(null),
                snapshots.stream().map(SnapshotDescriptor::of).toList(), commits);
    }
}
