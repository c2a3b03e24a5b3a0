/** Runs queries over rows: in batches, in slices between messages, on all workers and domains. */
@NullMarked
package io.kay.scan;

import org.jspecify.annotations.NullMarked;
