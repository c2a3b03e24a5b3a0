/**
 * Answers that somebody waits for: futures of external threads, and the replies of handlers. Nothing here handles a
 * question.
 *
 * <p>A question from outside carries a number, and a table holds its future. The answer to a handler returns as bytes
 * to the asking partition, which knows what to send when it arrives. Numbers begin elsewhere at each start, so a stored
 * answer handle fits no later ask.
 *
 * <p>A thread that is the only one to wait spins for up to 100 microseconds. That is long enough for a sleeping worker
 * to wake up, so an ask of an idle system wakes one thread instead of two.
 */
@NullMarked
package io.kay.internal.reply;

import org.jspecify.annotations.NullMarked;
