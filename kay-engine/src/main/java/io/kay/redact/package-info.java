/** Keeps the values that {@link io.kay.hidden.Hidden} marks out of the state and the exceptions that kay shows. */
@Internal
@NullMarked
package io.kay.redact;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
