package io.kay.events;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean that gets the events which actors {@linkplain Publishes publish}. It returns nothing, and has
 * one of these lists of parameters, where {@code E} is a record, or an interface of several records:
 *
 * <pre>
 * (E event)
 * (E event, EventId id)
 * (List&lt;E&gt; events)
 * (List&lt;E&gt; events, List&lt;EventId&gt; ids)
 * </pre>
 *
 * <p>It gets each event at least once, after the publisher's change is committed, and the events of one instance in their
 * order. It may block, and is called by up to five threads at a time. If it throws, the event comes again, and the later
 * events of its instance wait.
 *
 * <p>If the method or its class is {@code @Transactional}, what it writes in that transaction takes effect exactly once.
 * Several events may share one transaction, and any exception rolls it back, whatever {@code noRollbackFor} says.
 *
 * <h2>Delivery</h2>
 *
 * <p>A batch has 1 to 1,000 events. With an interface as {@code E}, one listener gets several kinds of records in one
 * order.
 *
 * <p>Each listener has four queues, its lanes. All events of an instance take the same lane. The lanes are delivered at
 * the same time, each by the pod that holds it.
 *
 * <p>When the method throws, its batch is repeated event by event. The bad event is tried after pauses that grow from
 * 100 ms to 30 seconds. After three attempts it is set aside with the later events of its instance, and the lane goes on.
 * The log gets the stack trace once a minute for each lane. An event that cannot be read counts as a bad one. If this
 * version lacks the listener, its lanes wait.
 *
 * <h2>In a transaction</h2>
 *
 * <p>The annotation may be that of Spring or of Jakarta, and the transaction that of JDBC or JPA. kay begins the
 * transaction, and stores the lane's position in it: the number and the id of the last event. So a batch that comes
 * again is recognized on any pod, also if the answer to a {@code COMMIT} was lost.
 *
 * <ul>
 * <li>One transaction takes as many waiting events as fit into a second, at most 1,000. The annotation's manager,
 *     isolation and timeout apply to all of it.
 * <li>Checked exceptions roll it back too, and so does a rollback-only mark.
 * <li>Only what is part of the transaction happens once. A mail, a {@code REQUIRES_NEW} method or a plain {@code send}
 *     may be repeated. To send once, use a {@link TransactionalSender}.
 * <li>Lanes that update the same rows can deadlock. The batch is then repeated, and the listener's lanes take turns for
 *     five minutes. Taking turns needs the isolation {@code READ COMMITTED}; with a stricter one, the lanes only try
 *     again.
 * <li>With JPA, each call has a transaction of its own. To save commits, take a {@code List}.
 * <li>A call that registers a callback, such as {@code afterCommit}, is the last of its transaction. If that throws after
 *     the commit, the exception is logged, and the event is not repeated.
 * <li>The application does not start with {@code readOnly}, a propagation that does not join, or a manager without a
 *     {@code DataSource}.
 * <li>Each transactional listener uses only its share of a HikariCP pool, so that one which hangs leaves connections
 *     for others. The share is the pool's size divided by one more than the number of these listeners, but 1 to 4. Give
 *     any other pool four connections for each listener.
 * </ul>
 *
 * <h2>Events that are set aside</h2>
 *
 * <p>An event is set aside only if another instance waits behind it. Its instance then has a <em>side lane</em>, with a
 * row of its own in {@code kay_position}, and returns when that lane is empty. A listener has up to 4,000 side lanes,
 * and a process delivers one of them at a time. While events move to a side lane, the figure {@code waiting} briefly
 * leaves them out, and {@code skip-all} can miss them.
 *
 * <p>kay cannot tell a bad event from a listener that is down, except by trying others. So while nothing succeeds, each
 * further instance gets two more attempts before it is set aside. In an outage, a few instances are set aside, and all
 * others wait.
 *
 * <h2>Crashes and frozen pods</h2>
 *
 * <ul>
 * <li>After a crash, or when a lane moves to another pod, the events of about the last second come again. A pod that
 *     was frozen may repeat old events late. A transactional listener's writes still take effect once and in order.
 * <li>If a pod freezes within a listener's transaction, PostgreSQL ends that after
 *     {@code kay.events.idle-transaction-timeout}, and the lane goes on elsewhere. If the pod was in the middle of a
 *     request, the lane's next owner ends the connection after that time, so let all pods log in as one role. On other
 *     databases, the lane waits until the connection closes.
 * </ul>
 *
 * <h2>A full backlog</h2>
 *
 * <p>While the backlog of a listener is full, kay refuses the calls that would publish for it. There are two
 * exceptions:
 *
 * <ul>
 * <li>A listener may call an actor whose events go to that same listener. If that call is refused and the listener
 * throws the exception, kay admits messages of that class until the listener has caught up.</li>
 * <li>If only the events that are set aside are too many, only the questions and alarms of their instances are
 * refused.</li>
 * </ul>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface KayListener {

    /**
     * Waiting events are stored under this name, so it must stay when the method is renamed or moved.
     *
     * @return 1 to 64 letters, digits, dots, hyphens and underscores, unlike the name of any other listener
     */
    String value();
}
