/** Queries and repositories within transactions and handlers. */
@NullMarked
package io.kay.repository.transactions;

import org.jspecify.annotations.NullMarked;
