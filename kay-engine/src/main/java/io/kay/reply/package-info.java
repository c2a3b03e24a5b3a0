/**
 * Answers that somebody waits for: futures of external threads, and the replies of handlers. Nothing here handles a
 * question.
 */
@Internal
@NullMarked
package io.kay.reply;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
