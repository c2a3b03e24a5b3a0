/** Copies of the stored state, which are read but never run. */
@NullMarked
package io.kay.internal.storage.copy;

import org.jspecify.annotations.NullMarked;
