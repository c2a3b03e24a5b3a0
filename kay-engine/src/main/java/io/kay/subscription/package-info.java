/**
 * Subscriptions to the values that instances emit, and the notices that a subscriber or a page is gone.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 * <li>Without a first call, a subscription may begin a moment after {@code subscribe} has returned. It gets the values
 * of a transaction that is open then and commits later.</li>
 * <li>A subscription by key ends with {@code INTERRUPTED} if a new machine takes over the key while it begins.</li>
 * <li>Hidden components reach subscribers as they reach callers. Between two versions, values are converted as answers
 * are.</li>
 * <li>An advice around the {@code ActorSystem} bean sees {@code subscribe}, but no {@code ask} for the first call. A
 * class of your own that wraps the system refuses subscriptions.</li>
 * <li>Subscribers run on kay's threads for callbacks. If one blocks, other threads take over the remaining ones after
 * about 5 ms.</li>
 * <li>The compiler refuses a value that it knows to be wrong, and {@code emit} refuses the others. All subscribers of a
 * process share one copy, so they must not change its arrays.</li>
 * <li>If the domain of a {@code SubscriptionListener} moves or restarts, it gets {@code Ended} right after the start,
 * for all earlier subscriptions.</li>
 * <li>kay stores one timer for each such subscription, and for each watched page. {@code ActorSystem.timers()} lists
 * these; do not cancel them. An instance with a watched page does not expire when it is idle.</li>
 * <li>A handler that is called in a transaction can emit, but can use neither {@code subscription()} nor
 * {@code watchPage}.</li>
 * <li>A value crosses to another pod once, however many subscribers it has there. It also counts once in the budget of
 * the subscribers: with its text, and about 180 bytes. When the budget is used up, the subscribers that hold least are
 * spared, up to an eighth of it.</li>
 * <li>A partition that has never had a subscriber does not copy what a transaction emits. If its first subscriber
 * begins while such a transaction is open, a value with a collection, an array or a converter cannot reach it, and it
 * ends with {@code UNREADABLE}.</li>
 * </ul>
 *
 * <h2>How a subscription ends</h2>
 *
 * <table class="striped">
 * <caption>How a subscription ends</caption>
 * <tr><th>cause</th> <th>the {@code Flux}</th></tr>
 * <tr><td>the instance dies</td> <td>completes after the last value</td></tr>
 * <tr><td>there is no such instance</td> <td>{@code NoSuchInstanceException}</td></tr>
 * <tr><td>the process has too many subscriptions</td> <td>{@code SubscriptionLostException}, {@code TOO_MANY}</td></tr>
 * <tr><td>the subscriber or its pod is too slow</td> <td>{@code SubscriptionLostException}, {@code TOO_SLOW}</td></tr>
 * <tr><td>the domain moves or is taken over, or the link to its pod breaks</td> <td>{@code SubscriptionLostException},
 * {@code INTERRUPTED}</td></tr>
 * <tr><td>the instance's process has not reached its database for the store's timeout, so another may have taken
 * over</td> <td>{@code SubscriptionLostException}, {@code INTERRUPTED}</td></tr>
 * <tr><td>the subscriber's system stops, or its Spring context begins to close</td>
 * <td>{@code SubscriptionLostException}, {@code STOPPED}</td></tr>
 * <tr><td>a value cannot be written or converted</td> <td>{@code SubscriptionLostException},
 * {@code UNREADABLE}</td></tr>
 * </table>
 *
 * <h2>Slow subscribers</h2>
 *
 * <p>An instance never waits for its subscribers. Two rules end those that fall behind, with {@code TOO_SLOW}:
 *
 * <ul>
 * <li>A subscriber does not keep up. More values than its buffer wait for it, and their number has not fallen for five
 * seconds. So a burst does not end a subscriber that works through it, even one value at a time.</li>
 * <li>The budget is used up. One budget covers the emitted values and first lists of the process's own subscribers, the
 * values that wait for their commit or for another pod, and the messages to pages. Those whose oldest value has waited
 * longest are ended first.</li>
 * </ul>
 *
 * <p>A burst or a first list must fit into the budget, or it ends the subscribers of its instance.
 *
 * <p>During a takeover, a first call may also fail with an {@code AskTimeoutException}, as any call may. Subscribe
 * again then too.
 */
@NullMarked
package io.kay.subscription;

import org.jspecify.annotations.NullMarked;
