/** Transfers as transactions, beside JDBC and beside messages that are written by hand. */
@NullMarked
package io.kay.benchmarks.transactions;

import org.jspecify.annotations.NullMarked;
