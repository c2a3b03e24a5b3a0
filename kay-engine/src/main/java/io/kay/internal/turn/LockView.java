package io.kay.internal.turn;

import java.time.Instant;
import java.util.List;

/**
 * Who has locked an instance, for the inspector.
 *
 * @param holders the type and domain of the root of each transaction
 * @param exclusive false if they have only read it
 * @param prepared whether it waits for the decision of another domain
 * @param contended whether transactions of other domains keep many waiting for it
 */
public record LockView(List<String> holders, Instant since, boolean exclusive, boolean prepared, int waiters,
        boolean contended) {}
