/** Indexes, by which queries find instances without reading all; begin at {@link io.kay.index.Index}. */
@NullMarked
package io.kay.index;

import org.jspecify.annotations.NullMarked;
