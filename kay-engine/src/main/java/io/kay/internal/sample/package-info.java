/**
 * What senders and partitions count and time while somebody looks.
 *
 * <p>Each second has a {@code Second}. While nobody looks there is none, which each turn and each published block
 * checks once. A block names who has filled it, so no envelope needs a sender. Its producer counts it for the flow, and
 * its recipient times the handlers. Both take everything at first, then a random part with a weight ({@code Thinning}).
 * A worker publishes its blocks before and after a watched call, so those in between hold exactly what that call has
 * sent.
 */
@NullMarked
package io.kay.internal.sample;

import org.jspecify.annotations.NullMarked;
