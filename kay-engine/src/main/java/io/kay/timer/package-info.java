/** Messages sent later. A timer is a producer like any other: its messages go through the outboxes of external threads. */
@Internal
@NullMarked
package io.kay.timer;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
