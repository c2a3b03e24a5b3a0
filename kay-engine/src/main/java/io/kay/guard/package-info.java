/**
 * Protects kay from what users pass to it: extreme values, and code that may do anything. Of kay's other packages it
 * knows only annotations.
 */
@Internal
@NullMarked
package io.kay.guard;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
