/** Tests of the modes of durability. */
@NullMarked
package io.kay.durability;

import org.jspecify.annotations.NullMarked;
