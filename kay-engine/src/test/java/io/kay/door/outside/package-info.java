/** Tests of producers outside the system. */
@NullMarked
package io.kay.door.outside;

import org.jspecify.annotations.NullMarked;
