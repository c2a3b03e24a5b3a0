/** Keeps instances that work together in one domain; see {@link io.kay.placement.ShardKey}. */
@NullMarked
package io.kay.placement;

import org.jspecify.annotations.NullMarked;
