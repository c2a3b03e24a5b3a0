/**
 * Messages sent later: the clocks, their ticks, and the timers of partitions.
 *
 * <p>A timer is a row in its recipient's partition, so a snapshot treats timers like instances. Unlike a timing wheel,
 * the {@code DueTree} gives the exact order, and never moves many timers at once.
 *
 * <p>The clock's thread knows only when each partition is due next, and then puts a <em>tick</em> into its inbox. The
 * tick stays unread until all that is due has fired. A paused partition gets essential ticks, whose messages queue as
 * usual.
 *
 * <p>Named timers and alarms follow the wall clock. Unnamed timers follow the uptime, which continues from the snapshot
 * or the journal. A tick has both, so no due time is rewritten at a start. After a jump back of the wall clock, the
 * next tick pulls repeating work back. While a journal is replayed, handlers see its recorded time in every mode of
 * durability.
 */
@NullMarked
package io.kay.internal.timer;

import org.jspecify.annotations.NullMarked;
