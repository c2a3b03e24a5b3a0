/** The kinds of messages, the blocks that carry them, and the context of a trace that travels with a block. */
@NullMarked
package io.kay.message;

import org.jspecify.annotations.NullMarked;
