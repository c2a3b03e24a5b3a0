package io.kay.internal.panic;

import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.internal.route.Mailbox;

/** An unresolved panic, with its evidence. */
public final class PanicCase {

    private final Panic panic;
    private final Mailbox mailbox;
    private final boolean kept;
    /** Partition owner only, or under a cut. */
    private PanicEvidence evidence;
    /** Guarded by the registry of panics. */
    private boolean taken;

    PanicCase(Panic panic, Mailbox mailbox, PanicEvidence evidence, boolean kept) {
        this.panic = panic;
        this.mailbox = mailbox;
        this.evidence = evidence;
        this.kept = kept;
    }

    public Panic panic() {
        return panic;
    }

    /** The mailbox of the partition on which it happened. */
    public Mailbox mailbox() {
        return mailbox;
    }

    /** Whether it can be resolved. Beyond a number of panics of a paused type or system, further ones are only reported. */
    public boolean isKept() {
        return kept;
    }

    boolean isTaken() {
        return taken;
    }

    void take() {
        taken = true;
    }

    void giveBack() {
        taken = false;
    }

    public PanicEvidence evidence() {
        return evidence;
    }

    /** Replaces the evidence, as the instance was rolled back further. Partition owner only. */
    public void evidence(PanicEvidence earlier) {
        evidence = earlier;
    }

    /** Whether it happened in an earlier process. */
    public boolean isRestored() {
        return panic.cause() instanceof RestoredCause;
    }

    /** Whether the call of its message or alarm is rolled back already, so that the row is as it was. */
    public boolean isUndone() {
        return mailbox.type().withdraws() && evidence.state() == null
                && (evidence.kind() == PanicEvidence.Kind.MESSAGE || evidence.kind() == PanicEvidence.Kind.ALARM);
    }

    public boolean isBirth() {
        return evidence.kind() == PanicEvidence.Kind.BIRTH;
    }

    /**
     * Checks that the action can resolve this panic.
     *
     * @throws IllegalArgumentException if it cannot
     */
    void check(ResumeAction action) {
        if (action == ResumeAction.RETRY_MESSAGE && lacksMessage()) {
            throw new IllegalArgumentException("Panic " + panic.number() + " was on a " + panic.subject()
                    + ", which cannot be repeated; resolve it with " + ResumeAction.SKIP_MESSAGE + " or "
                    + ResumeAction.KILL_INSTANCE);
        }
        if (action != ResumeAction.SKIP_MESSAGE && evidence.kind() == PanicEvidence.Kind.OTHER) {
            throw new IllegalArgumentException("Panic " + panic.number() + " was on " + panic.subject()
                    + ", not on a message of an instance; resolve it with " + ResumeAction.SKIP_MESSAGE);
        }
    }

    private boolean lacksMessage() {
        return switch (evidence.kind()) {
            case MESSAGE, BIRTH, REPLY -> evidence.encoded() == null;
            case ALARM, OTHER -> false;
        };
    }
}
