/** Runs each type of value, present and absent, through each part of kay. */
@NullMarked
package io.kay.matrix;

import org.jspecify.annotations.NullMarked;
