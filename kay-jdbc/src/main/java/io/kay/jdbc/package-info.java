/** Keeps commits and snapshots in PostgreSQL, so that a machine needs no disk that survives. */
@NullMarked
package io.kay.jdbc;

import org.jspecify.annotations.NullMarked;
