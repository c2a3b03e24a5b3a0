/** The content of a space or a layer: the puts of each thread, their sorting by cell, and their bytes. */
@NullMarked
package io.kay.internal.space;

import org.jspecify.annotations.NullMarked;
