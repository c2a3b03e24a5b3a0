package io.kay.internal.route;

/** Work for the owner of one partition that is ordered with its messages. It runs within a turn. */
public interface Operation {

    /** Runs it. Owner only. */
    void run();

    /** Called instead if the system stops first. */
    void abandon(Throwable reason);

    /** Whether it changes nothing that a commit contains, other than through the handlers that it calls. */
    default boolean onlyReads() {
        return isQuery();
    }

    /** Whether it reads rows without their locks, and so waits for the transactions that are ahead of it. */
    default boolean isQuery() {
        return false;
    }

    /** For a query: whether it has waited for the messages at locks already, so that only decisions may delay it. */
    default boolean hasWaitedForMessages() {
        return false;
    }

    /**
     * For a query that has waited long for the decision of a transaction: whether it must go on waiting. It need not if
     * it has timed out, or reads no locked instance. Owner only.
     */
    default boolean needsDecisions() {
        return true;
    }

    /** Whether it calls a handler on each instance. */
    default boolean isCollect() {
        return false;
    }
}
