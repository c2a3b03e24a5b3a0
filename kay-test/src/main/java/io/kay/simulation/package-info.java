/** Runs a system step by step on the caller's thread, with simulated time, by a seed. It is what the test kit drives. */
@NullMarked
package io.kay.simulation;

import org.jspecify.annotations.NullMarked;
