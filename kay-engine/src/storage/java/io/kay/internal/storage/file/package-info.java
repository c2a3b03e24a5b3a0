/**
 * The directory of one system on disk: its lock, names and checksums, the file of ids, the files of snapshots, and the
 * commit log as files or as rows of a remote store. Nothing here knows a running engine.
 */
@NullMarked
package io.kay.internal.storage.file;

import org.jspecify.annotations.NullMarked;
