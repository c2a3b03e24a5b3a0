/** Reads declarations into the model, and reports what no code could be generated for. */
@NullMarked
package io.kay.internal.processor.read;

import org.jspecify.annotations.NullMarked;
