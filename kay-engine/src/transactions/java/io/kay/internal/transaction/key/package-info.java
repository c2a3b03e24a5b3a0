/** Generates keys, by calls of the transaction that creates the instance. */
@NullMarked
package io.kay.internal.transaction.key;

import org.jspecify.annotations.NullMarked;
