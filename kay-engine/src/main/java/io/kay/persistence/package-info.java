/**
 * Connects a running system with its files: the cut, the image taken at it, the journal of messages from outside, and
 * restoring both.
 */
@Internal(except = "Snapshots")
@NullMarked
package io.kay.persistence;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
