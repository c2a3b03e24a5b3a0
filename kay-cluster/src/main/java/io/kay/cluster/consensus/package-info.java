/** Internal: runs MicroRaft over a network, with a store, and lets machines that do not vote follow it. */
@NullMarked
package io.kay.cluster.consensus;

import org.jspecify.annotations.NullMarked;
