/** Runs MicroRaft over a network, with a store, and lets machines that do not vote follow it. */
@Internal
@NullMarked
package io.kay.cluster.consensus;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
