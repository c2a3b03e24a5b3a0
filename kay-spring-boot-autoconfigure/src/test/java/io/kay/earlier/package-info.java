/** An earlier version of the city. */
@NullMarked
package io.kay.earlier;

import org.jspecify.annotations.NullMarked;
