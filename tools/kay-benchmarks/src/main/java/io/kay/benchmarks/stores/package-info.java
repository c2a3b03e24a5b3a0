/** Updates, transfers and takeovers, in kay and in PostgreSQL. */
@NullMarked
package io.kay.benchmarks.stores;

import org.jspecify.annotations.NullMarked;
