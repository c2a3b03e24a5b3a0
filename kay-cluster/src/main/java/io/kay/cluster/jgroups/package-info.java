/** Discovery, failure detection and the messages of the consensus, over JGroups. */
@Internal
@NullMarked
package io.kay.cluster.jgroups;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
