package io.kay.chaos;

import java.util.List;

import io.kay.fixtures.FaultyClasses;

/** Faults that the tests must find. Each leaves out the calls of one method. */
enum Fault {
    /** Outputs do not wait for their commits. */
    OPEN_GATE("passes", "internal.door.OutputGate", "internal.link.guest.GatedInbox"),
    /** A commit counts once it is written. */
    NO_FLUSH("forceData", "internal.storage.file.CommitFile"),
    /** The name of a snapshot may be lost. */
    NO_DIRECTORY_SYNC("syncDirectory", "internal.storage.file.SnapshotDirectory"),
    /** A partition does not note its changes, so its answers leave as if it had only read. */
    STALE_WATERMARK("change", "internal.turn.CommitWatermark$Tracking");

    private final String method;
    private final List<String> callers;

    Fault(String method, String... callers) {
        this.method = method;
        this.callers = List.of(callers);
    }

    /** Loads kay and these tests again, with the fault. */
    ClassLoader plant() {
        ClassLoader faulty = new FaultyClasses("io.kay.", method, callers);
        // The gate's own assertion would stop the run before the oracle, which is what is tested, could see anything.
        faulty.setClassAssertionStatus("io.kay.internal.door.OutputGate", this != OPEN_GATE);
        return faulty;
    }
}
