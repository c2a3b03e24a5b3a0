/** Chooses the domains, partitions and indexes through which a plan finds its rows. */
@NullMarked
package io.kay.internal.query.access;

import org.jspecify.annotations.NullMarked;
