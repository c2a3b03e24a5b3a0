/** Runs queries and the inspector's scans over rows: in batches, in slices between messages, on all workers and domains. */
@Internal
@NullMarked
package io.kay.scan;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
