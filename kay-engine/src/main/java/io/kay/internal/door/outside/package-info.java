/** What external threads ask. */
@NullMarked
package io.kay.internal.door.outside;

import org.jspecify.annotations.NullMarked;
