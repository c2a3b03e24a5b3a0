/** Tests of the door. */
@NullMarked
package io.kay.door;

import org.jspecify.annotations.NullMarked;
