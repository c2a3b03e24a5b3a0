/**
 * Finds out when a broadcast and all that it has caused are handled. {@link io.kay.internal.step.StepRun} leads a step
 * through all domains, and {@link io.kay.internal.step.DomainStep} counts its work in one.
 */
@NullMarked
package io.kay.internal.step;

import org.jspecify.annotations.NullMarked;
