/** Finds what waits for one instance and what it owes, to tell an operator why it is stuck. */
@NullMarked
package io.kay.internal.inspect.diagnosis;

import org.jspecify.annotations.NullMarked;
