/** Real processes whose state is far larger than their heap. */
@NullMarked
package io.kay.heap;

import org.jspecify.annotations.NullMarked;
