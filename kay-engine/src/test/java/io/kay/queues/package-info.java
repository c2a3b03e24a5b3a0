/** What commits keep besides instances and timers: messages, broadcasts, replies, ids and panics. */
@NullMarked
package io.kay.queues;

import org.jspecify.annotations.NullMarked;
