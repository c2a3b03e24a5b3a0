/**
 * Auto-configuration of an actor system in a Spring Boot application. It finds the actor types and builds the system
 * from {@code kay.*} properties and customizers. It starts the system before the web server, and drains it after the
 * web server has stopped. The auto-configurations for actuator, health and meters are in packages below.
 *
 * <p>kay's beans, such as the system and the converters, back off if the application declares its own. The context
 * supplies the constructor arguments of actor types when the workers start, so these arguments may themselves need the
 * {@code ActorSystem}. Instances are rows, not beans: an actor class is no component and has no scope.
 *
 * <h2>Checks at the start</h2>
 *
 * <p>The start fails for a value out of range and for the name of an unknown actor type, and describes the property,
 * its value and the allowed values. It also fails for an unknown property, for a directory that only a shell would
 * understand, and for a store, a cluster or roles that are configured but take no effect. {@code kay.storage=memory}
 * and {@code enabled: false} say that a feature is off on purpose.
 *
 * <p>It warns of a duration or size without a unit, which means milliseconds or bytes; YAML reads {@code 1:30} as 90.
 * It also warns of a setting that is merely idle, and if it finds no actor type, an empty snapshot directory outside a
 * cluster, or a second system of the same domain in the process.
 *
 * <h2>Closing</h2>
 *
 * <p>The context may be closed, and {@code System.exit} or {@code SpringApplication.exit} called, from anywhere: a
 * continuation, a {@code PanicListener} or offloaded work. Closing blocks until the system has stopped. Only a handler
 * cannot wait for that, because stopping waits for the handler. kay then logs a warning, and another thread stops the
 * system as soon as the handler has returned. The JVM does not exit before that. It is best to leave such a decision to
 * a thread of the application.
 *
 * <p>Several contexts in one JVM work, and so do restarts by DevTools. The systems of a JVM share only a little static
 * state, such as the domain numbers in use, the locked directories, the directives given to the JIT, and whether a
 * cluster has rehearsed a move.
 *
 * <h2>Threads that complete futures</h2>
 *
 * <p>With commits, a virtual thread completes a future, or the thread that waits for it does. Without commits, the
 * worker that ran the handler does, so move a continuation that blocks with {@code thenApplyAsync} or
 * {@code publishOn}. On a worker, {@code join()}, {@code get()} and Reactor's {@code block()} throw, as the worker
 * would wait for itself. A future of {@code CompletableFuture.allOf} is not checked.
 *
 * <h2>Settings that refuse the start</h2>
 *
 * <table class="striped">
 * <caption>Settings that refuse the start</caption>
 * <tr><th>setting</th> <th>if you mean it</th></tr>
 * <tr><td>an unknown property below {@code kay} or one of kay's endpoints, or a known one in a wrong place, such as
 * {@code spring.kay.storage} or {@code server.kay.storage}</td> <td>Give your own properties another prefix. One that
 * fills a placeholder in another property is accepted.</td></tr>
 * <tr><td>a line of YAML such as {@code storage=file:data} or {@code storage:jdbc} below {@code kay}</td> <td>Write
 * {@code storage: jdbc}.</td></tr>
 * <tr><td>an environment variable near a known name, such as {@code KAY_STORGE} or {@code KAY_SNAPSHOT_DIR}</td>
 * <td>Rename it. Others, such as {@code KAY_HOME} and the service variables of Kubernetes, are left alone.</td></tr>
 * <tr><td>{@code kay.store.*} or {@code kay.snapshot.*} while nothing is stored, or an empty directory name</td>
 * <td>{@code kay.storage=memory}. A {@code @SpringBootTest} needs no such line.</td></tr>
 * <tr><td>no {@code kay.storage}, although the application has {@code kay-jdbc} and a database</td>
 * <td>{@code kay.storage=memory}. No test needs it.</td></tr>
 * <tr><td>{@code kay.store.jdbc.*} beside {@code kay.snapshot.directory}</td> <td>{@code kay.store.type=directory}, or
 * name the directory in {@code kay.storage}.</td></tr>
 * <tr><td>{@code kay.cluster.*} or {@code kay.commits.*} without their {@code enabled}</td>
 * <td>{@code enabled=false}</td></tr>
 * <tr><td>{@code kay.cluster.failover} without a directory</td> <td>{@code kay.storage=memory}</td></tr>
 * <tr><td>{@code management.endpoint.kay.roles} without {@code show-values=when-authorized}</td>
 * <td>{@code show-values=never}</td></tr>
 * <tr><td>a directory or schema with an unresolved {@code ${DIR}}, or with {@code ~}, {@code $HOME} or quotes</td>
 * <td>A directory that already has state under that literal name is opened.</td></tr>
 * </table>
 *
 * <p>A setting that is merely idle gets a warning, and so does one of a module that the application lacks. The check
 * needs the file {@code META-INF/spring-configuration-metadata.json} of kay's jars, which a shaded jar may lose. The
 * start then says so.
 *
 * <p>A misspelt or incomplete command ends the start, as an ordinary start would take the state over. That applies to
 * {@code kay.read-only}, {@code kay.tables}, {@code kay.store.export-to}, {@code kay.store.import-from} and
 * {@code kay.snapshot.dry-run}. Without the prefix, as in {@code --dry-run}, you get only a warning, because that may
 * be your own option.
 *
 * <p>kay does not compare tuning properties with your own beans, and a customizer may override any property.
 *
 * <h2>Readiness and liveness</h2>
 *
 * <p>The log gives the reason for each change.
 *
 * <table class="striped">
 * <caption>Readiness and liveness</caption>
 * <tr><th>case</th> <th>ready</th> <th>live</th></tr>
 * <tr><td>The database is away for a single process, or for all pods.</td> <td>yes</td> <td>yes</td></tr>
 * <tr><td>A panic is open, a listener or task is stuck or behind, or another machine is in trouble.</td> <td>yes</td>
 * <td>yes</td></tr>
 * <tr><td>A pod is cut off from the database, and others may reach it.</td> <td>no</td> <td>yes</td></tr>
 * <tr><td>A pod was removed for its dead links, and joins again.</td> <td>no</td> <td>yes</td></tr>
 * <tr><td>A machine has no leader, and no link to a majority of the voters.</td> <td>no</td> <td>yes</td></tr>
 * <tr><td>A machine is drained, or its own domain was moved.</td> <td>no</td> <td>yes</td></tr>
 * <tr><td>Commits cannot be written to a directory.</td> <td>no</td> <td>yes</td></tr>
 * <tr><td>Another system has taken over the claim or the directory.</td> <td>no</td> <td>no</td></tr>
 * <tr><td>The database has lost acknowledged commits.</td> <td>no</td> <td>no</td></tr>
 * <tr><td>The voters have removed the machine.</td> <td>no</td> <td>no</td></tr>
 * <tr><td>A removed pod cannot join again, because another pod was given the domain number of its front meanwhile.</td>
 * <td>no</td> <td>no</td></tr>
 * <tr><td>The system was stopped while the application runs, or its workers have died.</td> <td>no</td>
 * <td>no</td></tr>
 * </table>
 *
 * <p>kay checks ten times a second, and corrects your code or Spring if they declare the application ready or live
 * against this table. It never undoes a refusal of traffic by your code.
 *
 * <p>A system with snapshots alone stays live when it has lost its directory, as it still answers from memory.
 */
@NullMarked
package io.kay.spring.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
