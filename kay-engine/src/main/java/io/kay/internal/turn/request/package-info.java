/**
 * Request ids and answer handles.
 *
 * <p>A refusal is written to the request table after the undo, and its record is converted when it is
 * read. An answer handle in a message that ends unhandled is found by the message's schema; the table keeps that
 * failure until a handler's outcome replaces it. Tombstones are consulted for a recipient that is not alive, before a
 * birth that comes with a request, and when a live instance with a key does not know a request id. All records expire
 * by {@code RequestTables.now}.
 */
@NullMarked
package io.kay.internal.turn.request;

import org.jspecify.annotations.NullMarked;
