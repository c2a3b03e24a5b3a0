/** What a journal records besides messages, and how a replay repeats it: ticks, late replies, resolved panics. */
@NullMarked
package io.kay.replay;

import org.jspecify.annotations.NullMarked;
