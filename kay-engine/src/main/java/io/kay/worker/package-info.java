/** The threads that run turns: choosing the next partition, stealing, idling, safepoints, and watching for slow handlers. */
@Internal
@NullMarked
package io.kay.worker;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
