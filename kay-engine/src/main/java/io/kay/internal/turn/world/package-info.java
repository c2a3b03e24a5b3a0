/** What handlers can do: send, ask, collect, offload. Everything here runs within a turn, or is started by one. */
@NullMarked
package io.kay.internal.turn.world;

import org.jspecify.annotations.NullMarked;
