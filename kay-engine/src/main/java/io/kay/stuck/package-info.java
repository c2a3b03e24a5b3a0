/** Names the handler calls that never return or that end the process, in notes for the next start. */
@Internal
@NullMarked
package io.kay.stuck;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
