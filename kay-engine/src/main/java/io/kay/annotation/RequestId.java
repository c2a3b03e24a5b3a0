package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code UUID}, {@code String} or {@code long} parameter by which an instance recognises a repeated message or
 * question. The handler runs once. A repeated question gets the first answer or refusal, and waits for it if that comes
 * later; a repeated message is dropped. A handler that panics leaves no record. In a record, it goes on a component.
 *
 * <pre>{@code
 * // If pay("order-17", 150) is called twice, this runs once, and both callers get the same balance.
 * public long pay(@RequestId String request, long cents) {
 *     balance -= cents;
 *     return balance;
 * }
 * }</pre>
 *
 * <p>On a bean's method with {@code @Transactional("kay")}, it does the same for the whole transaction. Each such method has
 * its own set of ids, and its other arguments are the content. The rest of this text is about handlers.
 *
 * <p>Each instance has one set of ids for all its messages. A known id with other content or in another class fails a
 * question with a {@code RequestConflictException}, and makes a message a dead letter. Content is compared by value, so 10.50 is 10.5.
 * An empty {@code String} is no id: its sender gets an {@code InvalidIdException}, and over HTTP the status 400.
 *
 * <p>The sign of a zero, the order of a map and an {@code Answer} handle do not count as content either, at any depth.
 * The handle in a repeated message is not answered. A handler that is
 * undone leaves no record, like one that panics.
 *
 * <p>When {@link #keep} is over, the id is new again. An answer that has not come by then is dropped, and those who
 * still wait are refused. If the handle of a request is lost, in a {@code Reply} at a restart or by the crash of
 * another machine, repetitions time out until then. To prevent that, keep the handle in state too, and refuse it from
 * an alarm.
 *
 * <p>A remembered request takes about 40 bytes outside the heap and its answer, and its table keeps a third as much
 * free. The first three of an instance take 26 more, as do those with an answer above 90 bytes.
 * One that is answered later takes 63 more.
 * Finding one takes constant time, and a hidden alarm frees expired ones in batches. From 48 MiB in one
 * instance, a warning names it every ten minutes. From 192 MiB, new questions are refused and can be repeated later
 * with the same id. From 224 MiB, a new message is parked under the policy undo. Otherwise it is a panic, to be resumed
 * with {@code RETRY_MESSAGE} once older requests have expired.
 *
 * <p>After the death of the instance, a repetition gets the same answer whether it goes to the id, to the key, or with
 * a birth, which then does not take place. A new instance with the key knows the requests of all before it. For that, a
 * dead instance leaves a tombstone of about 150 bytes plus its requests: their ids, hashes and answers and a digest of
 * the key, but no field. Snapshots and commits keep it; counts, queries, broadcasts and other messages do
 * not see it. If {@code kay.memory-limit} leaves no room for it, the instance dies without one, and an error is logged.
 * If a domain that joined later has taken over the key, repeat the request by key, as the new instance there does not
 * know the tombstone.
 *
 * <p>A journal of an earlier release has the repetitions too. So a start is refused if a class in it has lost or
 * moved this annotation, or gained it on a stored component. Start and stop the old version first.
 *
 * <h2>Across an upgrade</h2>
 *
 * <p>A client may repeat a request across an upgrade. A start is refused if a remembered request would take effect
 * again, and {@code kay.snapshot.dry-run} shows that beforehand.
 *
 * <table class="striped">
 * <caption>Changes of a message with a request id</caption>
 * <tr><th>change</th> <th>a repetition of an earlier request</th></tr>
 * <tr><td>components widened, renamed with {@code @Formerly}, or added as {@code @Nullable} or with
 *     {@code @Backfill}</td> <td>is recognised; other values, also in a new component, are a conflict</td></tr>
 * <tr><td>other changes of components, such as a removal</td> <td>is recognised, by id and class only</td></tr>
 * <tr><td>the class of the answer changed</td> <td>gets the converted answer; the start is refused if a new
 *     component is neither {@code @Nullable} nor has a {@code @Backfill}</td></tr>
 * <tr><td>{@code keep} changed</td> <td>is recognised until the former {@code keep} is over; raising it warns</td></tr>
 * <tr><td>a class renamed without {@code @Formerly}</td> <td>is refused as a conflict; the start warns</td></tr>
 * <tr><td>{@code @RequestId} added</td> <td>takes effect again, as it had no id; the start warns</td></tr>
 * <tr><td>{@code @RequestId} removed, moved or given another type; another key, for a dead instance</td>
 *     <td>would take effect again, so the start is refused,
 *     unless {@code kay.snapshot.discard-fields} has an entry such as {@code Wallet.requests}</td></tr>
 * </table>
 *
 * <p>If an answer gains a component that is neither {@code @Nullable} nor has a {@code @Backfill},
 * {@code kay.snapshot.discard-messages=Wallet.Deposit} allows the start, and the repetitions fail. If the record of a
 * remembered refusal gains such a component, the repetition gets the text of the refusal without the record.
 */
@Documented
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface RequestId {

    /**
     * {@return how long the instance remembers a request after it first handled it, such as {@code "30m"}} Downtime
     * counts. The request outlasts the death of the instance, for its id and for its key.
     */
    String keep() default "24h";
}
