/**
 * Lets pages of browsers take part as guests: each is a domain of its own, which stays where it is connected and keeps no
 * state on the server. Knows no sockets and no users.
 */
@Internal
@NullMarked
package io.kay.guest;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
