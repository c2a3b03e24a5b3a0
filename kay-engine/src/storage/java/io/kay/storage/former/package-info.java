/**
 * The files of the journal, a format of earlier releases that kay only reads. Nothing here knows a running engine, and
 * of snapshots only the directory that holds both.
 */
@Internal
@NullMarked
package io.kay.storage.former;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
