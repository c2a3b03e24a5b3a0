/** Reads formats of earlier releases that kay no longer writes. Only the start of a machine uses it. */
@Internal
@NullMarked
package io.kay.cluster.former;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
