/**
 * What one pass of a query is to find, and the sinks that keep it: the first rows in an order, or sums by group.
 *
 * <p>A top k turns its last row into one more filter. The sinks add up how each partition was read.
 */
@NullMarked
package io.kay.internal.query.result;

import org.jspecify.annotations.NullMarked;
