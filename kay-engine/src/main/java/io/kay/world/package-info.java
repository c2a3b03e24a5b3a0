/** What handlers can do: send, ask, collect, offload. Everything here runs within a turn, or is started by one. */
@Internal
@NullMarked
package io.kay.world;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
