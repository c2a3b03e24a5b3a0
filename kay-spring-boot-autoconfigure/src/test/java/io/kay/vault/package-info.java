/** Actors whose values the endpoint shows, exports or hides. */
@NullMarked
package io.kay.vault;

import org.jspecify.annotations.NullMarked;
