/** Runs a query again when what it has read may have changed, and tells whether its result differs. */
@NullMarked
package io.kay.internal.query.watch;

import org.jspecify.annotations.NullMarked;
