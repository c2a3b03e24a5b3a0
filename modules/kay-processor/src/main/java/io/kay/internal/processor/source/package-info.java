/**
 * The user's source as the compiler shows it: its classes and their members, the names that kay knows, and the report of
 * mistakes. All other packages of the processor use it.
 */
@NullMarked
package io.kay.internal.processor.source;

import org.jspecify.annotations.NullMarked;
