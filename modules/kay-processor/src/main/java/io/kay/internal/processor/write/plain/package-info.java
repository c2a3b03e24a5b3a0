/** Writes the class with accessors and records around a plain class, which the next round reads as an actor type. */
@NullMarked
package io.kay.internal.processor.write.plain;

import org.jspecify.annotations.NullMarked;
