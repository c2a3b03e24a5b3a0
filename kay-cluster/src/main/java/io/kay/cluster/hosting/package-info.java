/** Internal: runs the domains that the table gives to this machine, and keeps their directories. */
@NullMarked
package io.kay.cluster.hosting;

import org.jspecify.annotations.NullMarked;
