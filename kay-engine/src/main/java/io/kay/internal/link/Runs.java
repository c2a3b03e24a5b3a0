package io.kay.internal.link;

import io.kay.link.DomainIdentity;

/**
 * Names a <em>run</em>, which lasts from one start of a domain to its stop or crash. The lower half of the name is the
 * incarnation, and the upper half is random. So two runs that resume from the same snapshot differ, even if the cluster
 * gives both the same incarnation.
 */
public final class Runs {

    private Runs() {}

    /** The run that a domain begins. */
    public static long of(DomainIdentity identity) {
        return of(identity.incarnation(), Long.hashCode(identity.start()));
    }

    /** The run with these halves. */
    public static long of(int incarnation, int nonce) {
        return (long) nonce << Integer.SIZE | Integer.toUnsignedLong(incarnation);
    }

    /** The lower half of a run. */
    public static int incarnation(long run) {
        return (int) run;
    }

    /** The upper half of a run. */
    public static int nonce(long run) {
        return (int) (run >>> Integer.SIZE);
    }
}
