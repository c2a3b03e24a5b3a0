/** Tests of producers outside the system. */
@NullMarked
package io.kay.internal.door.outside;

import org.jspecify.annotations.NullMarked;
