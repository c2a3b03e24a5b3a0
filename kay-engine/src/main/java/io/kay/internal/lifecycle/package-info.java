/** What a system as a whole has: its phase, its time, and threads for code that may block. */
@NullMarked
package io.kay.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
