/** Brings the claims of stored instances in line with changed rules of {@code @Unique}, by transactions in the background. */
@NullMarked
package io.kay.internal.transaction.claim;

import org.jspecify.annotations.NullMarked;
