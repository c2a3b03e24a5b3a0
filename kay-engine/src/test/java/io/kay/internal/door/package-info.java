/** Tests of the door. */
@NullMarked
package io.kay.internal.door;

import org.jspecify.annotations.NullMarked;
