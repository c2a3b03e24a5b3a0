/** The actuator endpoint {@code kayruns}, which the inspector reads. */
@Internal
@NullMarked
package io.kay.runs.actuate;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
