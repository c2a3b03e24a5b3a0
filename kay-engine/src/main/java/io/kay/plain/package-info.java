/** For actors that are plain classes: handlers that answer later, and calls as messages. */
@NullMarked
package io.kay.plain;

import org.jspecify.annotations.NullMarked;
