/**
 * Snapshots as files: the manifest; writing, checking and mapping chunks; and migrating state whose layout has changed.
 * Nothing here knows a running engine: the package {@code io.kay.persistence} takes snapshots and restores them.
 */
@Internal
@NullMarked
package io.kay.snapshot;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
