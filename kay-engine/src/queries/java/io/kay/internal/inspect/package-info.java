/** What the inspector finds out about types, memory and slow broadcasts, and the scans that it starts. */
@NullMarked
package io.kay.internal.inspect;

import org.jspecify.annotations.NullMarked;
