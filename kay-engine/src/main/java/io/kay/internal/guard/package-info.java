/**
 * Protects kay from what users pass to it: extreme values, and code that may do anything. Of kay's other packages it
 * knows only annotations.
 */
@NullMarked
package io.kay.internal.guard;

import org.jspecify.annotations.NullMarked;
