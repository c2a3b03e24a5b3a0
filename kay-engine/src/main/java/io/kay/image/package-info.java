/** The cut, and what a snapshot or a commit stores of the system at it. Each writer lies beside its reader. */
@Internal
@NullMarked
package io.kay.image;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
