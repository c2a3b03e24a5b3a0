/** The links between machines, with their sockets, TLS and handshake. */
@Internal
@NullMarked
package io.kay.cluster.transport;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
