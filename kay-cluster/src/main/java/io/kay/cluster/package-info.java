/**
 * Several machines as one system: who belongs to the cluster, and which machine runs which domain. Nothing here sends
 * messages of actors; the links follow what this package decides.
 */
@NullMarked
package io.kay.cluster;

import org.jspecify.annotations.NullMarked;
