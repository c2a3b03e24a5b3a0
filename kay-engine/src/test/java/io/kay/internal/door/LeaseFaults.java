package io.kay.internal.door;

import java.lang.reflect.Field;
import java.security.ProtectionDomain;
import java.time.Duration;

import io.kay.internal.door.Lease.Moment;

/** What is called in the place of the engine's own methods, when a fault is planted in the lease or in its use. */
public final class LeaseFaults {

    private LeaseFaults() {}

    /** Tells where a class came from before it was loaded a second time. This is no fault. */
    public static ProtectionDomain originOf(Class<?> type) throws ClassNotFoundException {
        return Class.forName(type.getName(), false, LeaseFaults.class.getClassLoader().getParent())
                .getProtectionDomain();
    }

    /** Counts a lease from the return of its statement. */
    public static void grantFromNow(Lease lease, Moment sent) throws ReflectiveOperationException {
        Field clocks = Lease.class.getDeclaredField("clocks");
        clocks.setAccessible(true);
        lease.grant(((Lease.Clocks) clocks.get(lease)).now());
    }

    /** Has a successor wait no longer than a lease lasts. */
    public static long waitWithoutMargin(Duration wait) {
        return Lease.LENGTH.toNanos();
    }

    public static boolean isWithinByMonotonicClock(Moment since, Duration time, Moment now) {
        return since.isWithin(time, new Moment(now.nanos(), since.millis()));
    }

    public static boolean isWithinByWallClock(Moment since, Duration time, Moment now) {
        return since.isWithin(time, new Moment(since.nanos(), now.millis()));
    }

    /** Takes all that a read has shown for committed. */
    public static long neededWithoutChanges(OutputGate gate, long watermark, Duration staleness) {
        return gate.neededForRead(OutputGate.NO_COMMIT, staleness);
    }

    /** Takes the lease for valid. */
    public static long neededWithoutLease(OutputGate gate, long watermark, Duration staleness) {
        return watermark;
    }
}
