/** Runs the transactional methods that use actors as kay's transactions, and keeps other managers from changing actors. */
@Internal
@NullMarked
package io.kay.spring.boot.transaction;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
