/** Spaces, in which the agents of a simulation find their neighbours. */
@NullMarked
package io.kay.space;

import org.jspecify.annotations.NullMarked;
