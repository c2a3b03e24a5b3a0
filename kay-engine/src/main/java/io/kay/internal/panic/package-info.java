/** The panics of a system, with their evidence, and the scopes that they pause. */
@NullMarked
package io.kay.internal.panic;

import org.jspecify.annotations.NullMarked;
