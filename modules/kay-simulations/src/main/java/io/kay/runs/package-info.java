/** Runs of a simulation: their population, phases, records and checkpoints. */
@NullMarked
package io.kay.runs;

import org.jspecify.annotations.NullMarked;
