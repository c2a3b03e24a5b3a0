/**
 * Reads the instances, keys and messages that another version of the application has stored.
 *
 * <p>Each file lists its message classes with their schemas, and all readers pass their messages through
 * {@code StoredMessages}. So no old class is needed. What lies outside the heap in a run passes through the heap only
 * in pieces.
 *
 * <p>{@code TypeMigration} runs the application's migrations after that conversion. {@code Versions} converts what a
 * running pod of another version sends, and {@code Rollout} tells a dry run what will fail meanwhile.
 */
@NullMarked
package io.kay.internal.storage.migration;

import org.jspecify.annotations.NullMarked;
