package io.kay.failure;

/**
 * What happens when a handler throws. {@link OnFailure} chooses it for one actor type.
 *
 * <h2>What becomes of an undone call</h2>
 *
 * <table class="striped">
 * <caption>Under the policy undo</caption>
 * <tr><th>the handler of</th> <th>throws, and then</th></tr>
 * <tr><td>a broadcast</td> <td>Each instance that fails gets its own parked copy. The others handle the
 *     message</td></tr>
 * <tr><td>a question to all</td> <td>The question fails at once. Instances that have answered keep their
 *     changes</td></tr>
 * <tr><td>an alarm</td> <td>The alarm is postponed by a second, and twice as long after each failure, up to an hour. A
 *     repeating alarm goes on from the time at which it succeeds</td></tr>
 * <tr><td>a birth by {@code send(birth, message)}</td> <td>Nobody is born, the key stays free, and both are parked.
 *     With {@code keepOrder}, the instance is paused instead</td></tr>
 * <tr><td>a birth by {@code spawn}</td> <td>The id is in use, so the instance is paused until a retry
 *     succeeds</td></tr>
 * </table>
 */
public enum FailurePolicy {

    /**
     * The failure is a {@link io.kay.Panic}. The call is rolled back as under {@link #UNDO}, but its scope is paused until
     * somebody resumes it.
     */
    PANIC,

    /**
     * The default. The call is all or nothing: if the handler throws or refuses, its instance is as it was before, and
     * nothing that it did through its {@link io.kay.World} happens. A question fails with a {@link HandlerFailedException}.
     * A one-way message is parked and retried, and later messages go on.
     *
     * <p>Fields, lists, maps and alarms are restored. Messages, questions and their replies, births, {@code collect},
     * {@code answer}, {@code refuse}, offloaded work and changes of timers never happen. The id of an undone
     * {@code spawn} goes to no other instance. Java objects are not restored, such as beans and the contents of
     * companions. Sends, spawns and timers through {@code ActorSystem} are withdrawn too.
     *
     * <p>A {@code StackOverflowError} and an {@code OutOfMemoryError} are failures like any other, and so is an answer
     * that is null or cannot be encoded. The special cases are these:
     * <ul>
     * <li>If the function given to {@code thenSend} throws, {@code orElseSend} gets the exception. If that function
     *     throws too, the instance panics.
     * <li>A refused question fails with its {@code RefusedException}, and a request id remembers that.
     *     A message or birth that nobody waits for is parked without automatic retries if it is refused, exceeds a limit,
     *     or meets a full list or request table.
     * <li>Named timers change when the call has succeeded. Within the handler, {@code pending()} shows the timer as it
     *     was before.
     * <li>Messages wait for the end of the call that sends them, and count against {@code kay.memory-limit} until then.
     *     The policy allocates nothing for them: kay only notes where they begin.
     * <li>A failed message from a browser's page is skipped, as nothing has acknowledged it. Actors that live in a page
     *     ignore the policy: their state is restored and the message is skipped, but what they have sent is not
     *     withdrawn.
     * </ul>
     *
     * <p>Failures are logged with their cause, in the trace of their message. The log is bounded:
     * <ul>
     * <li>The logger {@code io.kay.failure.HandlerFailedException} has questions, births, alarms and replies. It writes 10 lines in 10 seconds for each class of message and exception, and then the number of the rest.
     * <li>The logger {@code io.kay.parking.ParkedMessage} has parked messages. It writes one line in 10 seconds for
     *     each class of message and exception, and then the number of the rest.
     * <li>The logger {@code io.kay.Panic} has a line for each attempt of an instance that {@link OnFailure#keepOrder}
     *     holds.
     * </ul>
     *
     * <p>A journal of an earlier release does not say which calls have failed. So it is replayed as it was written,
     * and the policy applies from then on. That start is refused if a type needs the policy, or has it as its own.
     */
    UNDO
}
