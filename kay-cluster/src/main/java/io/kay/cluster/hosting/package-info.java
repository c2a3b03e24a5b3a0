/** Runs the domains that the table gives to this machine, and keeps their directories. */
@Internal
@NullMarked
package io.kay.cluster.hosting;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
