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
 */
@NullMarked
package io.kay.spring.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
