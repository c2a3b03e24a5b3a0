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
 * <li>New journal files are filled page by page. Linux caches a larger write in one piece, and would write all of it to
 *     disk for each record in it.
 * <li>A handler that may write marks its chunk as changed, and the next snapshot writes the whole chunk. So it writes
 *     the whole type if 1 % of the instances change at random.
 * </ul>
 *
 * <p>Evidence for panics costs almost nothing, as a handler works on a copy. Growing lists, timers and watches cost
 * nothing in a type that does not use them. A partition without messages has no turn, and workers without turns sleep.
 */
@NullMarked
package io.kay.engine;

import org.jspecify.annotations.NullMarked;
