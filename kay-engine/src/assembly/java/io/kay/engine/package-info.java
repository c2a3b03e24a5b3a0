/**
 * Assembly and life cycle of a system: its builder, its parts in the order in which they need each other, its start and
 * its shutdown. The only package that knows all the others below it; nothing below it knows this one.
 *
 * <p>These costs of the engine are deliberate:
 * <ul>
 * <li>The JDK's bounds checks of memory segments are about a fifth of a message's instructions. Only a restricted
 *     method avoids them, and that needs a JVM flag.
 * <li>All chunks are mapped, because HotSpot moves those checks out of a broadcast's loop only if all segments are of
 *     one class. They are private mappings of files, so huge pages do not apply.
 * <li>Each external {@code send} takes a lock, which lets a worker fetch what a silent thread left in its open block.
 *     Without it, both would need a fence for each message. {@code sendAll} takes it once for each block.
 * <li>The clock is read after each turn, or the time of a slow handler would count for another actor type.
 * <li>A partition reuses only 64 replies. Reused objects lie scattered and new ones side by side, so with many asks in
 *     flight, reusing all is slower than allocating. Up to that number, an ask allocates only its answer and the
 *     message made from it.
 * <li>Rows begin at multiples of eight bytes, as values that straddle two cache lines are slow to write.
 * <li>A handler that may write marks its chunk as changed, and the next snapshot writes the whole chunk. So it writes
 *     the whole type if 1 % of the instances change at random.
 * </ul>
 *
 * <p>Evidence for panics costs almost nothing, as a handler works on a copy. Growing lists, timers and watches cost
 * nothing in a type that does not use them. A partition without messages has no turn, and workers without turns sleep.
 *
 * <h2>Limits of inlining</h2>
 *
 * <p>kay gives HotSpot compiler directives that inline handlers into their loops. Each system with new actor types adds
 * one more directive, and a JVM takes at most 50. The application's {@code -XX:CompileCommand}s hold, also those from a
 * file, as each directive repeats {@code inline}, {@code dontinline} and {@code exclude} before its own entries. No
 * directive is added, and a warning gives the reason, if such a command has the value {@code false} or the form
 * {@code option,...}, if the runtime lacks the module {@code jdk.management}, if the JVM refuses the directive, or if
 * no file can be written in {@code java.io.tmpdir}, {@code /tmp} or {@code /dev/shm}.
 *
 * <p>Even with the directives, HotSpot may leave out a large or rarely used method of another class, also of a
 * superclass, unless its first parameter is the message. It also leaves out a handler that gets and sends so many
 * components that it reaches {@code NodeCountInliningCutoff}. A message that a handler takes from a field, a collection
 * or a method that is not inlined stays an object, and its codec is called.
 *
 * <p>To see whether a handler for {@code Tick} is inlined into the loops {@code eachTick} (broadcasts) and
 * {@code receiveTick} (single messages), start with {@code -XX:+UnlockDiagnosticVMOptions} and
 * {@code -XX:CompileCommand=PrintInlining,com.example.*__ActorType*::*}. Warm up every kind of message first. The
 * logger {@code io.kay.engine.InliningDirectives} shows more at debug level.
 */
@NullMarked
package io.kay.engine;

import org.jspecify.annotations.NullMarked;
