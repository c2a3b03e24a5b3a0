/**
 * Creates, counts, saves, restores and removes all instances of some types, in all domains. Begin at
 * {@link io.kay.internal.runs.state.Instances}, which the driver of a run calls between two steps. It sends requests
 * to the {@link io.kay.internal.runs.state.InstanceService} of each domain.
 */
@NullMarked
package io.kay.internal.runs.state;

import org.jspecify.annotations.NullMarked;
