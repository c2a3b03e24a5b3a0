/** The ways in which a system acknowledges: one implementation of {@link io.kay.internal.door.Durability} for each. */
@NullMarked
package io.kay.internal.storage.mode;

import org.jspecify.annotations.NullMarked;
