package io.kay.spring.boot.actuate.endpoint;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.internal.storage.save.SnapshotProgress;

/**
 * The snapshots of a system, and how far the current one is.
 *
 * @param progress absent if nothing is being done. A new owner has one without a snapshot under way, while it removes
 *     what the former owner has left
 */
record SnapshotsWithProgress(@JsonUnwrapped SnapshotsDescriptor snapshots, @Nullable Progress progress)
        implements OperationResponseBody {

    /** As {@link SnapshotProgress}, which is internal and may change, while these names stay. */
    record Progress(String phase, long doneBytes, long totalBytes, boolean hurried) {

        static Progress of(SnapshotProgress progress) {
            return new Progress(progress.phase().name(), progress.done(), progress.total(), progress.hurried());
        }
    }

    static SnapshotsWithProgress of(KayEndpoint domain) {
        return new SnapshotsWithProgress(domain.snapshots(),
                domain.instanceOperations().inspector().snapshotProgress().map(Progress::of).orElse(null));
    }
}
