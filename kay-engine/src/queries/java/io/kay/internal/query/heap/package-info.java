/** The heap that queries share, and estimates of what their values take. */
@NullMarked
package io.kay.internal.query.heap;

import org.jspecify.annotations.NullMarked;
