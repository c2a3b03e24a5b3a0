/**
 * Compiles conditions, and tests rows with them.
 *
 * <p>A filter narrows a selection vector of up to 512 row offsets, one field at a time. Most fields compare as a range
 * of longs, without a branch.
 */
@NullMarked
package io.kay.internal.query.filter;

import org.jspecify.annotations.NullMarked;
