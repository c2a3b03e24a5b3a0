/**
 * The files of the journal, a format of earlier releases that kay only reads. Nothing here knows a running engine, and
 * of snapshots only the directory that holds both.
 */
@NullMarked
package io.kay.internal.storage.former;

import org.jspecify.annotations.NullMarked;
