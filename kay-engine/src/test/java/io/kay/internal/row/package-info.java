/** Tests of how state becomes bytes. */
@NullMarked
package io.kay.internal.row;

import org.jspecify.annotations.NullMarked;
