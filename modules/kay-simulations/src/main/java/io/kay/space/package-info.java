/** Spaces, in which the agents of a simulation find their neighbours, and layers, which keep a number in each cell. */
@NullMarked
package io.kay.space;

import org.jspecify.annotations.NullMarked;
