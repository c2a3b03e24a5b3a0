/** The one way into the inboxes for all that is not a turn: encode, admit, append, publish, confirm. */
@NullMarked
package io.kay.door;

import org.jspecify.annotations.NullMarked;
