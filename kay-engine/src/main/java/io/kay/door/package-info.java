/** The one way into the inboxes for all that is not a turn: encode, admit, append, publish, acknowledge. */
@Internal
@NullMarked
package io.kay.door;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
