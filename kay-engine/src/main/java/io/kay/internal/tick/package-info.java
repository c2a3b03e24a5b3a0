/**
 * Connects what drives the ticks of a simulation with the start and the stop of a system. A tick has several steps, and
 * the state is only whole between two ticks.
 */
@NullMarked
package io.kay.internal.tick;

import org.jspecify.annotations.NullMarked;
