/** What a system as a whole has: its phase, its time, and threads for code that may block. */
@Internal(except = "LifeCycle.Phase")
@NullMarked
package io.kay.lifecycle;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
