/** Internal: the links between machines, with their sockets, TLS and handshake. */
@NullMarked
package io.kay.cluster.transport;

import org.jspecify.annotations.NullMarked;
