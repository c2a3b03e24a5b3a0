/**
 * What simulations need: random numbers that are part of the state, a timer for steps, and the rules of steps.
 *
 * <h2>The order of a step</h2>
 *
 * <ul>
 * <li>What you have sent before the step is handled before its broadcast, whatever its type and domain. So a backlog of
 * any type delays the step, unless a panic has paused that type. The step does not wait for what those messages send in
 * turn.</li>
 * <li>Each instance gets the broadcast before any message of the step. Only calls and {@code @Essential} messages can
 * come earlier.</li>
 * <li>An instance that is born in the step does not get its broadcast. A broadcast that a handler sends is an ordinary
 * one, and may reach it.</li>
 * <li>With commits, the future completes when all changes of the step are durable.</li>
 * </ul>
 *
 * <p>Later traffic goes on meanwhile, and the step does not wait for it. Several steps may run at once. A handler or a
 * transaction cannot begin a step, and gets an {@code IllegalStateException}.
 *
 * <h2>What belongs to a step</h2>
 *
 * <table class="striped">
 * <caption>What belongs to a step</caption>
 * <tr><th>a handler of the step</th> <th>the step waits</th></tr>
 * <tr><td>sends to an id or a key, broadcasts, or spawns</td> <td>until those handlers have run, also if a message
 * waits for a birth or a lock, or is forwarded</td></tr>
 * <tr><td>asks or collects</td> <td>for the reply or its timeout, and for the message of {@code thenSend} or
 * {@code orElseSend}</td></tr>
 * <tr><td>calls</td> <td>until the transaction has ended, and for what its callees have sent</td></tr>
 * <tr><td>sets a timer or an alarm, or offloads work</td> <td>no</td></tr>
 * <tr><td>publishes an event</td> <td>until the event is queued, but not for its listeners</td></tr>
 * <tr><td>sends to a page in a browser</td> <td>no</td></tr>
 * <tr><td>sends through an {@code ActorSystem} or {@code Actors} bean</td> <td>as if it had used its
 * {@code World}</td></tr>
 * </table>
 *
 * <h2>When a handler of a step fails</h2>
 *
 * <p>The call that has thrown is undone, and all other work of the step goes on. When the step has ended, its future
 * fails with a {@code HandlerFailedException}. The text has the number of failures in all domains, and {@code panic()}
 * the type, the instance, the message and the cause of the first. Of a cause in another domain, it has only the class
 * and the lines.
 *
 * <table class="striped">
 * <caption>When a handler of a step fails</caption>
 * <tr><th>in a step</th> <th>the step</th></tr>
 * <tr><td>The handler of the broadcast or of a message throws, also a {@code RefusedException}, or finds no
 * memory.</td> <td>fails, and the message is parked</td></tr>
 * <tr><td>A transaction is given up, as when it has waited for a lock until the ask timeout.</td> <td>fails, and the
 * message is parked</td></tr>
 * <tr><td>A message goes to a key that nobody has, or to an id that no instance can have, such as
 * {@code Id.none()}.</td> <td>fails under each policy, unless the key is of a type with
 * {@link io.kay.failure.DropsDeadLetters}</td></tr>
 * <tr><td>A birth or a request that was only sent is refused.</td> <td>fails</td></tr>
 * <tr><td>A question fails, is refused or times out, or the function of its {@code thenSend} throws.</td> <td>fails,
 * unless {@code orElseSend} takes the exception</td></tr>
 * <tr><td>A callee throws.</td> <td>fails, unless its caller catches the exception</td></tr>
 * <tr><td>A handler pauses its instance, as a birth does that throws, or a message meets a paused instance.</td>
 * <td>fails with a {@code PanickedException}, and the message waits until you resume the instance</td></tr>
 * <tr><td>A message or a question goes to the id of an instance that has died.</td> <td>succeeds. Without a listener for
 * dead letters, the log has their number for the first such step of a method, and for each with ten times as many. From a
 * hundred on, that is a warning</td></tr>
 * </table>
 *
 * <p>kay does not retry a failed message of a step by itself, as the retry would fall into a later step. Retry or drop
 * it between two steps. Only the message of a paused instance is tried once more at each start.
 *
 * <h2>When a step is cut short</h2>
 *
 * <table class="striped">
 * <caption>When a step is cut short</caption>
 * <tr><th>exception</th> <th>reason</th></tr>
 * <tr><td>{@code AskTimeoutException}</td> <td>The limit has passed. The text says whether handlers keep sending, and
 * what they sent last, or what the step waits for.</td></tr>
 * <tr><td>{@code PanickedException}</td> <td>A panic has paused a type that has work of the step, or the whole
 * system.</td></tr>
 * <tr><td>{@code DomainLostException}</td> <td>A domain has moved, stopped or restarted, or the cluster has removed its
 * machine. A step that has not begun waits for such a domain until the ask timeout.</td></tr>
 * <tr><td>{@code ActorSystemStoppedException}</td> <td>This system has stopped.</td></tr>
 * <tr><td>{@code UnknownMessageException}</td> <td>A pod has another version of the message. Nothing was
 * sent.</td></tr>
 * </table>
 *
 * <p>A machine that stands still, or a link that breaks, only delays a step for as long as the cluster keeps the machine.
 *
 * <p>A step is not a transaction. After one of these exceptions, the broadcast may have reached only some instances,
 * and what they have sent is handled as ordinary traffic. An endless chain goes on too. Nothing stores a step, so take
 * a snapshot between two steps.
 *
 * <h2>When the system stops</h2>
 *
 * <p>A stop first lets a {@link io.kay.sim.StepTimer} of its process end the running tick. It does not wait for the next
 * step of a loop of your own, nor for a timer on another machine. It saves the state in any case. If a timer's tick has
 * failed or cannot end in time, the stop logs an error, as that state may hold half a tick.
 */
@NullMarked
package io.kay.sim;

import org.jspecify.annotations.NullMarked;
