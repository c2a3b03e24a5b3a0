/** The panics of a system, with their evidence, and the scopes that they pause. */
@Internal
@NullMarked
package io.kay.panic;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
