/** Reads what {@code @Unique} declares, and makes the digests by which values are compared. */
@NullMarked
package io.kay.internal.transaction.rule;

import org.jspecify.annotations.NullMarked;
