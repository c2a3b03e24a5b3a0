/** Marks the values that nobody sees: not operators, and not readers of logs. */
@NullMarked
package io.kay.hidden;

import org.jspecify.annotations.NullMarked;
