/**
 * A partition and its turns: reading its inboxes, calling its handlers, broadcasts over its rows, messages that wait for
 * a birth or a resume, and the evidence of a handler that threw. Knows its worker only as a {@link io.kay.turn.Runner}.
 */
@Internal(except = "Watch")
@NullMarked
package io.kay.turn;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
