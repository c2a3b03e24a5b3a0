package io.kay.events;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;

/**
 * Sends messages as part of the calling thread's transaction. A message takes effect once if the transaction commits, and
 * never otherwise. It waits in the table {@code kay_outgoing} of the application's {@code DataSource}, so a call does not
 * wait for kay. It is a bean, needs commits, and serves any thread.
 *
 * <p>The messages of a transaction to one recipient keep their order, and so do those of transactions that follow one
 * another. There is no answer.
 *
 * <p>Each method throws an {@link IllegalStateException} unless a transaction that may write is open on that
 * {@code DataSource}. What could not be sent later is refused at once: by an {@link IllegalArgumentException}, a
 * {@link io.kay.LimitExceededException} or a {@link io.kay.MessageTooLargeException}.
 *
 * <p>These cannot be sent: a null where the message takes none,
 * a wrong key, a text beyond its {@code @MaxLength}, an {@link io.kay.Answer}, the
 * address of all instances, and more than 65,536 characters of JSON. The transaction may go on after such a refusal.
 *
 * <ul>
 * <li>It works with Spring's transaction managers for JDBC and JPA, on the primary {@code DataSource}, also in a
 *     transactional {@link KayListener}. A rollback to a savepoint takes back the messages since then.
 * <li>For the order, an instance's id and its key count as two recipients.
 * <li>A row is deleted only when its message is durable, so {@code kay.commits.sync=interval} loses nothing.
 * <li>If the recipient's handler throws, that is a failure as after any other {@code send}.
 * <li>In a {@code @KayTest} without a {@code DataSource}, it checks the message and sends it at once, with or without a
 *     transaction. With a {@code DataSource} it uses the table, so the transaction must commit, which that of a
 *     {@code @Transactional} test never does.
 * </ul>
 *
 * <p>If kay may not read or delete rows of {@code kay_outgoing}, they wait. The log has the reason, and the endpoint a
 * failure with the id {@code table}.
 *
 * <h2>Rows that cannot be read</h2>
 *
 * <p>A row of {@code kay_outgoing} that a pod cannot read is marked {@code failed}. It and the later rows to its
 * recipient wait, and all others go on. A pod that can read it releases it at its start, or within 30 seconds. An
 * operator can retry or skip it.
 */
public interface TransactionalSender {

    /**
     * Sends a message to one instance. If that is dead by then, the message becomes a dead letter.
     *
     * @param <A> an actor type or a trait
     * @param to one instance
     * @param message what to send; it is copied at once
     */
    <A> void send(Id<A> to, Message<? super A> message);

    /**
     * Sends a message to whichever instance has a key when it is handled. If none has, it is parked or a dead letter.
     *
     * @param <A> an actor type
     * @param to the key of an instance
     * @param message what to send; it is copied at once
     */
    <A> void send(KeyAddress<A> to, Message<? super A> message);

    /**
     * Sends a message to the instance that has the key of a spawning. If none has it, one is spawned first.
     *
     * @param <A> an actor type
     * @param birth the first message of the instance, if it has to be spawned
     * @param message what to send; it is copied at once
     */
    <A> void send(KeyedSpawning<A> birth, Message<? super A> message);
}
