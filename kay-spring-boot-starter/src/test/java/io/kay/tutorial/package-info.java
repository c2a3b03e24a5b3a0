/** Follows the tutorial and the README's quick start as a reader does: in a shell, against installed jars. */
@NullMarked
package io.kay.tutorial;

import org.jspecify.annotations.NullMarked;
