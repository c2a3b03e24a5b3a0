/** The failure policy undo. */
@NullMarked
package io.kay.undo;

import org.jspecify.annotations.NullMarked;
