/** What the viewers of a watched query cost. */
@NullMarked
package io.kay.benchmarks.viewers;

import org.jspecify.annotations.NullMarked;
