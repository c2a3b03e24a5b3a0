/** Annotations for the values that actors store and send; begin at {@link io.kay.value.ConvertedBy}. */
@NullMarked
package io.kay.value;

import org.jspecify.annotations.NullMarked;
