/**
 * The code the annotation processor generates for an actor type: one definition, which creates one dispatcher per
 * partition. The engine knows actor types only through these two classes, and finds them by reflection.
 *
 * <p>A definition has a {@code switch} from handler numbers to handlers. The codecs of all messages inside {@code Car}
 * lie in one file, {@code Car__Codecs}, as each file takes the compiler time.
 *
 * <p>If a handler of a batch throws or dies, the copies are written back only up to its row. The engine touches no row
 * for a handler that seems only to read; a write by it touches the row itself ({@code Tails.beforeRowWrite}).
 *
 * <p>Each accessor compares the calling thread with the thread whose handler runs ({@code Dispatcher.requireHere}).
 * Both are the same for all rows of a broadcast, so a loop compares them once.
 */
@NullMarked
package io.kay.internal.dispatch;

import org.jspecify.annotations.NullMarked;
