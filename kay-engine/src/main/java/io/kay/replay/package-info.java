/** What a journal records besides messages, and how a replay repeats it: ticks, late replies, resolved panics. */
@Internal
@NullMarked
package io.kay.replay;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
