package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.CommitStatistics;
import io.kay.inspect.CommitsView;
import io.kay.remote.ClaimedDomain;

/**
 * The commits of a system since its start.
 *
 * @param count commits written
 * @param written their size in bytes
 * @param bytes bytes that a restart would read
 * @param failures failed attempts
 * @param waiting outputs that wait for their commit now
 * @param meanPauseMillis how long handlers stood still for each commit
 * @param meanFlushMillis how long a commit took to write and flush
 * @param meanWaitMillis how long an output waited, if it needed a commit
 * @param problem why nothing is acknowledged; absent if all is well
 * @param store the database that keeps them; absent with a directory
 */
public record CommitsDescriptor(long count, long written, long bytes, long failures, long waiting,
        double meanPauseMillis, double meanFlushMillis, double meanWaitMillis, @Nullable String problem,
        @Nullable Store store) {

    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * The database, as the machine of this system sees it.
     *
     * @param available whether it answered at the last attempt
     * @param problem why not
     */
    public record Store(boolean available, @Nullable String problem) {

        static Store of(ClaimedDomain claim) {
            return claim.failure().map(failure -> new Store(false, failure.getMessage())).orElse(new Store(true, null));
        }
    }

    static CommitsDescriptor of(CommitsView view) {
        return of(view, null);
    }

    static CommitsDescriptor of(CommitsView view, @Nullable Store store) {
        CommitStatistics log = view.log();
        return new CommitsDescriptor(log.commits(), log.written(), log.logBytes(), log.failures(),
                view.gate().waiting(), meanMillis(log.pauseTime(), log.commits()),
                meanMillis(log.flushTime(), log.commits()), meanMillis(view.gate().waited(), view.gate().released()),
                log.problem() == null ? null : log.problem().toString(), store);
    }

    private static double meanMillis(Duration total, long count) {
        return count == 0 ? 0 : total.dividedBy(count).toNanos() / NANOS_PER_MILLI;
    }
}
