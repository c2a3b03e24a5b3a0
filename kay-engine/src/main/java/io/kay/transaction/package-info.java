/**
 * Transactions from outside a handler, and unique values; begin at {@link io.kay.transaction.Transactions}.
 *
 * <p>The <em>root</em> of a transaction is its outermost handler, lambda or method. Each instance that it calls is a
 * <em>callee</em>.
 *
 * <h2>What takes part</h2>
 *
 * <table class="striped">
 * <caption>Operations within a transaction</caption>
 * <tr><th>by {@code Actors}, {@code ActorSystem} or the reactive system</th> <th>in a root handler</th> <th>in a
 *     callee</th> <th>in a lambda or method</th></tr>
 * <tr><td>{@code send}, {@code spawn}, timers</td> <td>joins</td> <td>joins</td> <td>joins</td></tr>
 * <tr><td>{@code trySpawn}, {@code findOrSpawn}</td> <td>joins</td> <td>refuses</td> <td>joins</td></tr>
 * <tr><td>{@code ask}, {@code run}</td> <td>joins</td> <td>refuses</td> <td>{@code Actors} refuses; by the others it is
 *     a call</td></tr>
 * <tr><td>{@code of}, {@code existing}, {@code create}</td> <td>refuses</td> <td>refuses</td> <td>joins</td></tr>
 * <tr><td>{@code step}, {@code collect} by id, {@code askNext}, {@code resume}</td> <td>refuses</td> <td>refuses</td>
 *     <td>refuses</td></tr>
 * <tr><td>{@code watchAnswers}, {@code watchQuery}, {@code subscribe}</td> <td>refuses</td> <td>refuses</td>
 *     <td>refuses</td></tr>
 * </table>
 *
 * <p>Sends, spawns and timers are refused in a read-only transaction, beyond 16 MiB in a lambda, and by another system.
 *
 * <h2>What a callee may do</h2>
 *
 * <p>It may call, send, publish, spawn, set alarms and timers, and die. It cannot use {@code ask}, {@code collect},
 * {@code offload}, {@code trySpawn} or {@code findOrSpawn}, set an {@code External}, or use an {@code Answer} later.
 * Their results could not be stored with its change. A root may do all of it.
 *
 * <ul>
 * <li>A callee's request id is remembered with its change. So only the root's request id remembers a refusal.
 * <li>Without a key, {@code world.create} and {@code spawn} are sends: the instance is born after the transaction.
 *     {@code world.call(birth)} creates one within it.
 * <li>The delay of a callee's timer counts from the commit. Only a named timer can be cancelled after the callee's
 *     handler.
 * </ul>
 *
 * <h2>What waits for a lock</h2>
 *
 * <p>Messages and alarms wait, and keep their order. A call does not queue in the inbox, so it may overtake a message
 * that was sent earlier. A broadcast or a {@code collect} is one transaction for each instance. A question by
 * {@code askEach} can neither call nor change a locked instance.
 *
 * <p>An essential question passes a lock if it changes nothing. So does a query that takes no locks.
 *
 * <p>The lambda of {@code Transactions} locks all that it has called until it ends. If it reaches such an instance in
 * any other way, as from another thread, it waits for itself until the timeout. What it
 * reads is certain only once it has ended.
 *
 * <h2>How a call ends</h2>
 *
 * <table class="striped">
 * <caption>What a call of an instance throws</caption>
 * <tr><th>the callee</th> <th>the call throws</th> <th>if a handler does not catch that</th></tr>
 * <tr><td>refuses</td> <td>its {@code RefusedException}</td> <td>the handler refuses likewise</td></tr>
 * <tr><td>is missing</td> <td>{@code NoSuchInstanceException}</td> <td>the handler refuses with {@code Missing}, status
 *     404</td></tr>
 * <tr><td>is to be born with a key that is taken</td> <td>{@code KeyTakenException}</td> <td>the handler refuses with
 *     {@code Taken}, status 409</td></tr>
 * <tr><td>throws anything else</td> <td>{@code HandlerFailedException}</td> <td>the handler fails</td></tr>
 * <tr><td>is waiting for this call, or lacks the policy {@code undo}</td> <td>{@code IllegalStateException}</td>
 *     <td>the handler fails</td></tr>
 * <tr><td>is paused, or runs a version without the method</td> <td>a {@code RuntimeException} that says so</td> <td>the
 *     asker gets an {@code InboxFullException} and status 503</td></tr>
 * </table>
 *
 * <p>A transaction makes at most 256 calls. Setting or freeing a unique value counts as one. A transaction must be
 * decided within nine tenths of {@code kay.ask.timeout}. Otherwise a question fails with status 503 and without effect,
 * and a message is parked. If a handler makes other calls when it runs again, its transaction begins anew, and fails
 * the third time. The log names the call and the parameter.
 *
 * <h2>What a repetition starts from</h2>
 *
 * <table class="striped">
 * <caption>Transactions that have changed their input</caption>
 * <tr><th>the outermost method or lambda</th> <th>after a conflict</th></tr>
 * <tr><td>has a stream, reader, writer or iterator within an argument, or captures one</td> <td>fails with an
 *     {@code IllegalStateException}, and without effect</td></tr>
 * <tr><td>has changed an argument: a collection, an array, or a field of your class that is not {@code transient}</td>
 *     <td>fails likewise</td></tr>
 * <tr><td>is a lambda that has changed the size of a captured collection or {@code StringBuilder}</td> <td>fails
 *     likewise</td></tr>
 * </table>
 *
 * <p>The start warns of a parameter that is a stream, an iterator, or a servlet's request or response. kay does not see
 * other changes to what a lambda captures, a body that you read from the request, or a cache that you use by its
 * {@code CacheManager}.
 *
 * <h2>SQL and JPA in kay's transaction</h2>
 *
 * <table class="striped">
 * <caption>What kay does with SQL and JPA</caption>
 * <tr><th>you</th> <th>kay</th></tr>
 * <tr><td>change a setting of the connection, as by {@code set} or {@code set_config}</td> <td>makes it again for
 * each later read</td></tr>
 * <tr><td>run any other statement that is no query, or a query that locks or notifies</td> <td>throws an
 * {@code IllegalTransactionStateException}</td></tr>
 * <tr><td>run a query that writes through a function</td> <td>has the database refuse it, as the connection is
 * read-only; on H2, throws at the end, and rolls back. {@code select nextval(…)} works</td></tr>
 * <tr><td>call {@code persist}, {@code merge} or {@code remove}</td> <td>throws a
 * {@code TransactionRequiredException}</td></tr>
 * <tr><td>change an entity that you have read within the transaction, or that {@code open-in-view} manages</td>
 * <td>throws that at the end, and rolls back, unless you have detached the entity</td></tr>
 * <tr><td>{@code find} an entity again that you have read within the transaction</td> <td>reads it again, unless you
 * have changed it</td></tr>
 * <tr><td>query it again</td> <td>shows what JPA has written for you meanwhile. As in a JPA transaction, changes by SQL
 * or other threads need a {@code find}</td></tr>
 * <tr><td>use the {@code EntityManager} of another provider than Hibernate</td> <td>throws at the end, and rolls
 * back</td></tr>
 * <tr><td>begin a transaction of any other manager</td> <td>throws, unless it is read-only or its annotation has
 * {@code REQUIRES_NEW}</td></tr>
 * </table>
 *
 * <p>A read gives its connection back at once. As in Spring, a connection that you take from the {@code DataSource}
 * yourself takes no part. If a database's transaction is open around kay's, the connection and the entities are that
 * one's, and a query may lock and notify.
 *
 * <h2>Beans in a handler that runs again</h2>
 *
 * <p>The compiler follows each handler that calls or is called, through its helpers and superclasses.
 *
 * <table class="striped">
 * <caption>What such a handler may use</caption>
 * <tr><th>the handler uses</th> <th>the build</th></tr>
 * <tr><td>a bean, also as an argument or in a thread of its own</td> <td>fails, unless the bean's field has
 * {@code @SuppressWarnings("kay")}</td></tr>
 * <tr><td>a value, a record of values, {@code @ConfigurationProperties}, a logger, a meter or a {@code Clock}</td>
 * <td>passes</td></tr>
 * <tr><td>{@code Actors}, {@code ActorSystem}, Jackson's mapper, {@code PasswordEncoder}, {@code Validator},
 * {@code MessageSource}, {@code Environment} or {@code ConversionService}</td> <td>passes</td></tr>
 * <tr><td>a bean in the function of {@code world.offload}, which runs once</td> <td>passes</td></tr>
 * <tr><td>a static or shared counter, list or queue that it adds to</td> <td>fails, unless the field has that
 * waiver</td></tr>
 * <tr><td>another static object</td> <td>fails likewise if it is a known client, such as an {@code HttpClient}, or if
 * the method returns nothing</td></tr>
 * <tr><td>{@code Files.write} and the like, a process, a connection, or a known client that it makes itself</td>
 * <td>fails, unless the method has that waiver</td></tr>
 * <tr><td>a static method of a library or another module, or an object that it makes of one, if that does one of these,
 * adds to a static counter or list, or is an entrance of Stripe, Twilio, Unirest or Jakarta Mail</td> <td>fails
 * likewise</td></tr>
 * <tr><td>a method without a result, on an object from a static method, if the compiler finds no code for it</td>
 * <td>fails likewise</td></tr>
 * <tr><td>a random number that decides a call, or a retry around a call</td> <td>fails, unless the handler has that
 * waiver</td></tr>
 * <tr><td>a clock whose time decides a call</td> <td>warns. If two runs differ, the transaction begins anew, and fails
 * the third time</td></tr>
 * </table>
 *
 * <p>A call through an interface counts as one of each implementation in your module, and of each that a library makes
 * for the handler.
 */
@NullMarked
package io.kay.transaction;

import org.jspecify.annotations.NullMarked;
