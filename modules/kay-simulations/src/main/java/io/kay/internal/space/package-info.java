/** The content of a space: the puts of each thread, their sorting by cell, and their bytes. */
@NullMarked
package io.kay.internal.space;

import org.jspecify.annotations.NullMarked;
