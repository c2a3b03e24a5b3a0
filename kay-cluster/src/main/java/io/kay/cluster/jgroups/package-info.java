/** Internal: discovery, failure detection and the messages of the consensus, over JGroups. */
@NullMarked
package io.kay.cluster.jgroups;

import org.jspecify.annotations.NullMarked;
