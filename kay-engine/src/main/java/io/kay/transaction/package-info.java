/** Transactions from outside a handler, and unique values; begin at {@link io.kay.transaction.Transactions}. */
@NullMarked
package io.kay.transaction;

import org.jspecify.annotations.NullMarked;
