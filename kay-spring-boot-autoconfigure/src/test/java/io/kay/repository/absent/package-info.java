/** Queries over absent values, the JDK's classes, converted values and classes as values. */
@NullMarked
package io.kay.repository.absent;

import org.jspecify.annotations.NullMarked;
