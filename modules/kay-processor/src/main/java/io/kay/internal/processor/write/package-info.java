/** Writes the definitions, flyweights, dispatchers and codecs of actor types and messages. */
@NullMarked
package io.kay.internal.processor.write;

import org.jspecify.annotations.NullMarked;
