/** Reads that need not wait for the database; begin at {@link io.kay.stale.MayBeStale}. */
@NullMarked
package io.kay.stale;

import org.jspecify.annotations.NullMarked;
