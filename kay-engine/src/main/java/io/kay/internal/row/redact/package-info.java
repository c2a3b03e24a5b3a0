/** Keeps the values that {@link io.kay.hidden.Hidden} marks out of the state and the exceptions that kay shows. */
@NullMarked
package io.kay.internal.row.redact;

import org.jspecify.annotations.NullMarked;
