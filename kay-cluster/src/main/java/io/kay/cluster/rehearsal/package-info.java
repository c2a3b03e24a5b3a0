/** The rehearsal of a move, with an actor type of its own. Not for applications. */
@NullMarked
package io.kay.cluster.rehearsal;

import org.jspecify.annotations.NullMarked;
