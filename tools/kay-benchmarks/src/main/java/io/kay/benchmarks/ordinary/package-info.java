/** What most applications do with plain classes, beside plain objects and DuckDB. */
@NullMarked
package io.kay.benchmarks.ordinary;

import org.jspecify.annotations.NullMarked;
